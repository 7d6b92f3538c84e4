package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.EmbeddedAgent;
import io.qonnect.it.real.NeedsRealNodes;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ParallelTaskRunner;
import io.qonnect.testbed.process.ServerLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The faults that a fleet meets. In each, one application stays as it is, one changes and one is deleted. */
@NeedsRealNodes
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class FleetFaultsIT {
    @TempDir
    Path folder;

    private List<String> steadyPods = List.of();

    @Test
    void agentsReturnToCompactedCommands() throws Exception {
        try (ShopFederation shops = new ShopFederation(folder, ShopFederation.names(3), ServerLocation.LOOPBACK)) {
            List<ChildProcess> agents = startAgents(shops);
            serve(shops);
            agents.get(0).kill();
            agents.get(1).pause();
            Operator.eventually(() -> assertThat(shops.run("events"))
                    .containsPattern("s1 has sent no heartbeats.*lost")
                    .containsPattern("s2 has sent no heartbeats.*lost"));
            shops.serve(ShopFederation.till("changed", 2));
            change(shops, 3);
            Operator.eventually(() -> assertThat(shops.images("deleted")).hasSize(2));
            TopicCompactor.compactCommands(
                    shops.broker,
                    "deleted/deleted/till",
                    shops.sites.stream().map(Topics::commands).toList());

            agents.get(0).restart();
            agents.get(1).resume();
            agents.get(2).kill();
            agents.get(2).restart();

            assertCaughtUp(shops, 3);
        }
    }

    @Test
    void manyAgentsReturnAtOnce() throws IOException {
        List<EmbeddedAgent> agents = new ArrayList<>();
        try (ShopFederation shops = new ShopFederation(
                folder, ShopFederation.names(Integer.getInteger("qonnect.sites", 100)), ServerLocation.LOOPBACK)) {
            try {
                startEmbedded(shops, agents);
                serve(shops);
                stop(agents);
                change(shops, 2);
                long start = System.nanoTime();
                startEmbedded(shops, agents);
                assertCaughtUp(shops, 2);
                System.out.printf(
                        "[sites] %d agents have caught up after %d s%n",
                        agents.size(),
                        Duration.ofNanos(System.nanoTime() - start).toSeconds());
            } finally {
                stop(agents);
            }
        }
    }

    @Test
    void theBrokersDiskFillsUp() throws IOException {
        Path disk = Files.createDirectories(folder.resolve("broker/data"));
        Shell.run(folder, "mount -t tmpfs -o size=128m tmpfs " + disk);
        try (ShopFederation shops = new ShopFederation(folder, ShopFederation.names(2), ServerLocation.LOOPBACK)) {
            startAgents(shops);
            serve(shops);
            change(shops, 2);
            Shell.run(folder, "! cat /dev/zero >" + disk.resolve("filler"));
            List<String> accepted = new ArrayList<>();
            while (shops.attempt(shops.publishing(ShopFederation.till("late" + accepted.size(), 1)))
                            .code()
                    == 0) {
                accepted.add("late" + accepted.size());
            }
            assertThat(shops.broker.log()).content().contains("No space left on device");
            Awaitility.await()
                    .during(Duration.ofMinutes(1))
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> shops.uids("steady").equals(steadyPods));

            Files.delete(disk.resolve("filler"));
            shops.broker.kill();
            shops.broker.restart();

            assertCaughtUp(shops, 2);
            for (String name : accepted) {
                Operator.eventually(() -> assertThat(shops.images(name)).hasSize(2));
            }
            shops.serve(ShopFederation.till("changed", 3));
        } finally {
            Shell.run(folder, "umount --lazy " + disk);
        }
    }

    private static List<ChildProcess> startAgents(ShopFederation shops) {
        return shops.sites.stream()
                .map(site -> shops.start(
                        site, Distribution.find().agent(), shops.agentSettings(site, site.equals("s2") ? "2s" : "1s")))
                .toList();
    }

    private static void startEmbedded(ShopFederation shops, List<EmbeddedAgent> agents) throws IOException {
        for (String site : shops.sites) {
            agents.add(new EmbeddedAgent(shops.agentSettings(site, "60s")));
        }
    }

    private static void stop(List<EmbeddedAgent> agents) {
        ParallelTaskRunner.run(
                agents.stream().<Runnable>map(agent -> agent::close).toList());
        agents.clear();
    }

    private void serve(ShopFederation shops) throws IOException {
        shops.awaitReady();
        for (String name : List.of("steady", "changed", "deleted")) {
            shops.serve(ShopFederation.till(name, 1));
        }
        Operator.eventually(() -> assertThat(List.of("steady", "changed", "deleted"))
                .allSatisfy(name -> assertThat(shops.uids(name)).hasSameSizeAs(shops.sites)));
        steadyPods = shops.uids("steady");
    }

    private static void change(ShopFederation shops, int version) throws IOException {
        shops.run("delete app deleted");
        shops.run(shops.publishing(ShopFederation.till("changed", version)));
    }

    private void assertCaughtUp(ShopFederation shops, int version) {
        Operator.eventually(() ->
                assertThat(shops.images("changed")).hasSameSizeAs(shops.sites).containsOnly("till:" + version));
        shops.awaitReady();
        Operator.eventually(() -> assertThat(shops.run("get components")).doesNotContain("deleted"));
        assertThat(shops.images("deleted")).isEmpty();
        assertThat(shops.uids("steady")).isEqualTo(steadyPods);
    }
}
