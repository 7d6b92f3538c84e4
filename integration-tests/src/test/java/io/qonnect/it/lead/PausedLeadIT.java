package io.qonnect.it.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.testbed.history.History;
import io.qonnect.testbed.history.HistoryCheckResult;
import io.qonnect.testbed.history.HistoryChecker;
import io.qonnect.testbed.history.kafka.TopicRecorder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pauses leads with SIGSTOP at random moments while they decide, and resumes each once another replica leads.
 * {@code -Dqonnect.pauses=500} sets the number of pauses. With 100 or more pauses, four federations run in parallel.
 */
@NeedsTools
@Tag("slow")
class PausedLeadIT {
    private static final int PAUSES = Integer.getInteger("qonnect.pauses", 3);
    private static final int SIDE_BY_SIDE = PAUSES < 100 ? 1 : 4;
    private static final long SEED = Long.getLong("qonnect.seed", System.currentTimeMillis());
    private static final List<String> CLUSTERS = List.of("edge-a", "edge-b");
    private static final int WISHES_PER_SECOND = 10;
    private static final int APPLICATIONS = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    @Test
    void pausedLeadCannotDecideAfterFailover() throws Exception {
        System.out.println("replay: -Dit.test=PausedLeadIT -Dqonnect.pauses=" + PAUSES + " -Dqonnect.seed=" + SEED);
        ExecutorService sides = Executors.newFixedThreadPool(SIDE_BY_SIDE);
        try {
            List<Future<HistoryCheckResult>> running = new ArrayList<>();
            for (int side = 0; side < SIDE_BY_SIDE; side++) {
                int number = side;
                running.add(sides.submit(() -> pauseAgainAndAgain(number)));
            }
            TreeMap<String, Long> counts = new TreeMap<>();
            for (Future<HistoryCheckResult> one : running) {
                HistoryCheckResult verdict = one.get();
                verdict.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
                assertThat(verdict.violations()).isEmpty();
            }
            System.out.println(PAUSES + " pauses: " + counts);
            assertThat(counts.get("terms")).isGreaterThan(PAUSES);
        } finally {
            sides.shutdownNow();
        }
    }

    private HistoryCheckResult pauseAgainAndAgain(int side) throws InterruptedException {
        SplittableRandom random = new SplittableRandom(SEED + side);
        Path own = folder.resolve("side-" + side);
        ScheduledExecutorService users = Executors.newSingleThreadScheduledExecutor();
        try (LeadEnvironment environment = new LeadEnvironment(own);
                LeadProcesses leads = new LeadProcesses(environment, own)) {
            CLUSTERS.forEach(environment::join);
            for (int i = 1; i <= 3; i++) {
                leads.start("lead-" + i);
            }
            try (TopicRecorder recorder = new TopicRecorder(environment.broker.bootstrapServers(), CLUSTERS)) {
                AtomicLong generation = new AtomicLong();
                var _ = users.scheduleAtFixedRate(
                        () -> wish(environment, generation.incrementAndGet()),
                        0,
                        1000 / WISHES_PER_SECOND,
                        TimeUnit.MILLISECONDS);
                recorder.read(Duration.ofSeconds(2));
                for (int i = side; i < PAUSES; i += SIDE_BY_SIDE) {
                    recorder.read(Duration.ofMillis(random.nextInt(400)));
                    pause(recorder, leads);
                }
                users.shutdown();
                recorder.read(Duration.ofSeconds(2));
                recorder.readToEnd();
                return HistoryChecker.check(
                        new History(List.of(), recorder.records(), List.of(), List.of(), List.of(), null));
            }
        } finally {
            users.shutdownNow();
        }
    }

    private static void wish(LeadEnvironment environment, long generation) {
        environment.publish("app-" + generation % APPLICATIONS, generation, CLUSTERS.toArray(String[]::new));
    }

    private static void pause(TopicRecorder recorder, LeadProcesses leads) {
        String paused = recorder.lead();
        leads.get(paused).pause();
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (recorder.lead().equals(paused)) {
            assertThat(System.nanoTime()).as("another decides in time").isLessThan(end);
            recorder.read(Duration.ofMillis(20));
        }
        leads.get(paused).resume();
    }
}
