package io.qonnect.testbed.bench.faults;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.BenchmarkReportFactory;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.MeasurementConditions;
import io.qonnect.testbed.bench.TopicReader;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.load.SpecSender;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.Utils;

/**
 * Kills a Kafka Streams instance and measures the time until all partitions are processed again. That is the case when
 * every output partition has a {@link ScoreSheet} for a spec that was published after the kill.
 */
public final class StreamsLossBenchmark {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final BenchmarkTarget target;
    private final BenchmarkFaultInjector faults;
    private final Consumer<String> progressLog;
    private final SmallAppWorkload smallApps = SmallAppWorkload.fresh(1);
    private final int partitionCount;
    private int round;

    public StreamsLossBenchmark(BenchmarkTarget target, BenchmarkFaultInjector faults, Consumer<String> progressLog) {
        this.target = target;
        this.faults = faults;
        this.progressLog = progressLog;
        try (Admin admin = Admin.create(
                KafkaConnectionSettings.open(target.bootstrapServers()).client(Map.of()))) {
            partitionCount = Objects.requireNonNull(new TopicAdmin(admin, TIMEOUT)
                    .partitions(Set.of(Topics.SCORE_SHEETS))
                    .get(Topics.SCORE_SHEETS));
        }
    }

    /** Runs the measurement, killing the instances in turn, and returns the report. */
    public Map<String, Object> run(int runs) throws InterruptedException {
        List<Integer> apps = onePerPartition();
        List<Long> nanos = new ArrayList<>();
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                TopicReader tail =
                        new TopicReader(target.bootstrapServers(), Topics.SCORE_SHEETS, partitionCount, false);
                SpecSender specs = new SpecSender(target.bootstrapServers())) {
            awaitScored(tail, publishRound(specs, apps));
            for (int run = 0; run < runs; run++) {
                String victim = faults.streams().get(run % faults.streams().size());

                long startNanos = System.nanoTime();
                faults.kill(victim);
                nanos.add(awaitScored(tail, publishRound(specs, apps)) - startNanos);
                progressLog.accept("run " + (run + 1) + ": " + nanos.get(run) / 1_000_000 + " ms without " + victim);
                faults.restart(victim);
                awaitScored(tail, publishRound(specs, apps));
            }

            for (int app : apps) {
                specs.put(smallApps.key(app), null);
            }
            return BenchmarkReportFactory.ofRuns(
                    "streamsloss",
                    "from just before SIGKILL until every partition has a sheet of a wish published after it",
                    nanos,
                    conditions);
        }
    }

    /** Changes each application once, and returns the first new generation. A steady load would pile up on a slow machine, and the backlog would be measured. */
    private long publishRound(SpecSender specs, List<Integer> apps) throws InterruptedException {
        round++;
        long first = Long.MAX_VALUE;
        for (int app : apps) {
            first = Math.min(first, specs.put(smallApps.key(app), smallApps.spec(app, round)));
        }
        return first;
    }

    private List<Integer> onePerPartition() {
        List<Integer> apps = new ArrayList<>();
        Set<Integer> covered = new HashSet<>();
        for (int i = 0; covered.size() < partitionCount; i++) {
            AppKey key = smallApps.key(i);
            byte[] bytes = key.toString().getBytes(StandardCharsets.UTF_8);
            if (covered.add(Utils.toPositive(Utils.murmur2(bytes)) % partitionCount)) {
                apps.add(i);
            }
        }
        return apps;
    }

    /**
     * Waits until every partition has cluster scores for a spec generation of at least the given one. Returns the time at
     * which the last of them arrived.
     */
    private long awaitScored(TopicReader tail, long first) {
        Set<Integer> partitions = new HashSet<>();
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (partitions.size() < partitionCount) {

            if (System.nanoTime() - end > 0) {
                throw new MeasurementFailedException("partitions with a new sheet after 60 s: " + partitions);
            }
            tail.poll(Duration.ofMillis(50), record -> {
                if (record.value() != null) {
                    Json.tryRead(record.value(), ScoreSheet.class)
                            .filter(s -> s.generation() >= first)
                            .filter(s -> s.application().namespace().equals(smallApps.prefix()))
                            .ifPresent(s -> partitions.add(record.partition()));
                }
            });
        }
        return System.nanoTime();
    }
}
