package io.qonnect.streams.kafka;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.streams.core.StreamEffect;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the outputs of the stream stages. All counters are created at the start, because Prometheus would miss the
 * first increase of a counter that appears later.
 */
final class StreamsMetrics {
    private static final Map<String, Counter> WISHES = Map.of(
            EventReasons.SPEC_ACCEPTED,
            wishes("accepted"),
            EventReasons.SPEC_REFUSED,
            wishes("refused"),
            EventReasons.SPEC_UNCHANGED,
            wishes("unchanged"));
    private static final Counter DEAD_LETTERS = Counter.builder("qonnect.dead.letters")
            .description("Records that were refused: application specs, registrations and reports")
            .register(Metrics.globalRegistry);
    private static final Counter SHEETS = Counter.builder("qonnect.score.sheets")
            .description("Scoring results that were written")
            .register(Metrics.globalRegistry);

    private StreamsMetrics() {}

    private static Counter wishes(String outcome) {
        return Counter.builder("qonnect.wishes")
                .description("Application specs that validation has read")
                .tag("outcome", outcome)
                .register(Metrics.globalRegistry);
    }

    static void count(StreamEffect effect) {
        if (effect instanceof StreamEffect.EmitEvent emit) {
            Optional.ofNullable(WISHES.get(emit.reason())).ifPresent(Counter::increment);
        } else if (effect instanceof StreamEffect.WriteDeadLetter) {
            DEAD_LETTERS.increment();
        } else if (effect instanceof StreamEffect.Publish publish && publish.value() instanceof ScoreSheet) {
            SHEETS.increment();
        }
    }
}
