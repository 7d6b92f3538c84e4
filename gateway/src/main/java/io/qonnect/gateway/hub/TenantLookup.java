package io.qonnect.gateway.hub;

import java.io.IOException;
import java.util.Optional;

/** Finds the Tenant resources in the hub's API server. */
public interface TenantLookup {
    /** Whether the API server has the definition of tenants, and lets the gateway read them. This asks the server. */
    boolean isServed() throws IOException;

    /** Returns a resource. This asks the API server and not a cache. */
    Optional<HubResource> find(String name) throws IOException;

    /** Whether the hub has any Tenant resource, according to a cache. */
    boolean hasAny();
}
