package io.qonnect.admission.tenant;

import io.qonnect.demand.ApplicationDemand;
import io.qonnect.demand.ObjectDemand;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks one version of an application against the limits of its namespace, without a look at other versions. */
public final class TenantCheck {
    /** The rule of a {@link TenantViolation.Use} for pods that request nothing of a limited resource. */
    private static final String WITHOUT_REQUEST = "podsWithoutRequest";

    /** The rule of a {@link TenantViolation.Use} for a workload whose number of pods has no maximum. */
    private static final String WITHOUT_MAXIMUM = "podsWithoutMaximum";

    /** The rule of a {@link TenantViolation.Use} for a component that runs at any number of sites. */
    private static final String WITHOUT_SITE_LIST = "sitesWithoutList";

    private TenantCheck() {}

    /** Returns a problem for each component that may run in none of the tenant's clusters. */
    public static List<Problem> clusterProblems(Tenant tenant, ApplicationSpec spec) {
        ClusterLimit limit = new ClusterLimit(tenant.clusters());
        return spec.components().stream()
                .filter(component -> !tenant.clusters().isEmpty()
                        && limit.clustersFor(component.affinity()).isEmpty())
                .map(component -> Problem.atPath(
                        ErrorCodes.TENANT_CLUSTER,
                        "component " + component.name(),
                        "is limited to "
                                + String.join(
                                        ", ", component.affinity().asWritten().clusterNames()),
                        "the tenant " + tenant.namespace() + " may use only " + String.join(", ", tenant.clusters()),
                        "Name one of those, or none"))
                .toList();
    }

    /** Returns everything that a version uses and the tenant does not allow, apart from clusters and totals. */
    public static List<TenantViolation> violations(Tenant tenant, ApplicationSpec spec) {
        List<TenantViolation> violations = new ArrayList<>();
        ApplicationSpec confined = new ClusterLimit(tenant.clusters()).applyTo(spec);
        ApplicationDemand demand = ApplicationDemand.of(confined);
        for (ComponentSpec component : confined.components()) {
            if (ApplicationDemand.clustersOf(component).isEmpty()
                    && isLimited(tenant, demand.objectsOf(component.name()))) {
                violations.add(withoutSiteList(tenant, component));
            }
            List<ObjectDemand> workloads = demand.objectsOf(component.name()).stream()
                    .filter(object -> object.pod().pods() > 0)
                    .toList();
            Stream.of(QuotaResource.Cpu, QuotaResource.Memory)
                    .filter(resource -> resource.limit(tenant).isPresent())
                    .forEach(resource -> violations.addAll(withoutRequest(tenant, resource, component, workloads)));
            workloads.stream()
                    .filter(workload -> workload.scaling() == ObjectDemand.Scaling.Unbounded && limitsPods(tenant))
                    .forEach(workload -> violations.add(withoutMaximum(tenant, workload)));
        }
        violations.addAll(TenantObjectCheck.violations(tenant, spec));
        return violations;
    }

    private static boolean limitsPods(Tenant tenant) {
        return tenant.quota().cpuMillis() != null || tenant.quota().memoryBytes() != null;
    }

    /** Whether a quota limits something that these objects ask for. */
    private static boolean isLimited(Tenant tenant, List<ObjectDemand> objects) {
        return objects.stream()
                .anyMatch(object -> (limitsPods(tenant) && object.pod().pods() > 0)
                        || (tenant.quota().storageBytes() != null
                                && object.pod().plus(object.once()).claims() > 0));
    }

    private static TenantViolation withoutSiteList(Tenant tenant, ComponentSpec component) {
        return new TenantViolation(
                Problem.atPath(
                        ErrorCodes.TENANT_QUOTA,
                        "component " + component.name(),
                        "has clusters: All and names no clusters, so it grows with every site that joins",
                        "the tenant " + tenant.namespace() + " has a quota",
                        "List the sites under placement.clusterAffinity.clusterNames, or ask an operator to run `qonnect set tenant "
                                + tenant.declaredName() + " --clusters NAMES`"),
                new TenantViolation.Use(WITHOUT_SITE_LIST, Spread.ALL, ""),
                true,
                1);
    }

    private static List<TenantViolation> withoutRequest(
            Tenant tenant, QuotaResource resource, ComponentSpec component, List<ObjectDemand> workloads) {
        String what = resource == QuotaResource.Cpu ? "CPU" : "memory";
        List<ObjectDemand> without = workloads.stream()
                .filter(workload -> resource.amount(QuotaUsage.of(workload.pod())) == 0)
                .toList();
        boolean whole = without.size() == workloads.size();
        return without.stream()
                .map(workload -> new TenantViolation(
                        Problem.atPath(
                                ErrorCodes.TENANT_QUOTA,
                                whole ? "component " + component.name() : title(workload),
                                "requests no " + what,
                                "the tenant " + tenant.namespace() + " has a quota of " + what,
                                "Write resources.requests"),
                        new TenantViolation.Use(WITHOUT_REQUEST, resource.field(), ""),
                        whole && component.request().pods() > 0,
                        Math.max(1, workload.allPods())))
                .toList();
    }

    private static TenantViolation withoutMaximum(Tenant tenant, ObjectDemand workload) {
        return new TenantViolation(
                Problem.atPath(
                        ErrorCodes.TENANT_QUOTA,
                        title(workload),
                        "lets Knative start any number of pods",
                        "the tenant " + tenant.namespace() + " has a quota",
                        workload.kind().equals("Integration") || workload.kind().equals("Pipe")
                                ? "Write maxScale in the trait knative-service"
                                : "Give its template the annotation autoscaling.knative.dev/max-scale"),
                new TenantViolation.Use(WITHOUT_MAXIMUM, "knative", ""),
                false,
                1);
    }

    static String title(ObjectDemand object) {
        return SafeText.plain(object.kind() + " " + object.name(), 200);
    }
}
