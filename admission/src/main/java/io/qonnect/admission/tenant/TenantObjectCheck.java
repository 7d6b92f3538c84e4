package io.qonnect.admission.tenant;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;

/** Checks the objects of an application for what reaches beyond the tenant's namespace. */
final class TenantObjectCheck {
    private TenantObjectCheck() {}

    /** Returns every violation, without a limit on their number, because the caller drops those that are kept. */
    static List<TenantViolation> violations(Tenant tenant, ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .flatMap(manifest -> TrafficDiversionCheck.problems(tenant, manifest).stream())
                .map(problem ->
                        new TenantViolation(problem, new TenantViolation.Use(problem.code(), problem.path()), true))
                .toList();
    }
}
