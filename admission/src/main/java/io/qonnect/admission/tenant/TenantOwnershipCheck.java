package io.qonnect.admission.tenant;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.Map;
import java.util.Optional;

/** Keeps writers from overwriting a tenant that a hub holds as a resource, unless they take the tenant over. */
public final class TenantOwnershipCheck {
    private TenantOwnershipCheck() {}

    /**
     * Returns why a writer must not set or delete a tenant; empty = the change is allowed.
     *
     * @param tenants the newest record of each tenant
     */
    public static Optional<Problem> conflict(Map<String, Tenant> tenants, String name, ChangeHeaders writer) {
        return TenantResolver.declared(tenants, name)
                .map(Tenant::owner)
                .filter(owner -> !owner.equals(writer.owner()) && !writer.takeOver())
                .map(
                        owner -> Problem.atPath(
                                ErrorCodes.TENANT_OWNED,
                                "tenant " + name,
                                "belongs to its Tenant resource in " + owner,
                                "a tenant has one writer",
                                writer.owner() == null
                                        ? "Change the resource, or take the tenant over with --take-over"
                                        : "Change that resource, or take the tenant over with the annotation qonnect.io/take-over"));
    }
}
