package io.qonnect.testbed.bench.faults;

import static java.util.Objects.requireNonNull;

import io.qonnect.testbed.bench.BenchmarkReportFactory;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.IdleMachineWaiter;
import io.qonnect.testbed.bench.MeasurementConditions;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.load.SpecSender;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import io.qonnect.testbed.bench.observe.MemberClusterWatcher;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Kills a cluster and measures the time until every component that ran there exists in another cluster, as seen by
 * watches. Uses twenty small applications.
 */
public final class FailoverBenchmark {
    private static final int APPS = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final BenchmarkTarget target;
    private final BenchmarkFaultInjector faults;
    private final Consumer<String> progressLog;
    private final SmallAppWorkload apps = SmallAppWorkload.fresh(1);
    private final List<String> objects = IntStream.range(0, APPS)
            .mapToObj(i -> apps.deployments(9 * i).get(0))
            .toList();

    public FailoverBenchmark(BenchmarkTarget target, BenchmarkFaultInjector faults, Consumer<String> progressLog) {
        this.target = target;
        this.faults = faults;
        this.progressLog = progressLog;
    }

    /** Runs the measurement and returns the report. */
    public Map<String, Object> run(int runs) throws InterruptedException {
        List<Long> nanos = new ArrayList<>();
        IdleMachineWaiter idleWaiter = new IdleMachineWaiter(progressLog);
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                MemberClusterWatcher members = new MemberClusterWatcher(target.kubeconfigs(), observed -> {});
                SpecSender specs = new SpecSender(target.bootstrapServers())) {
            members.awaitListed(Duration.ofSeconds(30));
            for (int i = 0; i < APPS; i++) {
                specs.put(apps.key(9 * i), apps.spec(9 * i));
            }
            for (int run = 0; run < runs; run++) {
                idleWaiter.await();
                // This check comes last, because components may start to move back to a cluster that has returned.
                require(members.await(TIMEOUT, () -> settled(members)), "the applications are not settled");
                nanos.add(measureLoss(members, run));
            }
            for (int i = 0; i < APPS; i++) {
                specs.put(apps.key(9 * i), null);
            }
            require(
                    members.await(
                            TIMEOUT,
                            () -> objects.stream()
                                    .allMatch(o -> members.clusters(o).isEmpty())),
                    "some applications are still there");
            Map<String, Object> report = BenchmarkReportFactory.ofRuns(
                    "failover",
                    "from just before SIGKILL of API server, controllers and agent to the last of " + APPS
                            + " Deployments seen in another cluster",
                    nanos,
                    conditions);
            report.put("coresInUseBefore", idleWaiter.shares());
            return report;
        }
    }

    /** Returns whether every object exists in exactly one cluster and is available there. */
    private boolean settled(MemberClusterWatcher members) {
        return members.queryHistory(h -> objects.stream().allMatch(o -> {
            Set<String> clusters = h.clusters(o);
            return clusters.size() == 1 && h.availableIn(o).equals(clusters);
        }));
    }

    private long measureLoss(MemberClusterWatcher members, int run) throws InterruptedException {
        String victim = fullest(members);
        List<String> objectsOnCluster = objects.stream()
                .filter(o -> members.clusters(o).contains(victim))
                .toList();
        long startNanos = System.nanoTime();
        faults.killCluster(victim);
        members.lost(victim, startNanos);
        require(
                members.await(
                        TIMEOUT,
                        () -> objectsOnCluster.stream()
                                .allMatch(o -> members.clusters(o).stream().anyMatch(c -> !c.equals(victim)))),
                "not everything was re-created");
        long took = System.nanoTime() - startNanos;
        progressLog.accept(
                "run " + (run + 1) + ": " + took / 1_000_000 + " ms for " + objectsOnCluster.size() + " of " + victim);
        faults.restartCluster(victim);
        awaitCleanedUp(members, victim);
        return took;
    }

    /**
     * Waits until the API server of a restarted cluster shows the same objects as the watches, which may lag behind.
     */
    private void awaitCleanedUp(MemberClusterWatcher members, String cluster) throws InterruptedException {
        ClusterApiClient view =
                ClusterApiClient.of(requireNonNull(target.kubeconfigs().get(cluster)));
        long end = System.nanoTime() + TIMEOUT.toNanos();
        boolean same = false;
        while (!same) {
            require(System.nanoTime() - end < 0, "the cluster that returned is not cleaned up");
            members.await(Duration.ofMillis(200), () -> false);
            long known = objects.stream()
                    .filter(o -> members.clusters(o).contains(cluster))
                    .count();
            same = settled(members)
                    && view.list(ApiResource.DEPLOYMENTS, apps.prefix(), null).size() == known
                    && !isBeingDeleted(view);
        }
    }

    /**
     * Returns whether the applications' namespace is being deleted. No object can be created in such a namespace, and
     * the resulting delay must not count towards the failover time.
     */
    private boolean isBeingDeleted(ClusterApiClient view) {
        return view.get(ApiResource.NAMESPACES, null, apps.prefix())
                .filter(namespace -> namespace.path("metadata").has("deletionTimestamp"))
                .isPresent();
    }

    private String fullest(MemberClusterWatcher members) {
        Map<String, Integer> counts = new TreeMap<>();
        objects.forEach(o -> members.clusters(o).forEach(c -> counts.merge(c, 1, Integer::sum)));
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElseThrow(() -> new MeasurementFailedException("nothing is placed"));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new MeasurementFailedException(otherwise + " within " + TIMEOUT.toMinutes() + " min");
        }
    }
}
