package io.qonnect.client.analysis.advice;

import io.qonnect.client.text.DisplayFormatter;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The advice for one reader, and how complete it is. Questions that concern none of the reader's applications are not counted.
 *
 * @param items the largest first
 * @param examined the number of questions that have been answered
 * @param oldest when the oldest of these answers was computed; null = there is none
 * @param notExamined the questions that have no answer yet, by kind
 * @param remarks sentences on what was not examined, and why
 */
public record AdviceReport(
        List<Advice> items,
        int examined,
        @Nullable Instant oldest,
        List<NotExamined> notExamined,
        List<String> remarks) {
    /**
     * The open questions of one kind.
     *
     * @param subjects the first few clusters, applications or objectives that they are about
     */
    public record NotExamined(Advice.Kind kind, int count, List<String> subjects) {
        static NotExamined of(Advice.Kind kind, List<String> subjects) {
            return new NotExamined(
                    kind,
                    subjects.size(),
                    subjects.stream().limit(Advice.MAX_LISTED).toList());
        }

        String phrase() {
            return switch (kind) {
                case ClusterLoss -> "the loss of " + some("cluster");
                case Uncordon -> "uncordoning " + some("cluster");
                case Tier -> "the tiers of " + some("application");
                case Affinity -> "the affinity of " + some("application");
                case Constraint -> DisplayFormatter.count(count, "constraint");
                case IdleWeight -> "the weights for " + some("objective");
            };
        }

        private String some(String noun) {
            return count == 1 ? subjects.get(0) : DisplayFormatter.count(count, noun);
        }
    }
}
