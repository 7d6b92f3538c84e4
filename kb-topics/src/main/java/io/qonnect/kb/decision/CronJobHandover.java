package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells one cluster which of a component's CronJobs to suspend, and from what time to continue the others, so that a
 * move between clusters does not repeat a scheduled run.
 *
 * @param suspended names of the CronJobs that must start no run in this copy, in alphabetical order
 * @param lastRuns for CronJobs that this copy took over, the time up to which other copies have started the runs; a
 *     CronJob is missing if that time is unknown
 * @param amends stamp of an earlier command that equals the copy's present command except for the CronJobs; null = the
 *     copy is new, or more than its CronJobs changed
 * @param byHand names of the CronJobs that somebody suspended in an earlier copy, in alphabetical order. They stay suspended in this copy until somebody resumes them
 */
public record CronJobHandover(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> suspended,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Instant> lastRuns,
        @Nullable Stamp amends,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> byHand) {
    /** Annotation of a CronJob that was suspended by QONNECT rather than by the user. */
    public static final String HELD = "qonnect.io/held";

    /** Value of {@link #HELD} for a suspension that a move has taken along. Anybody may resume such a CronJob. */
    public static final String BY_HAND = "by-hand";

    /**
     * Annotation of a CronJob that moved here from another cluster. The value is the time up to which other clusters
     * have started its runs.
     */
    public static final String LAST_RUN = "qonnect.io/last-run";

    public CronJobHandover {
        suspended = suspended == null ? List.of() : List.copyOf(new TreeSet<>(suspended));
        lastRuns = lastRuns == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(lastRuns));
        byHand = byHand == null ? List.of() : List.copyOf(new TreeSet<>(byHand));
    }
}
