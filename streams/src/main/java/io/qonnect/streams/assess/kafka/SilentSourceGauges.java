package io.qonnect.streams.assess.kafka;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Gauges that show which publishers of the topic {@code readings}, such as a price feed, have stopped delivering valid
 * values. Only the instance that runs the {@link AssessProcessor} task reports them.
 */
final class SilentSourceGauges {

    private final MultiGauge silent = MultiGauge.builder("qonnect.source.silent")
            .description("Whether a source of readings lacks a valid value for some cluster")
            .register(Metrics.globalRegistry);
    private Map<List<String>, Boolean> lastValues = Map.of();

    /**
     * Updates the gauges.
     *
     * @param sources whether a source is silent, keyed by source and metric
     */
    void update(Map<List<String>, Boolean> sources) {
        if (!sources.equals(lastValues)) {
            lastValues = sources;
            List<MultiGauge.Row<?>> rows = new ArrayList<>();
            sources.forEach((key, isSilent) ->
                    rows.add(MultiGauge.Row.of(Tags.of("source", key.get(0), "metric", key.get(1)), isSilent ? 1 : 0)));
            silent.register(rows, true);
        }
    }
}
