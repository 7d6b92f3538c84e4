package io.qonnect.agent.quota;

import io.qonnect.demand.QuotaAmount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pods that slipped in while the quota was raised for another workload. Without their removal, every roll-out
 * would add to a workload that is above its share. No I/O; not thread safe.
 */
final class SlippedPodTracker {
    /** The pods that existed before the quota was raised; null = no raise is left to settle. */
    private @Nullable Set<String> before;

    /** Notes the limits that are about to be written. */
    void onLimits(NamespaceSnapshot snapshot, QuotaCalculator.Limits limits) {
        if (limits.raised() && before == null) {
            before = snapshot.usage().values().stream()
                    .flatMap(usage -> usage.livePods().keySet().stream())
                    .collect(Collectors.toSet());
        }
    }

    /** Whether a raise has ended, and its pods are still to be checked. */
    boolean isDue(QuotaCalculator.Limits limits) {
        return before != null && !limits.raised();
    }

    /**
     * Returns the names of the pods to delete: those that started during the raise and belong to a placed workload above
     * its share, as far as the namespace is above its limits.
     */
    List<String> slipped(NamespaceSnapshot snapshot, QuotaCalculator.Limits limits) {
        Set<String> old = Objects.requireNonNull(before);
        QuotaAmount over = snapshot.usage().values().stream()
                .flatMap(usage -> usage.livePods().values().stream())
                .reduce(QuotaAmount.NONE, QuotaAmount::plus)
                .minus(limits.hard());
        List<String> slipped = new ArrayList<>();
        for (Map.Entry<String, Long> share : limits.shares().entrySet()) {
            NavigableMap<String, QuotaAmount> pods =
                    new TreeMap<>(snapshot.usageOf(share.getKey()).livePods());
            long above = pods.size() - share.getValue();
            pods.keySet().removeAll(old);
            for (; above > 0 && !pods.isEmpty() && !over.equals(QuotaAmount.NONE); above--) {
                Map.Entry<String, QuotaAmount> pod = pods.pollLastEntry();
                slipped.add(pod.getKey());
                over = over.minus(pod.getValue());
            }
        }
        return slipped;
    }

    void onSettled() {
        before = null;
    }
}
