package io.qonnect.admission.tenant;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.demand.ApplicationDemand;
import io.qonnect.kb.demand.Demand;
import io.qonnect.kb.demand.ObjectDemand;
import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.reader.Problem;
import io.qonnect.kb.reader.ProblemCollector;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Checks an application against the limits of its namespace. */
public final class TenantCheck {

    private final Tenant tenant;
    private final List<Problem> problems = new ArrayList<>();

    private TenantCheck(Tenant tenant) {
        this.tenant = tenant;
    }

    /**
     * Returns why a tenant must not publish a spec; empty = the spec is allowed.
     *
     * @param others requests of the tenant's other applications
     * @param before requests of the application's current version. A tenant above its quota may still publish a version
     *     that does not request more
     */
    public static List<Problem> problems(Tenant tenant, ApplicationSpec spec, QuotaUsage others, QuotaUsage before) {
        TenantCheck check = new TenantCheck(tenant);
        ApplicationDemand demand = ApplicationDemand.of(spec);
        spec.components().forEach(component -> check.checkComponent(component, demand));
        TenantObjectCheck.violations(tenant, spec).forEach(violation -> check.problems.add(violation.problem()));
        check.checkQuota(others.plus(QuotaUsage.of(spec)), others.plus(before));
        return check.problems.stream()
                .distinct()
                .limit(ProblemCollector.MAX_PROBLEMS)
                .toList();
    }

    private void checkComponent(ComponentSpec component, ApplicationDemand demand) {
        String path = "component " + component.name();
        if (!tenant.clusters().isEmpty()
                && new ClusterLimit(tenant.clusters())
                        .clustersFor(component.affinity())
                        .isEmpty()) {
            problems.add(new Problem(
                    ErrorCodes.TENANT_CLUSTER,
                    path,
                    0,
                    0,
                    "is limited to "
                            + String.join(", ", component.affinity().asWritten().clusterNames()),
                    "the tenant " + tenant.namespace() + " may use only " + String.join(", ", tenant.clusters()),
                    "Name one of those, or none"));
        }
        Demand request = demand.objectsOf(component.name()).stream()
                .map(ObjectDemand::pod)
                .reduce(Demand.NONE, Demand::plus);
        if (request.pods() > 0) {
            requireRequest(path, "CPU", tenant.quota().cpuMillis(), request.cpuMillis());
            requireRequest(path, "memory", tenant.quota().memoryBytes(), request.memoryBytes());
        }
    }

    private void requireRequest(String path, String what, @Nullable Long limit, long requested) {
        if (limit != null && requested == 0) {
            problems.add(new Problem(
                    ErrorCodes.TENANT_QUOTA,
                    path,
                    0,
                    0,
                    "requests no " + what,
                    "the tenant " + tenant.namespace() + " has a quota of " + what,
                    "Write resources.requests"));
        }
    }

    private void checkQuota(QuotaUsage after, QuotaUsage before) {
        Tenant.Quota quota = tenant.quota();
        limit("components", quota.components(), after.components(), before.components(), Long::toString);
        limit("of CPU", quota.cpuMillis(), after.cpuMillis(), before.cpuMillis(), QuotaUsage::cpu);
        limit("of memory", quota.memoryBytes(), after.memoryBytes(), before.memoryBytes(), QuotaUsage::memory);
    }

    private void limit(String what, @Nullable Number limit, long after, long before, LongFunction<String> text) {
        if (limit != null && after > limit.longValue() && after > before) {
            problems.add(new Problem(
                    ErrorCodes.TENANT_QUOTA,
                    "spec.components",
                    0,
                    0,
                    "brings the tenant " + tenant.namespace() + " to " + text.apply(after) + " " + what,
                    "its quota is " + text.apply(limit.longValue()),
                    "Request less, or ask an operator for more"));
        }
    }
}
