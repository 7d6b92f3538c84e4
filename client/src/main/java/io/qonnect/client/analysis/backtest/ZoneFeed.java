package io.qonnect.client.analysis.backtest;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.LenientMetricValueParser;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.qos.reading.ReadingSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Publishes a series as a source would, and gives the profiles that Assess would make of it. */
final class ZoneFeed {
    private final BacktestSettings settings;
    private final MetricSeries values;
    private final List<ReadingSeries> series = new ArrayList<>();

    /** The values in the metric's base unit. Most values come many times, and parsing is slow. */
    private final Map<Double, Amount> converted = new HashMap<>();

    private int published;

    ZoneFeed(BacktestSettings settings, MetricSeries values) {
        this.settings = settings;
        this.values = values;
    }

    /** Publishes the values that have begun, and those that are announced at most {@code ahead} before their time. */
    void advance(Instant now, Duration ahead) {
        Instant end = settings.announced() ? now.plus(ahead) : now.plusMillis(1);
        while (published < values.steps() && values.step(published).from().isBefore(end)) {
            publish(published++, now);
        }
    }

    List<ClusterProfile> profiles(Instant now) {
        return IntStream.range(0, series.size())
                .mapToObj(zone -> ZoneProfiles.of(
                        zone,
                        ZoneProfiles.NODE.cpuMillis() / 1000.0,
                        Map.of(settings.metric(), series.get(zone).fact(now))))
                .toList();
    }

    private void publish(int index, Instant now) {
        MetricSeries.Step step = values.step(index);
        for (int zone = 0; zone < values.zones().size(); zone++) {
            Amount amount = inBaseUnit(index, zone);
            Reading reading = new Reading(
                    ReadingSubject.cluster(ZoneProfiles.cluster(zone)),
                    settings.metric(),
                    amount.unit(),
                    "file",
                    List.of(new Reading.Interval(step.from(), step.until(), amount.value())),
                    !settings.announced(),
                    null,
                    null);
            if (zone == series.size()) {
                series.add(new ReadingSeries(reading));
            }
            series.get(zone).add(reading, now);
        }
    }

    private Amount inBaseUnit(int step, int zone) {
        return converted.computeIfAbsent(values.value(step, zone), value -> {
            ParsedQuantity<Amount> parsed =
                    LenientMetricValueParser.parse(settings.metric(), new Amount(value, settings.unit()).text());
            return parsed.value()
                    .orElseThrow(() -> RequestFailed.refused(
                            "The value at " + values.step(step).from() + " in "
                                    + SafeText.quoted(values.zones().get(zone)) + " " + parsed.problem() + "."));
        });
    }
}
