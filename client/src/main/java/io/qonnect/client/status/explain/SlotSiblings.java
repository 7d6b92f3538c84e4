package io.qonnect.client.status.explain;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The numbered slots of a spread component, and the clusters that each of them rules out for the others.
 *
 * @param clusters the cluster of each slot that has one
 * @param across the label whose value must differ between the slots; null = none
 * @param labels returns the labels of a cluster
 */
public record SlotSiblings(
        Map<Slot, String> clusters, @Nullable String across, Function<String, Map<String, String>> labels) {
    public static SlotSiblings of(
            ComponentSpec component, Map<Slot, String> clusters, Function<String, @Nullable ClusterProfile> profiles) {
        Spread spread = component.spread();
        return new SlotSiblings(
                clusters,
                spread == null ? null : spread.across(),
                cluster -> Optional.ofNullable(profiles.apply(cluster))
                        .map(ClusterProfile::labels)
                        .orElse(Map.of()));
    }

    /** Returns the only slot that could use a cluster: the one that is there, or in a cluster with the same label value. Empty = any could. */
    public Optional<Slot> holderOf(String cluster) {
        return clusters.entrySet().stream()
                .filter(slot -> slot.getValue().equals(cluster)
                        || (valueOf(cluster).isPresent()
                                && valueOf(slot.getValue()).equals(valueOf(cluster))))
                .min(Comparator.comparing(slot -> !slot.getValue().equals(cluster)))
                .map(Map.Entry::getKey);
    }

    private Optional<String> valueOf(String cluster) {
        return Optional.ofNullable(across).map(labels.apply(cluster)::get);
    }

    /** Whether a cluster can take no slot, because it lacks the label {@code across}. */
    public boolean lacksLabel(String cluster) {
        return across != null && valueOf(cluster).isEmpty() && !clusters.containsValue(cluster);
    }

    /** Returns the scores as one slot sees them: with its own offers, and without the clusters that its siblings rule out. */
    public ComponentScores scoresFor(Slot slot, ComponentScores all) {
        List<CandidateCluster> open = all.candidates().stream()
                .filter(candidate -> !lacksLabel(candidate.cluster())
                        && holderOf(candidate.cluster()).map(slot::equals).orElse(true))
                .toList();
        return new ComponentScores(
                all.component(),
                open,
                open.size(),
                all.reasons(),
                all.rejections(),
                all.offersFrom(clusters.get(slot)),
                List.of(),
                null);
    }
}
