package io.qonnect.gateway.hub;

import io.qonnect.kb.name.AppKey;
import java.io.IOException;
import java.util.List;

/**
 * The API server of the hub, the cluster that holds the Application resources. A write fails with
 * {@link StaleResourceException} unless the resource is still at the version that is passed.
 */
public interface HubApi {
    /**
     * Thrown when a resource has changed or was deleted since it was read. That change triggers another reconciliation.
     */
    final class StaleResourceException extends IOException {
        public StaleResourceException(String resource) {
            super(resource + " has changed");
        }
    }

    /** Returns all resources, from a cache. */
    List<HubResource> resources();

    /** Replaces the finalizers of a resource, and returns the updated resource. */
    HubResource writeFinalizers(HubResource resource, List<String> finalizers) throws IOException;

    /** Sets an annotation of a resource, and returns the updated resource. */
    HubResource writeAnnotation(HubResource resource, String name, String value) throws IOException;

    /** Whether an application has a resource. This asks the API server and not a cache. */
    boolean exists(AppKey application) throws IOException;

    void writeStatus(HubResource resource, ResourceStatus status) throws IOException;

    void writeEvent(HubResource resource, ResourceHealth health) throws IOException;

    /**
     * Whether a namespace or the resources' CustomResourceDefinition is being deleted. This asks the API server and not
     * a cache.
     */
    boolean isBeingRemoved(String namespace) throws IOException;
}
