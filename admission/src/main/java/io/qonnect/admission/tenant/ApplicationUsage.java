package io.qonnect.admission.tenant;

import io.qonnect.demand.ApplicationDemand;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import java.util.Collection;

/**
 * What one version of an application counts in its tenant's quota.
 *
 * @param demand the most that the manifests can ask for
 * @param placed the part of the demand that placement counts, which every release has held against the quota
 */
public record ApplicationUsage(ApplicationDemand demand, QuotaUsage placed) {
    public static final ApplicationUsage NONE = new ApplicationUsage(ApplicationDemand.NONE, QuotaUsage.NONE);

    /** Returns the usage of a version; a deletion has none. */
    public static ApplicationUsage of(Wish wish) {
        return wish.wanted().map(ApplicationUsage::of).orElse(NONE);
    }

    public static ApplicationUsage of(ApplicationSpec spec) {
        return new ApplicationUsage(
                ApplicationDemand.of(spec),
                spec.components().stream().map(ApplicationUsage::placedBy).reduce(QuotaUsage.NONE, QuotaUsage::plus));
    }

    private static QuotaUsage placedBy(ComponentSpec component) {
        Spread spread = component.spread();
        Resources request = component
                .withReplicas(Math.max(component.replicas(), spread == null ? 0 : spread.largestOverride()))
                .totalRequest();
        QuotaAmount all = new QuotaAmount(0, request.cpuMillis(), request.memoryBytes(), 0, 0)
                .times(ApplicationDemand.clustersOf(component).orElse(1));
        return new QuotaUsage(1, all.cpuMillis(), all.memoryBytes(), 0);
    }

    /** Returns the most that the applications of one namespace can ask for together. */
    public static QuotaUsage total(Collection<ApplicationUsage> applications) {
        return QuotaUsage.of(applications.stream().map(ApplicationUsage::demand).toList());
    }

    static QuotaUsage totalPlaced(Collection<ApplicationUsage> applications) {
        return applications.stream().map(ApplicationUsage::placed).reduce(QuotaUsage.NONE, QuotaUsage::plus);
    }
}
