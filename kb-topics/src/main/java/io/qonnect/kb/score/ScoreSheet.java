package io.qonnect.kb.score;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The ranking of clusters for each component of one application version, as a record of the topic {@code score-sheets}.
 * Readers drop a record that was computed from older inputs than the one they have; see {@link #isOlderThan}.
 *
 * @param application key of the application
 * @param generation the application version that was scored
 * @param profileOffset highest offset of {@code cluster-profiles} (of the task's partition) that the sheet reflects
 * @param algorithm the scoring method
 * @param deleted true for a deleted application, whose sheet has no components
 * @param components in the order of the application's specification
 * @param costs null = the application has no connection or no weight for cost, or no cluster prices traffic
 */
public record ScoreSheet(
        AppKey application,
        long generation,
        long profileOffset,
        RankingAlgorithm algorithm,
        boolean deleted,
        List<ComponentScores> components,
        @Nullable CostSheet costs) {

    public ScoreSheet {
        components = List.copyOf(components);
    }

    public Optional<ComponentScores> component(String name) {
        return components.stream().filter(c -> c.component().equals(name)).findFirst();
    }

    /**
     * Whether these scores are for an older application version than {@code other}, or for the same version but from
     * older cluster data.
     */
    public boolean isOlderThan(ScoreSheet other) {
        return generation != other.generation ? generation < other.generation : profileOffset < other.profileOffset;
    }

    /** Returns the position of a cluster among a component's candidates, from 0. A cluster that is not listed comes after all that are. */
    public int rankOf(String component, String cluster) {
        return (int) component(component).stream()
                .flatMap(scores -> scores.candidates().stream())
                .takeWhile(candidate -> !candidate.cluster().equals(cluster))
                .count();
    }
}
