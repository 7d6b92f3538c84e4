package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ServerLocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the resident memory of agents with 100 applications, and the time that each needs for 100 commands while the others are paused.
 * {@code -Dqonnect.agents} names the folders of the agents, such as the {@code /opt/qonnect} of two images.
 */
@NeedsTools
@Tag("slow")
class AgentMemoryIT {
    private static final int APPLICATIONS = 100;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void carriesAHundredApplications(@TempDir Path folder) throws IOException {
        List<String> homes = List.of(
                System.getProperty("qonnect.agents", Distribution.find().home().toString())
                        .split(",", -1));
        try (ShopFederation shops =
                new ShopFederation(folder, ShopFederation.names(homes.size()), ServerLocation.LOOPBACK)) {
            List<ChildProcess> agents = shops.sites.stream()
                    .map(site -> {
                        Map<String, String> settings = new TreeMap<>(shops.agentSettings(site, "1s"));
                        settings.put("QONNECT_METRICS_ADDRESS", "127.0.0.1:" + PortAllocator.free());
                        return shops.start(
                                site, List.of(homes.get(shops.sites.indexOf(site)) + "/bin/qonnect-agent"), settings);
                    })
                    .toList();
            shops.awaitReady();
            publish(shops, 0);
            agents.forEach(agent -> awaitPods(shops, agent, 0));
            for (int version = 1; version <= Integer.getInteger("qonnect.bursts", 4); version++) {
                agents.forEach(ChildProcess::pause);
                publish(shops, version);
                for (int turn = 0; turn < agents.size(); turn++) {
                    burst(shops, agents.get((turn + version) % agents.size()), version);
                }
            }
            agents.forEach(ChildProcess::resume);
            Awaitility.await()
                    .during(Duration.ofSeconds(90))
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> agents.stream().allMatch(ChildProcess::alive));
            for (ChildProcess agent : agents) {
                System.out.println("[sites] " + agent.name() + " "
                        + Files.readAllLines(Path.of("/proc/" + agent.pid() + "/status")).stream()
                                .filter(line -> line.matches("(VmRSS|VmHWM|RssAnon|RssFile).*"))
                                .map(line -> line.replaceAll("\\s+", " "))
                                .toList());
            }
        }
    }

    private static void publish(ShopFederation shops, int version) {
        try (RecordSender sender = new RecordSender(shops.broker.access())) {
            for (int i = 0; i < APPLICATIONS; i++) {
                Operator.publish(sender, "a" + i + "/a" + i, ShopFederation.till("a" + i, version));
            }
        }
        Set<String> commanded = new HashSet<>();
        try (TopicFollower commands = new TopicFollower(
                shops.broker.access(), topic -> Topics.clusterOfCommands(topic).isPresent(), record -> {
                    if (record.value() != null
                            && new String(record.value(), StandardCharsets.UTF_8).contains("till:" + version)) {
                        commanded.add(record.topic() + record.key());
                    }
                })) {
            Operator.eventually(() -> {
                commands.readToEnd();
                assertThat(commanded).hasSize(APPLICATIONS * shops.sites.size());
            });
        }
    }

    private static void burst(ShopFederation shops, ChildProcess agent, int version) {
        Duration cpu = cpuTime(agent);
        long start = System.nanoTime();
        agent.resume();
        awaitPods(shops, agent, version);
        agent.pause();
        System.out.printf(
                "[sites] %s: burst of %d ms, with %d ms of CPU time%n",
                agent.name(),
                (System.nanoTime() - start) / 1_000_000,
                cpuTime(agent).minus(cpu).toMillis());
    }

    private static Duration cpuTime(ChildProcess agent) {
        return ProcessHandle.of(agent.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    private static void awaitPods(ShopFederation shops, ChildProcess agent, int version) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(shops.pods(List.of(agent.name()), null, "/spec/containers/0/image"))
                        .hasSize(APPLICATIONS)
                        .containsOnly("till:" + version));
    }
}
