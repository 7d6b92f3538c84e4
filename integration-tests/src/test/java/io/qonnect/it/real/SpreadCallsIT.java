package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.operations.Operator;
import io.qonnect.testbed.federation.QonnectPodProcess;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Calls a spread provider on real nodes while it grows, moves and shrinks, and while one of its clusters is killed. Each test
 * publishes what it needs. The tests that kill a cluster come last, since the last one leaves Kafka stopped.
 */
@NeedsRealNodes
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SpreadCallsIT {
    private RealFederation real;
    private SpreadShop shop;
    private List<String> clusters;

    @BeforeAll
    void start() throws IOException {
        real = RealFederation.start(1);
        real.awaitClusters();
        shop = new SpreadShop(real);
        clusters = real.federation().clusterNames();
    }

    @AfterEach
    void stopUsers() {
        shop.close();
    }

    @AfterAll
    void stop() {
        if (real != null) {
            real.close();
        }
    }

    @Test
    @Order(1)
    void growsMovesAndShrinksWithoutARestartOrAFailedCall() throws IOException {
        shop.publish(1, clusters);
        String first = shop.providers().get(0);
        List<String> pods = shop.providerPods(first);
        shop.startUsers(clusters);

        shop.publish(2, clusters);
        assertThat(shop.takeFailures("1 to 2")).isEmpty();
        assertThat(shop.providerPods(first)).isEqualTo(pods);

        // a drain also ends the caller of its cluster
        String drained = except(shop.providers(), first).get(0);
        List<String> others = except(clusters, drained);
        shop.startUsers(others);
        try {
            real.run("drain", drained, "--wait", "--timeout", RealFederation.PATIENCE.toSeconds() + "s");
            shop.awaitSettled(2, others, others);
        } finally {
            real.run("uncordon", drained);
        }
        assertThat(shop.takeFailures("one slot moves")).isEmpty();
        assertThat(shop.providerPods(first)).isEqualTo(pods);

        List<String> podsOfBoth = others.stream()
                .flatMap(cluster -> shop.providerPods(cluster).stream())
                .toList();
        shop.publish(1, clusters);
        assertThat(shop.takeFailures("2 to 1")).isEmpty();
        assertThat(shop.providerPods(shop.providers().get(0))).isNotEmpty().isSubsetOf(podsOfBoth);
    }

    @Test
    @Order(2)
    void restoreIntoAnEmptyKafkaRestartsNoPodAndFailsNoCall() throws IOException {
        shop.publish(2, clusters);
        List<String> providers = shop.providers();
        List<String> pods = Operator.pods(real.federation(), SpreadShop.KEY.namespace());
        shop.startUsers(clusters);
        Path backup = Files.writeString(real.folder().resolve("backup.jsonl"), real.run("backup"));

        real.federation().broker().kill();
        real.federation().real().pods().values().parallelStream().forEach(QonnectPodProcess::replace);
        real.federation().broker().replaceEmpty();
        assertThat(real.run("restore", "-f", backup.toString())).contains("1 of 1 application published");
        shop.awaitSettled(2, providers, clusters);

        assertThat(shop.takeFailures("restore")).isEmpty();
        assertThat(Operator.pods(real.federation(), SpreadShop.KEY.namespace())).isEqualTo(pods);
    }

    @Test
    @Order(10)
    void callersOutliveAProviderCluster() throws IOException {
        String victim = prepareLoss();

        real.federation().killCluster(victim);
        real.await("the lead has given the cluster up", () -> !shop.providers().contains(victim));

        assertCallsGoOn("a cluster is killed", victim);
        real.federation().restartCluster(victim);
        real.awaitClusters();
    }

    @Test
    @Order(11)
    void callersOutliveAProviderClusterWhileKafkaIsAway() throws IOException {
        String victim = prepareLoss();

        real.federation().broker().kill();
        real.federation().killCluster(victim);

        assertCallsGoOn("a cluster is killed without Kafka", victim);
    }

    /** Returns the cluster of the only lead, which has a caller and no provider when a cluster is killed. */
    private String remoteCaller() {
        return clusters.get(0);
    }

    /**
     * Runs two providers under traffic, and returns the cluster of the one that the remote caller uses. That route follows
     * measured times, which the machine's load changes, so the users start again if the route has changed meanwhile.
     */
    private String prepareLoss() throws IOException {
        shop.publish(2, except(clusters, remoteCaller()));
        for (int attempt = 0; attempt < 3; attempt++) {
            String victim = shop.calledFrom(remoteCaller());
            shop.startUsers(except(clusters, victim));
            if (shop.calledFrom(remoteCaller()).equals(victim)) {
                return victim;
            }
            System.out.println("[before the loss] the remote caller has left " + victim);
        }
        throw new AssertionError("The remote caller changed its provider three times, although both kept serving");
    }

    private void assertCallsGoOn(String phase, String victim) {
        TrafficGenerator remote = shop.users(remoteCaller());
        remote.awaitNoFailures(RealFederation.PATIENCE);
        TrafficSummary withoutCopy = remote.takeSummary();
        TrafficSummary withCopy = shop.users(
                        except(except(clusters, victim), remoteCaller()).get(0))
                .takeSummary();
        System.out.println("[" + phase + "] callers with a local copy: " + withCopy.text());
        System.out.println("[" + phase + "] other callers: " + withoutCopy.text());

        assertThat(withCopy.failed()).isEmpty();
        remote.awaitAnswer(RealFederation.PATIENCE);
    }

    private static List<String> except(List<String> clusters, String one) {
        return clusters.stream().filter(cluster -> !cluster.equals(one)).toList();
    }
}
