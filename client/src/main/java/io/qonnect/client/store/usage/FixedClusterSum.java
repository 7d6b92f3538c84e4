package io.qonnect.client.store.usage;

import io.qonnect.kb.history.FixedClusterComparison;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Adds up the comparisons of one group and unit with fixed clusters over several periods. */
final class FixedClusterSum {
    private final String group;
    private final String unit;

    /** The clusters that some period has listed and no period has ruled out. */
    private final Map<String, Candidate> candidates = new HashMap<>();

    private final Set<String> passedOver = new HashSet<>();

    /** The sum of the bounds that the periods gave for the clusters that they left out. */
    private double bounds;

    /** Whether a cluster that no period has listed may still be a candidate. */
    private boolean open = true;

    private int periods;
    private int longestList;

    private static final class Candidate {
        /** The cluster's sum less {@link FixedClusterSum#bounds}, so that a period changes only the clusters that it lists. */
        double aboveBounds;

        int exactPeriods;
    }

    FixedClusterSum(String group, String unit) {
        // a gateway keeps hundreds of thousands of sums, which share few names
        this.group = group.intern();
        this.unit = unit.intern();
    }

    /** Adds a share of a period. */
    void add(FixedClusterComparison period, double share) {
        double bound = Objects.requireNonNullElse(period.others(), 0.0);
        period.extra().forEach((cluster, extra) -> {
            Candidate candidate =
                    open ? candidates.computeIfAbsent(cluster, absent -> new Candidate()) : candidates.get(cluster);
            if (candidate == null) {
                passedOver.add(cluster);
            } else {
                candidate.aboveBounds += (extra - bound) * share;
                candidate.exactPeriods += period.atLeast().contains(cluster) ? 0 : 1;
            }
        });
        if (period.others() == null) {
            open = false;
            candidates.keySet().stream()
                    .filter(cluster -> !period.extra().containsKey(cluster))
                    .forEach(passedOver::add);
            candidates.keySet().retainAll(period.extra().keySet());
        }
        bounds += bound * share;
        periods++;
        longestList = Math.max(longestList, period.extra().size());
    }

    /** Returns the comparison over all periods, with every cluster that is still a candidate. */
    FixedClusterComparison whole() {
        Map<String, Double> extra = new HashMap<>();
        Set<String> atLeast = new HashSet<>();
        candidates.forEach((cluster, candidate) -> {
            extra.put(cluster, bounds + candidate.aboveBounds);
            if (candidate.exactPeriods < periods) {
                atLeast.add(cluster);
            }
        });
        return new FixedClusterComparison(group, unit, extra, open ? bounds : null, atLeast);
    }

    /** Returns the comparison over all periods, no longer than the longest of them. */
    FixedClusterComparison shortened() {
        return whole().limitedTo(longestList);
    }

    /** Returns the clusters that were candidates in some periods and ruled out in others. */
    Set<String> passedOver() {
        return passedOver;
    }

    /** Whether any cluster may have been a candidate in all periods. */
    boolean hasCandidate() {
        return open || !candidates.isEmpty();
    }

    String quantity() {
        return EstimatedConsumption.quantityOf(unit);
    }
}
