package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ServerLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rolls versions out to four sites, of which three are quiet, with the commands of an operator. */
@NeedsTools
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SiteRolloutIT {
    @TempDir
    Path folder;

    @Test
    void finishesAroundTroubleAndObeysTheOperator() throws IOException {
        try (ShopFederation shops = new ShopFederation(folder, ShopFederation.names(4), ServerLocation.LOOPBACK)) {
            List<ChildProcess> agents = shops.sites.stream()
                    .map(site -> shops.start(
                            site,
                            Distribution.find().agent(),
                            shops.agentSettings(site, site.equals("s4") ? "1s" : "60s")))
                    .toList();
            shops.awaitReady();
            changeConfiguration(shops);
            steer(shops);
            removeAndJoinAgain(shops, agents.get(3));
        }
    }

    private static void changeConfiguration(ShopFederation shops) throws IOException {
        shops.serve(ShopFederation.till("shop", 1).replace("first-file", "earliest"));
        List<String> first = shops.uids("shop");
        shops.serve(ShopFederation.till("shop", 1));
        String document = ShopFederation.till("shop", 1) + "  rollout: {waves: [1], soak: 1s}\n";
        shops.serve(document);
        assertThat(shops.uids("shop"))
                .as("without waves, and when they are added")
                .isEqualTo(first);

        document = document.replace("first-file", "second");
        assertThat(shops.serve(document)).doesNotContain("Secrets");
        assertThat(shops.uids("shop")).hasSize(4).doesNotContainAnyElementsOf(first);

        List<String> second = shops.uids("shop");
        Shell.run(shops.member("s4").kubeconfig(), "kubectl cordon worker");
        String output = shops.serve(document.replace("first-key", "second"));
        System.out.println(output);
        assertThat(output)
                .contains("their earlier values: key", "is rolled out; it does not run in s4 (Unschedulable)");
        assertThat(shops.uids("shop")).filteredOn(second::contains).containsExactly(second.get(3));
        Shell.run(shops.member("s4").kubeconfig(), "kubectl uncordon worker");
        Operator.eventually(() -> assertThat(shops.uids("shop")).hasSize(4).doesNotContainAnyElementsOf(second));
    }

    private static void steer(ShopFederation shops) throws IOException {
        String waves = "  rollout: {waves: [{matchLabels: {ring: lab}}], soak: 1h}\n";
        shops.run("set cluster s3 label.ring=lab");
        shops.serve(ShopFederation.till("rings", 1) + waves);
        assertThat(shops.attempt("rollout promote rings").err()).contains("no roll-out under way");
        shops.run(shops.publishing(ShopFederation.till("rings", 2) + waves));
        Operator.eventually(
                () -> assertThat(shops.images("rings")).containsExactly("till:1", "till:1", "till:2", "till:1"));
        assertThat(shops.attempt("rollout skip rings s9").err()).contains("has no copy");
        shops.run("rollout skip rings s1");
        shops.run("rollout promote rings");
        Operator.eventually(
                () -> assertThat(shops.images("rings")).containsExactly("till:1", "till:2", "till:2", "till:2"));
        shops.run("rollout promote rings --full");
        Operator.eventually(() -> assertThat(shops.images("rings")).containsOnly("till:2"));
        shops.run("rollback rings --now --wait");
        Operator.eventually(() -> assertThat(shops.images("rings")).containsOnly("till:1"));
    }

    private static void removeAndJoinAgain(ShopFederation shops, ChildProcess agent) throws IOException {
        assertThat(shops.attempt("remove s4 --delete-topics").err()).contains("copies are there");
        shops.run("drain s4 --wait");
        assertThat(shops.run("remove s4 --delete-topics"))
                .contains(Topics.commands("s4"), Topics.deadLetters(Topics.reports("s4")));
        agent.kill();
        // Streams meets the deletion at its next commit
        Awaitility.await()
                .during(Duration.ofSeconds(20))
                .atMost(Duration.ofSeconds(45))
                .until(shops.streams::alive);
        shops.serve(ShopFederation.till("rings", 3));
        assertThat(shops.run("remove s4 --delete-topics")).contains("has no topics");

        shops.run("join s4 --tier edge");
        agent.restart();
        shops.awaitReady();
        Operator.eventually(() -> assertThat(shops.images("rings")).hasSize(4).containsOnly("till:3"));
        shops.serve(ShopFederation.till("rings", 4));
    }
}
