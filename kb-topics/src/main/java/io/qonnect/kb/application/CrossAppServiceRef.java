package io.qonnect.kb.application;

import io.qonnect.kb.name.AppKey;

/**
 * A Service of another application that a component calls, as {@code SERVICE.NAMESPACE}.
 *
 * @param application the application that lists the Service
 * @param service name of the Service
 */
public record CrossAppServiceRef(AppKey application, String service) {
    /** Returns the host name by which pods of other namespaces call the Service. */
    public String host() {
        return service + "." + application.namespace();
    }
}
