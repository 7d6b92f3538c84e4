package io.qonnect.agent;

import io.qonnect.kb.record.ProductVersion;
import io.qonnect.telemetry.Health;
import io.qonnect.telemetry.ReadyFile;
import io.qonnect.telemetry.Telemetry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the watchdog of exclusive components, which must never run in two clusters. Its settings are environment
 * variables, see {@link WatchdogSettings}. The watchdog is a separate process because it has to work when the agent is
 * dead. Exit code 2 means invalid settings.
 */
public final class WatchdogMain {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogMain.class);

    private WatchdogMain() {}

    public static void main(String[] args) throws InterruptedException {
        LoggingConfigurer.configure();
        WatchdogSettings.ParseResult read = WatchdogSettings.of(System.getenv());
        WatchdogSettings settings = read.settings();
        Health health = new Health();
        List<String> problems = new ArrayList<>(read.problems());
        problems.addAll(Telemetry.start(System.getenv(), "watchdog", ProductVersion.CURRENT, health));
        if (settings == null || !problems.isEmpty()) {
            problems.forEach(problem -> LOG.error("{}", problem));
            System.exit(2);
            return;
        }
        Thread.setDefaultUncaughtExceptionHandler((thread, bug) -> {
            LOG.error("the watchdog exits after an unexpected error, to be restarted", bug);
            Runtime.getRuntime().halt(1);
        });
        List<Thread> threads = new ArrayList<>();
        CountDownLatch started =
                new CountDownLatch(Math.max(1, settings.kubeconfigs().size()));
        try {
            if (settings.kubeconfigs().isEmpty()) {
                threads.add(new Thread(new Watchdog(null, settings.fence(), started::countDown), "watchdog"));
            }
            for (Path kubeconfig : settings.kubeconfigs()) {
                threads.add(new Thread(new Watchdog(kubeconfig, settings.fence(), started::countDown), "watchdog"));
            }
        } catch (IOException unreadable) {
            LOG.error("QONNECT_KUBECONFIG cannot be used: {}", unreadable.getMessage());
            System.exit(2);
        }
        threads.forEach(Thread::start);
        started.await();
        LOG.info("the watchdog is running clusters={} fence={}", threads.size(), settings.fence());
        health.setChecks(() -> true, () -> true);
        new ReadyFile(settings.readyFile()).create();
    }
}
