package io.qonnect.gateway.hub;

import java.io.IOException;
import java.util.List;

/** The Tenant resources in the hub's API server. They have no namespace, and are written as {@link HubApi} describes. */
public interface TenantApi extends TenantLookup {

    /** Replaces the finalizers of a resource, and returns the updated resource. */
    HubResource writeFinalizers(HubResource resource, List<String> finalizers) throws IOException;

    /** Replaces the status of a resource, and returns the updated resource. */
    HubResource writeStatus(HubResource resource, TenantResourceStatus status) throws IOException;

    void writeEvent(HubResource resource, ResourceHealth health) throws IOException;

    /** Whether the CustomResourceDefinition of tenants is being deleted. This asks the API server. */
    boolean isDefinitionBeingRemoved() throws IOException;
}
