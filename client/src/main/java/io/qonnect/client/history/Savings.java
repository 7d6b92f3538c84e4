package io.qonnect.client.history;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.qonnect.kb.history.EstimatedConsumption;
import io.qonnect.kb.history.HistoryRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The estimated money, energy and carbon that applications used in a period, and what they saved compared with never
 * moving.
 *
 * @param baseline a readable description of what the usage is compared with
 * @param since the start that was asked for
 * @param countedFrom start of the first usage total; null = there is none
 * @param countedUntil end of the last total; null = there is none
 * @param unknown for {@code money}, {@code energy} and {@code carbon}, the clusters that had no value at some time
 * @param unreadable number of records that were left out
 */
public record Savings(
        boolean estimates,
        String baseline,
        Instant since,
        @Nullable Instant countedFrom,
        @Nullable Instant countedUntil,
        Line total,
        List<Line> namespaces,
        List<Line> applications,
        List<TimedMove> moves,
        Map<String, Set<String>> unknown,
        int unreadable) {

    static final String BASELINE = "each component had stayed in the cluster where it was first placed";

    /**
     * The usage and savings of one application, of a namespace, or of all applications.
     *
     * @param baseline what would have been used if each component had stayed in its first cluster
     * @param saved the baseline minus the usage; a loss is negative
     * @param uncountedSeconds the total length of the gaps in the usage records; for several applications, the largest
     *     such total
     */
    public record Line(
            String name,
            EstimatedConsumption used,
            EstimatedConsumption baseline,
            EstimatedConsumption saved,
            int moves,
            long uncountedSeconds) {

        static Line empty(String name) {
            return new Line(
                    name, EstimatedConsumption.NONE, EstimatedConsumption.NONE, EstimatedConsumption.NONE, 0, 0);
        }

        Line plus(Line other) {
            return new Line(
                    name,
                    used.plus(other.used),
                    baseline.plus(other.baseline),
                    saved.plus(other.saved),
                    moves + other.moves,
                    Math.max(uncountedSeconds, other.uncountedSeconds));
        }
    }

    /** A component's move between clusters, with the time at which it ended. */
    public record TimedMove(Instant at, @JsonUnwrapped HistoryRecord.Move move) {}
}
