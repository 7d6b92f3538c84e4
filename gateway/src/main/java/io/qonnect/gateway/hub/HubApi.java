package io.qonnect.gateway.hub;

import java.io.IOException;
import java.util.List;

/** The hub's API server. A write fails with {@link Outdated} unless the resource is still at the version that is passed. */
public interface HubApi {
    /** A resource has changed or gone since it was read. Its change leads to another reconciliation. */
    final class Outdated extends IOException {
        public Outdated(String resource) {
            super(resource + " has changed");
        }
    }

    /** Returns all resources, from a cache. */
    List<HubResource> resources();

    /** Returns the resource after the write. */
    HubResource writeFinalizers(HubResource resource, List<String> finalizers) throws IOException;

    void writeStatus(HubResource resource, ResourceStatus status) throws IOException;

    void writeEvent(HubResource resource, Health health) throws IOException;

    /** Whether a namespace or the definition of the resources is being deleted. The answer comes from no cache. */
    boolean isBeingRemoved(String namespace) throws IOException;
}
