package io.qonnect.client.status.component;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.planner.status.SlotProgress;
import io.qonnect.planner.status.SlotState;
import io.qonnect.planner.status.SpreadProgress;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a spread component. Its size does not depend on the number of sites. Each wanted slot is in exactly
 * one of the counts from {@code serving} to {@code pending}.
 *
 * @param sites whether the component runs at every matching site ({@code clusters: All})
 * @param across the label whose value differs between its clusters; null = none
 * @param wanted the number of clusters that it asks for, or of the sites that match
 * @param leaving slots that are not wanted any more, and still have a copy
 * @param versions how many slots have reported each generation, the newest first
 * @param clusters the clusters that serve a numbered component; empty for sites
 * @param text the counts in words, such as {@code 2 of 3} or {@code 498 of 500, 2 offline}
 */
public record SpreadStatus(
        boolean sites,
        @Nullable String across,
        int wanted,
        int serving,
        int starting,
        int failing,
        int offline,
        int pending,
        int leaving,
        List<VersionCount> versions,
        List<String> clusters,
        String text) {
    /** The number of slots whose copies have one generation of the application. */
    public record VersionCount(long generation, int copies) {}

    static SpreadStatus of(SpreadProgress progress, List<SlotStatus> slots, @Nullable String across) {
        Map<Long, Integer> versions = new TreeMap<>(Comparator.reverseOrder());
        for (SlotStatus slot : slots) {
            if (slot.generation() != null && slot.state() != SlotState.Leaving) {
                versions.merge(slot.generation(), 1, Integer::sum);
            }
        }
        return new SpreadStatus(
                progress.sites(),
                across,
                progress.wanted(),
                progress.count(SlotState.Serving),
                progress.count(SlotState.Starting),
                progress.count(SlotState.Failing),
                progress.count(SlotState.Offline),
                progress.count(SlotState.Pending),
                progress.count(SlotState.Leaving),
                versions.entrySet().stream()
                        .map(one -> new VersionCount(one.getKey(), one.getValue()))
                        .toList(),
                progress.sites() ? List.of() : servingClusters(progress),
                text(progress));
    }

    /** Returns the clusters in which the component is known to answer, in the order of its slots. */
    static List<String> servingClusters(SpreadProgress progress) {
        return progress.slots().stream()
                .filter(SlotProgress::answers)
                .flatMap(slot -> Stream.ofNullable(slot.cluster()))
                .toList();
    }

    static String text(SpreadProgress progress) {
        return progress.count(SlotState.Serving) + " of " + progress.wanted()
                + exceptions(progress.sites(), progress::count);
    }

    private static String exceptions(boolean sites, ToIntFunction<SlotState> counts) {
        StringBuilder text = new StringBuilder();
        for (SlotState state : List.of(
                SlotState.Failing, SlotState.Starting, SlotState.Offline, SlotState.Pending, SlotState.Leaving)) {
            int count = counts.applyAsInt(state);
            // "2 of 3" says by itself that one cluster is missing
            if (count > 0 && (state != SlotState.Pending || sites)) {
                text.append(", ").append(count).append(' ').append(state.name().toLowerCase(Locale.ROOT));
            }
        }
        return text.toString();
    }

    /** Returns where the component serves, such as {@code 2 of 3 clusters} or {@code 498 of 500 sites, 2 offline}. */
    public String describe() {
        Map<SlotState, Integer> counts = Map.of(
                SlotState.Failing,
                failing,
                SlotState.Starting,
                starting,
                SlotState.Offline,
                offline,
                SlotState.Pending,
                pending,
                SlotState.Leaving,
                leaving);
        return serving + " of " + DisplayFormatter.count(wanted, sites ? "site" : "cluster")
                + exceptions(sites, state -> counts.getOrDefault(state, 0));
    }
}
