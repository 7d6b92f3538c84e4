package io.qonnect.agent;

import io.qonnect.kb.record.ProductVersion;
import io.qonnect.telemetry.Health;
import io.qonnect.telemetry.Telemetry;
import java.io.IOException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the agent. Its settings are environment variables, see {@link AgentSettings}. Exit code 2 means invalid
 * settings.
 */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private Main() {}

    public static void main(String[] args) throws InterruptedException {
        LoggingConfigurer.configure();
        Health health = new Health();
        // the liveness probe must be answered while an invited agent waits for its settings
        List<String> telemetryProblems = Telemetry.start(System.getenv(), "agent", ProductVersion.CURRENT, health);
        AgentSettings.ParseResult read = AgentSettingsLoader.load(System.getenv());
        AgentSettings settings = read.settings();
        List<String> problems = new ArrayList<>(read.problems());
        problems.addAll(telemetryProblems);
        if (settings == null || !problems.isEmpty()) {
            problems.forEach(problem -> LOG.error("{}", problem));
            System.exit(2);
            return;
        }
        // exit when any thread dies: heartbeats would continue although commands or watches no longer work
        Thread.setDefaultUncaughtExceptionHandler((thread, bug) -> {
            LOG.error("the agent exits after an unexpected error, to be restarted thread={}", thread.getName(), bug);
            Runtime.getRuntime().halt(1);
        });
        try {
            AgentMetrics metrics = new AgentMetrics(health);
            boolean restart = true;
            while (restart) {
                Agent agent = new Agent(settings, metrics);
                Thread stop = new Thread(agent::close, "stop");
                Runtime.getRuntime().addShutdownHook(stop);
                restart = agent.run();
                if (restart) {
                    Runtime.getRuntime().removeShutdownHook(stop);
                }
            }
        } catch (BindException taken) {
            LOG.error("QONNECT_PROBE_ADDRESS cannot be opened: {}", taken.getMessage());
            System.exit(2);
        } catch (IOException unreadable) {
            LOG.error("QONNECT_KUBECONFIG cannot be used: {}", unreadable.getMessage());
            System.exit(2);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
