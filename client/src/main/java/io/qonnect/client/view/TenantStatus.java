package io.qonnect.client.view;

import io.qonnect.admission.tenant.QuotaUsage;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;

/** A namespace's limits, with the resources that its applications request. */
public record TenantStatus(Tenant tenant, QuotaUsage used) {
    public static List<TenantStatus> all(FederationView view) {
        return view.tenants().values().stream()
                .filter(tenant -> !tenant.deleted())
                .map(tenant -> new TenantStatus(
                        tenant, QuotaUsage.of(TenantLimitPredictor.wishesOf(view, tenant.namespace()))))
                .toList();
    }
}
