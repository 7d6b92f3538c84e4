package io.qonnect.streams;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.streams.kafka.StreamsSettings;
import io.qonnect.streams.process.kafka.StreamsProcess;
import io.qonnect.telemetry.Health;
import io.qonnect.telemetry.Telemetry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the Streams process until SIGTERM. Exit code 1: the process failed and must be restarted; 2: its settings are
 * invalid.
 */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private Main() {}

    public static void main(String[] args) throws InterruptedException {
        StreamsSettings.ParseResult read = StreamsSettings.of(System.getenv());
        StreamsSettings settings = read.settings();
        Health health = new Health();
        List<String> problems = new ArrayList<>(read.problems());
        problems.addAll(Telemetry.start(System.getenv(), "streams", ProductVersion.CURRENT, health));
        if (settings == null || !problems.isEmpty()) {
            problems.forEach(problem -> LOG.error("Invalid environment variable problem={}", problem));
            System.exit(USAGE);
            return;
        }
        // without this handler one thread could die unnoticed while the others continue
        Thread.setDefaultUncaughtExceptionHandler((thread, bug) -> {
            AuthFailureExplainer.of(bug)
                    .ifPresentOrElse(
                            why -> LOG.error("Streams failed and exits for a restart reason={}", why),
                            () -> LOG.error("Uncaught exception, exiting thread={}", thread.getName(), bug));
            Runtime.getRuntime().halt(FAILED);
        });
        LOG.info("Starting Streams name={} brokers={}", settings.name(), settings.kafka());
        StreamsProcess process = StreamsProcess.start(settings, Main::fail);
        health.setChecks(() -> true, process::isReady);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            process.close();
                            stopped.countDown();
                        },
                        "stop"));
        stopped.await();
    }

    /**
     * Exits the process with code 1. {@code System.exit} runs on a new thread, because the shutdown hook may wait for
     * the calling thread and would then deadlock.
     */
    private static void fail() {
        LOG.error("A Kafka Streams application failed, the process exits for a restart");
        new Thread(() -> System.exit(FAILED), "exit").start();
    }
}
