package io.qonnect.kb.score;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.FactState;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The contribution of one criterion, such as cost or energy, to a cluster's total score.
 *
 * @param objective the objective
 * @param raw the value compared; null when unknown
 * @param unit unit of the raw value
 * @param normalized 0 (worst) to 1 (best) among the feasible clusters of the same tier set
 * @param weight 0 to 1; all weights of a component sum to 1
 * @param contribution weight x normalized
 * @param state whether the value was reliable
 * @param source where the value came from
 * @param observedAt null when declared or unknown
 * @param parts the values that a composite raw value was made of, by {@link io.qonnect.kb.cluster.Metric#id()}; empty
 *     for an objective of one metric
 * @param negligible if the value is too close to zero to matter, the threshold that it is below; otherwise 0
 * @param notes null = there is nothing to note
 */
public record ScoreTerm(
        Objective objective,
        @Nullable Double raw,
        String unit,
        double normalized,
        double weight,
        double contribution,
        FactState state,
        String source,
        @Nullable Instant observedAt,
        Map<String, Double> parts,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) double negligible,
        @Nullable ValueNotes notes) {

    public ScoreTerm {
        parts = parts == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(parts));
    }

    public ValueNotes notesOrNone() {
        return notes == null ? ValueNotes.NONE : notes;
    }

    /** Whether the value rests on an estimate from published figures. */
    @JsonIgnore
    public boolean isEstimate() {
        return !notesOrNone().estimated().isEmpty();
    }
}
