package io.qonnect.testbed.bench;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.proc.CpuTimeSnapshot;
import io.qonnect.testbed.bench.proc.MemoryUse;
import io.qonnect.testbed.bench.proc.ProcessCategory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Measures memory and idle CPU time of one agent and of the central processes, at several numbers of applications. */
public final class AgentFootprintBenchmark {
    private static final double RATE = 20;
    private static final double MIB = 1024.0 * 1024;

    private final BenchmarkTarget target;
    private final Settings settings;
    private final Consumer<String> progressLog;

    /**
     * Settings of the measurement.
     *
     * @param applications numbers of applications to measure at, ascending
     * @param settleSeconds waiting time between the last application becoming available and the measurement
     * @param windowSeconds time over which CPU use is averaged
     */
    public record Settings(List<Integer> applications, int settleSeconds, int windowSeconds) {
        public Settings {
            applications = List.copyOf(applications);
            if (!applications.stream().sorted().toList().equals(applications)) {
                throw new IllegalArgumentException("the numbers of applications must ascend: " + applications);
            }
        }
    }

    public AgentFootprintBenchmark(BenchmarkTarget target, Settings settings, Consumer<String> progressLog) {
        this.target = target;
        this.settings = settings;
        this.progressLog = progressLog;
    }

    /** Measures the agent of the first cluster, removes all applications, and returns the report. */
    public Map<String, Object> run() throws InterruptedException {
        String cluster = target.kubeconfigs().keySet().iterator().next();
        SmallAppWorkload apps =
                SmallAppWorkload.fresh(1).within(ClusterAffinity.of(List.of(cluster), Map.of(), List.of()));
        List<Map<String, Object>> samples = new ArrayList<>();
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                ApplicationLoadGenerator load = new ApplicationLoadGenerator(target, apps, progressLog)) {
            int there = 0;
            int missing = 0;
            for (int wanted : settings.applications()) {
                progressLog.accept("publishing up to " + wanted + " applications to " + cluster);
                load.publish(there, wanted - there, RATE);
                missing = load.awaitCreated() ? 0 : load.outstanding();
                there = wanted;
                if (!load.awaitAvailable(0, there)) {
                    progressLog.accept("not all applications are available: the agent is not idle");
                }
                samples.add(measure(cluster, wanted));
            }
            Map<String, Object> report = BenchmarkReportFactory.begin(
                    "agent",
                    "memory by /proc/<pid>/smaps_rollup, CPU time by /proc/<pid>/stat, with nothing to do for "
                            + settings.settleSeconds() + " s before");
            report.put("cluster", cluster);
            report.put("missing", missing);
            report.put("windowSeconds", settings.windowSeconds());
            report.put("looks", samples);
            conditions.addTo(report);
            load.remove(0, there);
            return report;
        }
    }

    private Map<String, Object> measure(String cluster, int applications) throws InterruptedException {
        String part = "agent-" + cluster;
        if (!target.pids().containsKey(part)) {
            throw new IllegalStateException("the federation has no " + part);
        }
        TimeUnit.SECONDS.sleep(settings.settleSeconds());
        CpuTimeSnapshot before = CpuTimeSnapshot.now(target.pids());
        TimeUnit.SECONDS.sleep(settings.windowSeconds());
        CpuTimeSnapshot after = CpuTimeSnapshot.now(target.pids());
        Map<String, Object> sample = new LinkedHashMap<>();
        sample.put("applications", applications);
        sample.putAll(use(part, before, after));
        Map<String, Object> others = new TreeMap<>();
        target.pids().keySet().stream()
                .filter(other -> ProcessCategory.of(other) != ProcessCategory.members && !other.startsWith("agent-"))
                .filter(other -> Double.isFinite(after.share(other, before)))
                .forEach(other -> others.put(other, use(other, before, after)));
        sample.put("others", others);
        return sample;
    }

    private Map<String, Object> use(String part, CpuTimeSnapshot before, CpuTimeSnapshot after) {
        MemoryUse memory = MemoryUse.of(Objects.requireNonNull(target.pids().get(part)));
        Map<String, Object> use = new LinkedHashMap<>();
        use.put("rssMiB", BenchmarkReportFactory.rounded(memory.rssBytes() / MIB));
        use.put("pssMiB", BenchmarkReportFactory.rounded(memory.pssBytes() / MIB));
        use.put("cpuPercentOfOneCore", BenchmarkReportFactory.rounded(after.share(part, before) * 100));
        progressLog.accept(
                part + ": " + use.get("rssMiB") + " MiB RSS, " + use.get("cpuPercentOfOneCore") + " % of a core");
        return use;
    }
}
