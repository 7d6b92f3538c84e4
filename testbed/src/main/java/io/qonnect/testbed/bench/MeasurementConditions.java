package io.qonnect.testbed.bench;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The conditions needed to interpret a measurement's figures: baseline latencies, load, scheduling delays, versions and
 * hardware.
 */
public final class MeasurementConditions implements AutoCloseable {
    private final BenchmarkTarget target;
    private final String loadBefore = MachineDescription.load();
    private final Map<String, Object> floors;
    private HiccupMeter hiccups;

    private MeasurementConditions(BenchmarkTarget target, Map<String, Object> floors) {
        this.target = target;
        this.floors = floors;
        this.hiccups = new HiccupMeter();
    }

    /** Measures the machine's baseline latencies, which takes some seconds, and starts a {@link HiccupMeter}. */
    public static MeasurementConditions of(BenchmarkTarget target, Consumer<String> progressLog)
            throws InterruptedException {
        progressLog.accept("floors: one append, one hop, one API write, one fsync");
        return new MeasurementConditions(target, BaselineLatencyBenchmark.measure(target));
    }

    /** Restarts the recording of the machine's scheduling delays (hiccups). */
    void resetHiccups() {
        hiccups.close();
        hiccups = new HiccupMeter();
    }

    /** Adds the conditions to a report. */
    public void addTo(Map<String, Object> report) {
        report.put("floors", floors);
        Map<String, Object> load = new LinkedHashMap<>();
        load.put("before", loadBefore);
        load.put("after", MachineDescription.load());
        load.put("hiccups", hiccups.sample().summary());
        report.put("load", load);
        report.put("versions", MachineDescription.versions());
        report.put("conditions", MachineDescription.conditions(target));
    }

    @Override
    public void close() {
        hiccups.close();
    }
}
