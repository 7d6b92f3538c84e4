package io.qonnect.client.backtest.csv;

import io.qonnect.client.backtest.MetricSeries;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.reader.SafeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Arranges samples by time and zone. A gap is refused, because any value made up for it would change the result. */
final class MetricSeriesAssembler {
    private final List<String> zones;
    private final NumberCellParser numbers;
    private final boolean assumesUtc;
    private final NavigableMap<Instant, Map<String, RawSample>> steps = new TreeMap<>();

    MetricSeriesAssembler(List<String> zones, List<RawSample> samples, TimeCellParser times, NumberCellParser numbers) {
        this.zones = zones;
        this.numbers = numbers;
        this.assumesUtc = times.assumesUtc();
        for (RawSample sample : samples) {
            RawSample earlier = steps.computeIfAbsent(times.instantOf(sample), time -> new HashMap<>())
                    .put(sample.zone(), sample);
            if (earlier != null) {
                throw new InvalidSeriesException(
                        sample.line(),
                        SafeText.quoted(sample.zone()) + " has a value for " + SafeText.quoted(sample.time())
                                + " in line " + earlier.line() + " already. Remove one of the rows."
                                + daylightSavingHint());
            }
        }
    }

    MetricSeries series(Consumer<String> warnings) {
        int all = steps.size();
        while (isEmpty(steps.firstEntry().getValue())) {
            steps.pollFirstEntry();
        }
        while (isEmpty(steps.lastEntry().getValue())) {
            steps.pollLastEntry();
        }
        if (steps.size() < all) {
            warnings.accept("Left out, at the start or the end and without any value: "
                    + DisplayFormatter.count(all - steps.size(), "time") + ".");
        }
        if (steps.size() < 2) {
            throw new InvalidSeriesException(0, "The file has values for one time only; a series needs at least two.");
        }
        Duration step = step();
        requireAllValues();
        double[][] values = steps.values().stream()
                .map(samples -> samples.values().stream()
                        .sorted(Comparator.comparing(RawSample::zone))
                        .mapToDouble(numbers::read)
                        .toArray())
                .toArray(double[][]::new);
        return new MetricSeries(zones, steps.firstKey(), step, values);
    }

    private static boolean isEmpty(Map<String, RawSample> samples) {
        return samples.values().stream().allMatch(sample -> NumberCellParser.isNoValue(sample.value()));
    }

    /** Returns the interval between consecutive times, which must be the same everywhere. */
    private Duration step() {
        List<Instant> times = new ArrayList<>(steps.keySet());
        List<Duration> distances = IntStream.range(1, times.size())
                .mapToObj(i -> Duration.between(times.get(i - 1), times.get(i)))
                .toList();
        Duration usual = distances.stream()
                .collect(Collectors.groupingBy(distance -> distance, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
        List<Map<String, RawSample>> rows = new ArrayList<>(steps.values());
        for (int i = 0; i < distances.size(); i++) {
            if (!distances.get(i).equals(usual)) {
                RawSample sample = first(rows.get(i + 1));
                throw new InvalidSeriesException(
                        sample.line(),
                        SafeText.quoted(sample.time()) + " comes " + DisplayFormatter.span(distances.get(i)) + " after "
                                + SafeText.quoted(first(rows.get(i)).time()) + ", but most times are "
                                + DisplayFormatter.span(usual)
                                + " apart. The steps must be even: add the missing rows, or split the file."
                                + daylightSavingHint());
            }
        }
        return usual;
    }

    /**
     * Fails if a value is missing. The error names the zone with the most gaps, because a misspelt zone name shows up
     * as a zone with almost no values.
     */
    private void requireAllValues() {
        String zone = zones.stream()
                .max(Comparator.comparing(name -> gaps(name).size()))
                .orElseThrow();
        List<Map<String, RawSample>> gaps = gaps(zone);
        if (gaps.isEmpty()) {
            return;
        }
        int present = steps.size() - gaps.size();
        boolean rare = present < gaps.size();
        Map<String, RawSample> shown = steps.values().stream()
                .filter(samples -> has(samples, zone) == rare)
                .findFirst()
                .orElseThrow();
        RawSample sample = shown.getOrDefault(zone, first(shown));
        throw new InvalidSeriesException(
                sample.line(),
                SafeText.quoted(zone)
                        + (rare
                                ? " has values for only " + present + " of " + steps.size() + " times. Check its name,"
                                : " has no value for " + SafeText.quoted(sample.time()) + " ("
                                        + DisplayFormatter.count(gaps.size(), "gap") + " in all). Add what is missing,")
                        + " or choose other zones with --zones.");
    }

    private List<Map<String, RawSample>> gaps(String zone) {
        return steps.values().stream().filter(samples -> !has(samples, zone)).toList();
    }

    private static boolean has(Map<String, RawSample> samples, String zone) {
        RawSample sample = samples.get(zone);
        return sample != null && !NumberCellParser.isNoValue(sample.value());
    }

    private static RawSample first(Map<String, RawSample> samples) {
        return samples.values().stream()
                .min(Comparator.comparing(RawSample::line))
                .orElseThrow();
    }

    private String daylightSavingHint() {
        return assumesUtc
                ? " If summer time begins or ends here, name the clock's zone instead, as in --time-zone Europe/Berlin."
                : "";
    }
}
