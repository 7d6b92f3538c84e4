package io.qonnect.testbed.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Helpers that build the parts which all benchmark reports share. */
public final class BenchmarkReportFactory {
    private BenchmarkReportFactory() {}

    /** Returns a new report with its name and a description of what it measures. */
    public static Map<String, Object> begin(String bench, String measures) {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("bench", bench);
        report.put("measures", measures);
        return report;
    }

    /** Returns a report with the duration of each run, the percentiles of these durations, and the machine's load. */
    public static Map<String, Object> ofRuns(
            String bench, String measures, List<Long> nanos, MeasurementConditions conditions) {
        Map<String, Object> report = begin(bench, measures);
        report.putAll(new Percentiles(nanos).summary());
        report.put("runsMillis", nanos.stream().map(n -> n / 1_000 / 1e3).toList());
        conditions.addTo(report);
        return report;
    }

    /** Rounds to three decimals. */
    public static double rounded(double value) {
        return Math.round(value * 1e3) / 1e3;
    }

    /** Returns the seconds between two {@link System#nanoTime()} values. */
    public static double seconds(long fromNanos, long toNanos) {
        return rounded((toNanos - fromNanos) / 1e9);
    }
}
