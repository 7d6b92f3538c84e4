package io.qonnect.kb.application;

import io.qonnect.kb.name.AppKey;

/**
 * A Service of another application that a component calls, as {@code SERVICE.NAMESPACE}.
 *
 * @param application the application that lists the Service
 * @param service name of the Service
 */
public record CrossAppServiceRef(AppKey application, String service) {
    /** The annotation by which the owner of a Service lists the other applications that may call it, separated by commas. */
    public static final String CALLERS = "qonnect.io/callers";

    /** Returns the host name by which pods of other namespaces call the Service. */
    public String host() {
        return service + "." + application.namespace();
    }
}
