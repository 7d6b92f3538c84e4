package io.qonnect.qos.filter;

import io.qonnect.kb.application.ClusterAffinity;
import java.util.Map;

/** Rejects clusters that {@code placement.clusterAffinity} rules out by name, label or exclusion. */
final class AffinityFilter implements StaticAttributeFilter {
    @Override
    public Feasibility check(FilterInput c) {
        ClusterAffinity affinity = c.component().affinity();
        if (affinity.exclude().contains(c.name())) {
            return reject(c, "is excluded by name");
        }
        if (!affinity.clusterNames().isEmpty() && !affinity.clusterNames().contains(c.name())) {
            return reject(c, "is not one of the named clusters");
        }
        for (Map.Entry<String, String> label : affinity.matchLabels().entrySet()) {
            String found = c.cluster().labels().get(label.getKey());
            if (found == null) {
                return reject(c, "has no label " + label.getKey() + ", wanted is " + label.getValue());
            }
            if (!label.getValue().equals(found)) {
                return reject(c, "has label " + label.getKey() + "=" + found + ", wanted is " + label.getValue());
            }
        }
        return Feasibility.FEASIBLE;
    }

    private static Feasibility reject(FilterInput c, String why) {
        return Feasibility.no(
                RejectionCode.NOT_IN_AFFINITY,
                c.name() + " " + why + " (clusterAffinity of " + c.component().name() + ").");
    }
}
