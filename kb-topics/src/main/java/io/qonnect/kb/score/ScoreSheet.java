package io.qonnect.kb.score;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Optional;

/**
 * Record of the topic {@code score-sheets}: the scores of every cluster for one version of an application, computed
 * from one state of the cluster profiles. Readers drop a sheet whose (generation, profileOffset) is below that of their
 * current sheet.
 *
 * @param application key of the application
 * @param generation the application version that was scored
 * @param profileOffset highest offset of {@code cluster-profiles} (of the task's partition) that the sheet reflects
 * @param algorithm the scoring method
 * @param deleted true for a deleted application, whose sheet has no components
 * @param components in the order of the application's specification
 */
public record ScoreSheet(
        AppKey application,
        long generation,
        long profileOffset,
        RankingAlgorithm algorithm,
        boolean deleted,
        List<ComponentScores> components) {
    public ScoreSheet {
        components = List.copyOf(components);
    }

    public Optional<ComponentScores> component(String name) {
        return components.stream().filter(c -> c.component().equals(name)).findFirst();
    }

    /** Whether these scores were computed from older inputs than the other's, and must be dropped. */
    public boolean isOlderThan(ScoreSheet other) {
        return generation != other.generation ? generation < other.generation : profileOffset < other.profileOffset;
    }
}
