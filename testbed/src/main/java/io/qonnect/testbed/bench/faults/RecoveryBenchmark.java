package io.qonnect.testbed.bench.faults;

import static java.util.Objects.requireNonNull;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.testbed.bench.ApplicationLoadGenerator;
import io.qonnect.testbed.bench.BenchmarkReportFactory;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.EffectiveDecisionReader;
import io.qonnect.testbed.bench.MeasurementConditions;
import io.qonnect.testbed.bench.Percentiles;
import io.qonnect.testbed.bench.load.OpenLoopPublisher;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.observe.AgentWriteFingerprints;
import io.qonnect.testbed.bench.observe.AvailabilityHistory;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import io.qonnect.testbed.bench.observe.MemberClusterWatcher;
import io.qonnect.testbed.bench.observe.ObservedObject;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures recovery from several faults at once. With many components running, kills several clusters, a Streams
 * instance and the lead, and restarts them. For each component, measures the time from the last restart until the
 * component's last change. Then replays all commands, which must not change any object.
 */
public final class RecoveryBenchmark {
    private static final int CLUSTERS_LOST = 3;
    private static final Duration DOWN_TIME = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration QUIET = Duration.ofSeconds(10);

    private final BenchmarkTarget target;
    private final BenchmarkFaultInjector faults;
    private final SmallAppWorkload apps;
    private final int count;
    private final Consumer<String> progressLog;
    private final List<String> objects;
    private final Map<String, Long> changedAt = new ConcurrentHashMap<>();

    /**
     * Creates the measurement.
     *
     * @param count number of applications
     * @param components number of components per application
     */
    public RecoveryBenchmark(
            BenchmarkTarget target,
            BenchmarkFaultInjector faults,
            int count,
            int components,
            Consumer<String> progressLog) {
        this.target = target;
        this.faults = faults;
        this.apps = SmallAppWorkload.fresh(components);
        this.count = count;
        this.progressLog = progressLog;
        this.objects = IntStream.range(0, count)
                .boxed()
                .flatMap(i -> apps.deployments(i).stream())
                .toList();
    }

