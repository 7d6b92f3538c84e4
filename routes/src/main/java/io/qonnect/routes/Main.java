package io.qonnect.routes;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.routes.config.ReplicaConfig;
import io.qonnect.routes.config.ReplicaConfigReader;
import io.qonnect.telemetry.Health;
import io.qonnect.telemetry.Telemetry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Runs one replica until SIGTERM. Exit code 1 means that the replica failed and should be restarted. Exit code 2 means
 * that the configuration is invalid.
 */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private Main() {}

    public static void main(String[] args) throws Exception {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        ReplicaConfigReader environment = new ReplicaConfigReader(System.getenv());
        Optional<ReplicaConfig> config = environment.replica();
        Health health = new Health();
        List<String> problems = new ArrayList<>(environment.problems());
        problems.addAll(Telemetry.start(System.getenv(), "lead", ProductVersion.CURRENT, health));
        if (config.isEmpty() || !problems.isEmpty()) {
            problems.forEach(LOG::error);
            System.exit(USAGE);
            return;
        }
        AtomicBoolean ending = new AtomicBoolean();
        // without this handler, a thread could die unnoticed while the lease keeps being renewed
        Thread.setDefaultUncaughtExceptionHandler((thread, bug) -> {
            LOG.error("A thread failed; the replica stops. thread={}", thread.getName(), bug);
            if (!ending.get()) {
                Runtime.getRuntime().halt(FAILED);
            }
        });
        LeadReplica replica = new LeadReplica(config.get(), failure -> fail(ending, failure));
        health.setChecks(replica::isLive, replica::isReady);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            ending.set(true);
                            replica.close();
                        },
                        "shutdown"));
        try {
            replica.start();
        } catch (RuntimeException | ExecutionException e) {
            fail(ending, e);
        }
    }

    /**
     * Ends the process after a failure. May be called from any thread. {@code System.exit} runs on a new thread,
     * because the shutdown hook may wait for the calling thread and would then deadlock.
     */
    private static void fail(AtomicBoolean ending, Throwable failure) {
        if (ending.compareAndSet(false, true)) {
            AuthFailureExplainer.of(failure)
                    .ifPresentOrElse(
                            why -> LOG.error(
                                    "The replica cannot continue and stops; its process must be restarted. why={}",
                                    why),
                            () -> LOG.error(
                                    "The replica cannot continue and stops; its process must be restarted.", failure));
            new Thread(() -> System.exit(FAILED), "exit").start();
        }
    }
}
