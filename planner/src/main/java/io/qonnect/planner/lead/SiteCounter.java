package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the copies of each cluster, to tell the clusters that are only sites from those whose loss causes a failover. */
final class SiteCounter {
    private final Map<String, Integer> sites = new HashMap<>();
    private final Map<String, Integer> others = new HashMap<>();

    /** Replaces the copies of an application's decision by those of its next one; null = no decision. */
    void replace(@Nullable Decision before, @Nullable Decision after) {
        count(before, -1);
        count(after, 1);
    }

    private void count(@Nullable Decision decision, int change) {
        for (Copy copy : decision == null ? List.<Copy>of() : decision.copies()) {
            Map<String, Integer> counts = copy.slot().isSite() ? sites : others;
            counts.merge(copy.cluster(), change, Integer::sum);
            counts.remove(copy.cluster(), 0);
        }
    }

    /** Whether a cluster has copies, and all of them are of components with {@code clusters: All}. */
    boolean isOnlySite(String cluster) {
        return sites.containsKey(cluster) && !others.containsKey(cluster);
    }
}
