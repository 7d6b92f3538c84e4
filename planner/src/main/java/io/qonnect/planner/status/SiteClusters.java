package io.qonnect.planner.status;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the clusters that are nothing but sites. Such a cluster may be offline for days, and nothing has to be replaced. */
public final class SiteClusters {
    private SiteClusters() {}

    /** Returns the clusters that are a site of some component, and that have no other copy. */
    public static Set<String> of(Collection<Decision> decisions) {
        Set<String> sites = new HashSet<>();
        Set<String> others = new HashSet<>();
        for (Decision decision : decisions) {
            for (Copy copy : decision.copies()) {
                if (copy.slot().isSite()) {
                    sites.add(copy.cluster());
                } else {
                    others.add(copy.cluster());
                }
            }
            decision.pending().stream()
                    .flatMap(pending -> Stream.ofNullable(pending.slot().site()))
                    .forEach(sites::add);
        }
        sites.removeAll(others);
        return sites;
    }
}
