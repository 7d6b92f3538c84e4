package io.qonnect.planner.lead;

import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The clusters that are sending data. A cluster sends one component at a time, so that moves do not lengthen each other's pauses. */
final class DataSenders {
    private final Map<AppKey, Set<String>> sources = new HashMap<>();

    /** Takes an application's newest decision, and returns the clusters that have stopped sending its data. */
    Set<String> follow(AppKey application, @Nullable Decision decision) {
        Set<String> now = decision == null || decision.data().isEmpty()
                ? Set.of()
                : decision.data().values().stream()
                        .flatMap(status -> status.openTransfer().stream())
                        .map(Transfer::source)
                        .collect(Collectors.toSet());
        Set<String> before = now.isEmpty() ? sources.remove(application) : sources.put(application, now);
        return before == null
                ? Set.of()
                : before.stream()
                        .filter(cluster -> !now.contains(cluster))
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    boolean sendsForOthers(String cluster, AppKey application) {
        return sources.entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(application) && other.getValue().contains(cluster));
    }
}
