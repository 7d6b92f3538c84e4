package io.qonnect.testbed.bench;

import io.qonnect.testbed.bench.load.OpenLoopPublisher;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import io.qonnect.testbed.bench.observe.MemberClusterWatcher;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Publishes small applications at a fixed rate without waiting for earlier ones (open loop). Also watches their
 * Deployments being created, and removes the applications again.
 */
public final class ApplicationLoadGenerator implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final SmallAppWorkload apps;
    private final Consumer<String> progressLog;
    private final StageTimestamps times = new StageTimestamps();
    private final DeploymentCreationTracker creationTracker;
    private final MemberClusterWatcher members;
    private final OpenLoopPublisher loop;

    public ApplicationLoadGenerator(BenchmarkTarget target, SmallAppWorkload apps, Consumer<String> progressLog)
            throws InterruptedException {
        this.apps = apps;
        this.progressLog = progressLog;
        this.creationTracker = new DeploymentCreationTracker(times);
        this.members = new MemberClusterWatcher(target.kubeconfigs(), creationTracker::accept);
        this.loop = new OpenLoopPublisher(
                target.bootstrapServers(),
                apps,
                (i, nanos) -> times.recordStage(apps.key(i).toString(), PipelineStage.intended, nanos));
        members.awaitListed(Duration.ofSeconds(30));
    }

    public StageTimestamps times() {
        return times;
    }

    public List<String> keys(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> apps.key(i).toString())
                .toList();
    }

    public void publish(int first, int count, double rate) throws InterruptedException {
        expect(first, count);
        loop.publish(first, count, rate);
    }

    /** Publishes applications while the condition holds; returns how many were published. */
    public int publishWhile(int first, IntPredicate shouldContinue, double rate) throws InterruptedException {
        return loop.publishWhile(
                        first,
                        i -> {
                            boolean next = shouldContinue.test(i);
                            if (next) {
                                expect(i, 1);
                            }
                            return next;
                        },
                        rate)
                - first;
    }

    /**
     * Warms up the federation with applications, as {@link WarmUpPlan} describes.
     *
     * @throws MeasurementFailedException if some applications are not created in time
     */
    public WarmUpPlan warmUp(double rate, int max) throws InterruptedException {
        WarmUpPlan warmUpPlan = new WarmUpPlan(rate, max);
        while (warmUpPlan.hasNext()) {
            int first = warmUpPlan.published();
            int count = warmUpPlan.count();
            publish(first, count, warmUpPlan.rate());
            if (!awaitCreated()) {
                int missing = outstanding();
                remove(0, first + count);
                throw new MeasurementFailedException(missing + " of " + count + " applications were not there after "
                        + TIMEOUT.toSeconds() + " s of the warm-up; they were removed again");
            }
            double median = new Percentiles(
                            times.between(keys(first, count), PipelineStage.intended, PipelineStage.created))
                    .millis(50);
            progressLog.accept("warm-up: " + count + " applications at "
                    + BenchmarkReportFactory.rounded(warmUpPlan.rate()) + "/s, median " + Math.round(median) + " ms");
            warmUpPlan.recordRound(median);
        }
        return warmUpPlan;
    }

    private void expect(int first, int count) {
        IntStream.range(first, first + count)
                .forEach(i -> creationTracker.expect(apps.key(i).toString(), apps.deployments(i)));
    }

    public int failedSends() {
        return loop.failures();
    }

    /** Waits until every Deployment of the published applications was created; returns false on timeout. */
    public boolean awaitCreated() throws InterruptedException {
        return members.await(TIMEOUT, () -> creationTracker.outstanding() == 0);
    }

    /**
     * Waits until all Deployments of {@code count} applications, starting at index {@code first}, are available;
     * returns false on timeout.
     */
    boolean awaitAvailable(int first, int count) throws InterruptedException {
        List<String> objects = IntStream.range(first, first + count)
                .boxed()
                .flatMap(i -> apps.deployments(i).stream())
                .toList();
        return members.await(
                TIMEOUT,
                () -> members.queryHistory(
                        h -> objects.stream().noneMatch(o -> h.availableIn(o).isEmpty())));
    }

    /** Returns the number of applications with Deployments that were not created yet. */
    public int outstanding() {
        return creationTracker.outstanding();
    }

    /** Deletes applications and waits until their Deployments are gone. */
    public void remove(int first, int count) throws InterruptedException {
        progressLog.accept("removing " + count + " applications");
        keys(first, count).forEach(creationTracker::forget);
        loop.delete(first, count);
        boolean gone = members.await(
                TIMEOUT, () -> IntStream.range(first, first + count).allMatch(this::isGone));
        if (!gone) {
            progressLog.accept("some are still there after " + TIMEOUT.toSeconds() + " s");
        }
    }

    private boolean isGone(int i) {
        return apps.deployments(i).stream().allMatch(d -> members.clusters(d).isEmpty());
    }

    @Override
    public void close() {
        loop.close();
        members.close();
    }
}
