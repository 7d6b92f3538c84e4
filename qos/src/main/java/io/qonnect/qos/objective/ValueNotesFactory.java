package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.score.ValueNotes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Collects from the inputs of an objective's value what an explanation must say about them. */
final class ValueNotesFactory {
    /** Upper limit for each text, because every score sheet repeats it for every component. */
    private static final int MAX_LENGTH = 200;

    private ValueNotesFactory() {}

    /**
     * Returns the notes on a value.
     *
     * @param inputs the metric values by id, in the order in which they are named
     * @param known whether the inputs gave a value
     */
    static ValueNotes of(Map<String, Fact> inputs, boolean known) {
        if (!known) {
            return new ValueNotes(problem(inputs), List.of(), null, null);
        }
        Fact carbon = inputs.get(Metric.CARBON.id());
        CarbonKind kind = carbon == null ? null : carbon.kind();
        List<String> estimated = new ArrayList<>();
        Set<String> bases = new LinkedHashSet<>();
        inputs.forEach((metric, fact) -> {
            if (fact.isEstimate()) {
                estimated.add(metric);
                Optional.ofNullable(fact.basis()).ifPresent(bases::add);
            }
        });
        if (kind == null && estimated.isEmpty()) {
            return ValueNotes.NONE;
        }
        return new ValueNotes(
                null, estimated, bases.isEmpty() ? null : SafeText.plain(String.join(", ", bases), MAX_LENGTH), kind);
    }

    /** Names the first input that has no value. If all have one, the formula lacked the size of the nodes. */
    private static String problem(Map<String, Fact> inputs) {
        return inputs.entrySet().stream()
                .filter(input -> input.getValue().value() == null)
                .findFirst()
                .map(input -> input.getKey() + ": "
                        + SafeText.plain(
                                Objects.requireNonNullElse(input.getValue().problem(), "no value"), MAX_LENGTH))
                .orElse("the size of its nodes is not known");
    }
}
