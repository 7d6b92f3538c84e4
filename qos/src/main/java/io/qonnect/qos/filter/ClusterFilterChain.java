package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.qos.filter.Feasibility.Infeasible;
import java.util.List;

/**
 * Runs all filters in a fixed order. The filters whose input changes least often run first, and the capacity filter
 * runs last.
 */
public final class ClusterFilterChain {
    static final List<ClusterFilter> ALL = List.of(
            new UnregisteredClusterFilter(),
            new TierFilter(),
            new AffinityFilter(),
            new NamedSecretsFilter(),
            new DeclaredLabelFilter(),
            new CordonFilter(),
            new ReadinessFilter(),
            new ConstraintFilter(),
            new MissingMetricFilter(),
            new CapacityFilter());

    private ClusterFilterChain() {}

    /** Returns the number of filters. */
    public static int count() {
        return ALL.size();
    }

    /** Whether a changed cluster profile can change the result for any component of an application. */
    static boolean mayChange(ProfileChange change, ApplicationSpec spec, MaxResourceRequest maxRequest) {
        return ALL.stream().anyMatch(filter -> filter.mayChange(change, spec, maxRequest));
    }

    /**
     * Returns the result of the first filter that rejects, with its position. The later the filter, the closer the
     * cluster came to being feasible.
     */
    public static Verdict check(FilterInput filterInput) {
        for (int i = 0; i < ALL.size(); i++) {
            Feasibility feasibility = ALL.get(i).check(filterInput);
            if (feasibility instanceof Infeasible) {
                return new Verdict(feasibility, i);
            }
        }
        return new Verdict(Feasibility.FEASIBLE, ALL.size());
    }

    /**
     * The combined result of all filters.
     *
     * @param feasibility Feasible when no filter refuses
     * @param passed number of filters passed
     */
    public record Verdict(Feasibility feasibility, int passed) {}
}