    /** Runs the measurement, removes all applications, and returns the report. */
    public Map<String, Object> run() throws InterruptedException {
        Map<String, Object> report = BenchmarkReportFactory.begin(
                "recovery",
                "from the moment when the last lost process runs again until the last change that the watches tell of each"
                        + " Deployment; 0 for those that nothing happened to any more");
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                MemberClusterWatcher members = new MemberClusterWatcher(target.kubeconfigs(), this::changed);
                EffectiveDecisionReader decisions = new EffectiveDecisionReader(target.bootstrapServers());
                OpenLoopPublisher loop = new OpenLoopPublisher(target.bootstrapServers(), apps, (i, nanos) -> {})) {
            members.awaitListed(Duration.ofSeconds(30));
            progressLog.accept(count + " applications, " + objects.size() + " components");
            loop.publish(0, count, Double.POSITIVE_INFINITY);
            awaitSettled(members);
            long restartedAt = killAndRestart(members, lead(decisions));
            awaitSettled(members);
            report(report, restartedAt);
            replay(report);
            progressLog.accept("removing everything");
            loop.delete(0, count);
            boolean gone = members.await(
                    TIMEOUT,
                    () -> members.queryHistory(
                            h -> objects.stream().allMatch(o -> h.clusters(o).isEmpty())));
            report.put("leftCount", gone ? 0 : 1);
            conditions.addTo(report);
            return report;
        }
    }

    private void changed(ObservedObject observed) {
        changedAt.put(observed.object(), observed.atNanos());
    }

    /** Returns the name of the lead replica that wrote the newest decision. */
    private static String lead(EffectiveDecisionReader decisions) {
        String[] lead = {""};
        long end = System.nanoTime() + QUIET.toNanos();
        while (System.nanoTime() - end < 0) {
            decisions.poll(Duration.ofMillis(200), (decision, at) -> lead[0] = decision.lead());
        }
        return lead[0];
    }

    /** Waits until each component is available in exactly one cluster and nothing has changed for {@link #QUIET}. */
    private void awaitSettled(MemberClusterWatcher members) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!(members.queryHistory(this::isSettled) && quietNanos() > QUIET.toNanos())) {
            if (System.nanoTime() - end > 0) {
                throw new MeasurementFailedException(
                        "the components are not at rest within " + TIMEOUT.toMinutes() + " min");
            }
            TimeUnit.MILLISECONDS.sleep(500); // polling interval
        }
    }

    private long quietNanos() {
        long now = System.nanoTime();
        return changedAt.values().stream().mapToLong(at -> now - at).min().orElse(0);
    }

    private boolean isSettled(AvailabilityHistory history) {
        return objects.stream().allMatch(o -> {
            Set<String> clusters = history.clusters(o);
            return clusters.size() == 1 && history.availableIn(o).equals(clusters);
        });
    }

    private long killAndRestart(MemberClusterWatcher members, String lead) throws InterruptedException {
        List<String> clusters = fullest(members);
        String streams = faults.streams().get(0);
        progressLog.accept("losing " + clusters + ", " + streams + " and " + lead);
        clusters.forEach(faults::killCluster);
        faults.kill(streams);
        faults.kill(lead);
        TimeUnit.NANOSECONDS.sleep(DOWN_TIME.toNanos());
        faults.restart(lead);
        faults.restart(streams);
        clusters.forEach(faults::restartCluster);
        progressLog.accept("all of them run again");
        return System.nanoTime();
    }

    private List<String> fullest(MemberClusterWatcher members) {
        Map<String, Integer> counts = new HashMap<>();
        objects.forEach(o -> members.clusters(o).forEach(c -> counts.merge(c, 1, Integer::sum)));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(CLUSTERS_LOST)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void report(Map<String, Object> report, long restartedAt) {
        List<Long> after = new ArrayList<>();
        objects.forEach(o -> after.add(Math.max(0, changedAt.getOrDefault(o, restartedAt) - restartedAt)));
        report.putAll(new Percentiles(after).summary());
        report.put("stillChanged", after.stream().filter(nanos -> nanos > 0).count());
    }

    /**
     * Replays all commands. Then waits until each cluster has executed a newer command, which shows that its agent has
     * processed the replayed ones.
     */
    private void replay(Map<String, Object> report) throws InterruptedException {
        Map<String, String> before = agentWrites();
        progressLog.accept("every command once more");
        int commands = 0;
        for (String cluster : target.kubeconfigs().keySet()) {
            commands += CommandTopicReplayer.replay(target.bootstrapServers(), cluster);
        }
        for (String cluster : target.kubeconfigs().keySet()) {
            SmallAppWorkload marker =
                    SmallAppWorkload.fresh(1).within(ClusterAffinity.of(List.of(cluster), Map.of(), List.of()));
            try (ApplicationLoadGenerator load = new ApplicationLoadGenerator(target, marker, line -> {})) {
                load.publish(0, 1, 1);
                if (!load.awaitCreated()) {
                    throw new MeasurementFailedException(cluster + " does not carry out commands any more");
                }
                load.remove(0, 1);
            }
        }
        Map<String, String> after = agentWrites();
        report.put("commandsReplayed", commands);
        report.put(
                "objectsChangedByReplay",
                before.entrySet().stream()
                                .filter(e -> !e.getValue().equals(after.get(e.getKey())))
                                .count()
                        + after.keySet().stream()
                                .filter(o -> !before.containsKey(o))
                                .count());
    }

    private Map<String, String> agentWrites() {
        Map<String, String> all = new TreeMap<>();
        target.kubeconfigs().keySet().forEach(cluster -> {
            ClusterApiClient view =
                    ClusterApiClient.of(requireNonNull(target.kubeconfigs().get(cluster)));
            AgentWriteFingerprints.in(view, ApiResource.DEPLOYMENTS, apps.prefix())
                    .forEach((name, how) -> all.put(cluster + "/" + name, how));
        });
        return all;
    }
}
