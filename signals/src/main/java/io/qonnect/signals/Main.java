package io.qonnect.signals;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.signals.camel.MetricSourceRunner;
import io.qonnect.signals.config.MetricSource;
import io.qonnect.signals.config.MetricSourceFileReader;
import io.qonnect.signals.kafka.KafkaReadingPublisher;
import io.qonnect.telemetry.Health;
import io.qonnect.telemetry.ReadyFile;
import io.qonnect.telemetry.Telemetry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the metric sources listed in a file, such as price feeds, and publishes their values until SIGTERM. Exit code
 * 1: the process failed; 2: its settings are invalid.
 */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);
    private static final int USAGE = 2;

    private Main() {}

    public static void main(String[] args) throws Exception {
        Map<String, String> environment = System.getenv();
        List<String> problems = new ArrayList<>();
        if (args.length > 0) {
            problems.add("qonnect-signals takes no arguments; name the file of sources in "
                    + MetricSourceFileReader.VARIABLE + ".");
        }
        List<MetricSource> sources = sources(environment, problems);
        KafkaConnectionSettings kafka = KafkaConnectionSettings.of(environment, problems);
        Health health = new Health();
        problems.addAll(Telemetry.start(environment, "signals", ProductVersion.CURRENT, health));
        if (!problems.isEmpty()) {
            problems.forEach(problem -> LOG.error("Invalid setting problem={}", problem));
            System.exit(USAGE);
        }

        LOG.info(
                "Starting signals sources={} brokers={}",
                sources.stream().map(MetricSource::name).toList(),
                kafka);
        KafkaReadingPublisher writer = new KafkaReadingPublisher(kafka);
        MetricSourceRunner routes = MetricSourceRunner.start(sources, writer::write);
        health.setChecks(() -> true, () -> !writer.isFailing());
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            routes.close();
                            writer.close();
                            stopped.countDown();
                        },
                        "stop"));
        ReadyFile.of(environment).create();
        stopped.await();
    }

    private static List<MetricSource> sources(Map<String, String> environment, List<String> problems) {
        String file =
                environment.getOrDefault(MetricSourceFileReader.VARIABLE, "").strip();
        if (file.isEmpty()) {
            problems.add(MetricSourceFileReader.VARIABLE
                    + " is not set; it must be the path of a YAML file that lists sources.");
            return List.of();
        }
        ReadResult<List<MetricSource>> sources = MetricSourceFileReader.read(Path.of(file));
        problems.addAll(sources.sentences());
        return sources.value().orElse(List.of());
    }
}
