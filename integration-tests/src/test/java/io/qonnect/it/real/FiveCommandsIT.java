package io.qonnect.it.real;

import static io.qonnect.it.real.BareClusters.FIRST;
import static io.qonnect.it.real.BareClusters.join;
import static io.qonnect.it.real.BareClusters.kubectl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/tasks/install.md on three empty clusters. */
@NeedsRealNodes
@Tag("slow")
class FiveCommandsIT {
    @TempDir
    Path folder;

    @Test
    void byNodePort() throws IOException {
        try (BareClusters site = new BareClusters(folder, "dublin", "london")) {
            runFiveCommands(site, " --node-port", "");
            String address = site.shell.run("qonnect context -o json | jq -j .bootstrapServers");
            Assertions.assertAll(
                    () -> assertConsoleOpens(site),
                    () -> assertPasswordsAreNeeded(site, address),
                    () -> assertRenewalMovesNothing(site),
                    () -> assertFailover(site),
                    () -> assertAgentsAreKeptApart(site, address));
        }
    }

    @Test
    void behindLoadBalancers() throws IOException {
        assumeThat(BareClusters.METALLB.resolve("controller"))
                .as("built by .ci/metallb")
                .isExecutable();
        try (BareClusters site = new BareClusters(folder, "dublin", "london")) {
            site.startLoadBalancers();
            runFiveCommands(site, "", " --expose load-balancer");
            Assertions.assertAll(() -> assertCallsCross(site), () -> assertFailover(site));
        }
    }

    /** Leaves the example in dublin, which is by far the cheapest. */
    private static void runFiveCommands(BareClusters site, String ofInstall, String ofAll) {
        long start = System.nanoTime();
        site.shell.run("qonnect scan");
        site.shell.run(site.install(FIRST) + ofInstall + ofAll + " --fact price='9 USD/h'");
        site.shell.run(join("dublin") + ofAll + " --fact price='0.01 USD/h'");
        assertThat(site.shell.run(join("london") + ofAll + " 2>&1"))
                .contains("london is Ready", "set cluster london price/m5.xlarge=", "max-cpu=");
        site.shell.run("qonnect publish -f $EXAMPLES/hello.yaml --wait");
        site.awaitHello("dublin");
        UserShell.print("Five commands took "
                + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
        site.shell.run("uptime\nqonnect set cluster london price/m5.xlarge='1 USD/h'\n" + kubectl(FIRST) + "get pods");
    }

    private static void assertConsoleOpens(BareClusters site) throws IOException, InterruptedException {
        Process console = site.shell
                .with("BROWSER", "true")
                .prepare("exec qonnect console")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            URI link = URI.create(console.inputReader(StandardCharsets.UTF_8).readLine());
            assertThat(site.shell
                            .with("QONNECT_GATEWAY", "http://" + link.getAuthority())
                            .with("QONNECT_TOKEN", link.getFragment().substring("token=".length()))
                            .run("qonnect get apps"))
                    .contains("hello");
        } finally {
            console.destroy();
            console.waitFor();
        }
    }

    private static void assertPasswordsAreNeeded(BareClusters site, String address) throws IOException {
        Map<String, String> admin = site.kafkaSettings(FIRST, "admin");
        for (Map<String, String> change : List.of(
                Map.of("security.protocol", "SSL"),
                Map.of(
                        "sasl.jaas.config",
                        admin.getOrDefault("sasl.jaas.config", "").replaceFirst("password=\"", "password=\"x")))) {
            Map<String, String> settings = new HashMap<>(admin);
            settings.putAll(change);
            try (KafkaConsumer<byte[], byte[]> stranger = consumer(address, settings)) {
                assertThatThrownBy(stranger::listTopics).isInstanceOf(KafkaException.class);
            }
        }
        String inPod = kubectl(FIRST) + "exec deployment/qonnect-streams -- sh -c ";
        String broker = site.shell.run(kubectl(FIRST) + "get pod qonnect-kafka-0 -o jsonpath={.status.podIP}");
        assertThat(site.shell
                        .run(inPod + "'for port in 9092 9093 9094 9095 19096; do if nc -w 1 " + broker
                                + " $port </dev/null >/dev/null; then echo $port; fi; done'")
                        .lines())
                .containsExactly("9092", "9095");
        assertThat(site.shell.run(inPod + "'qonnect get apps'")).contains("hello");
        assertThat(
                        site.shell.run(
                                inPod
                                        + "'sed \"/^sasl/d; s/SASL_SSL/SSL/\" $QONNECT_KAFKA_CONFIG >/tmp/anonymous; ! qonnect get apps --kafka-config /tmp/anonymous'"))
                .isEmpty();
    }

    private static void assertRenewalMovesNothing(BareClusters site) {
        String certificate = kubectl(FIRST) + "exec qonnect-kafka-0 -- sha256sum /secrets/keystore.pem";
        String broker = kubectl(FIRST) + "get pod qonnect-kafka-0 -o jsonpath={.metadata.uid}";
        List<String> before = List.of(site.shell.run(certificate), site.shell.run(broker));
        List<String> pods = site.pods("hello");
        site.shell.run("qonnect install paris --kube-context paris --renew certificate");
        assertThat(before).doesNotContain(site.shell.run(certificate), site.shell.run(broker));
        Awaitility.await()
                .during(Duration.ofSeconds(30))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(site.pods("hello")).hasSize(1).isEqualTo(pods));
        site.shell.run("qonnect events --last 20\nqonnect describe cluster london\nqonnect doctor");
    }

    private static void assertFailover(BareClusters site) {
        UserShell.print("dublin is killed");
        site.cluster("dublin").kill();
        site.awaitHello("london", FIRST);
        UserShell.print("hello serves again");
    }

    private static void assertAgentsAreKeptApart(BareClusters site, String address) throws IOException {
        Map<String, String> settings = site.kafkaSettings("london", "agent");
        List<TopicPartition> own = List.of(new TopicPartition(Topics.commands("london"), 0));
        try (KafkaConsumer<byte[], byte[]> agent = consumer(address, settings)) {
            agent.assign(own);
            agent.seekToBeginning(own);
            assertThat(agent.poll(Duration.ofSeconds(20))).isNotEmpty();
            assertThatThrownBy(() -> agent.partitionsFor(Topics.commands("dublin")))
                    .isInstanceOf(TopicAuthorizationException.class);
            site.shell.run("qonnect revoke london");
            agent.seek(own.get(0), 0);
            assertThatThrownBy(() -> agent.poll(Duration.ofSeconds(20)))
                    .isInstanceOfAny(TopicAuthorizationException.class, AuthenticationException.class);
        }
        try (KafkaConsumer<byte[], byte[]> again = consumer(address, settings)) {
            assertThatThrownBy(again::listTopics).isInstanceOf(AuthenticationException.class);
        }
    }

    private static void assertCallsCross(BareClusters site) throws IOException {
        Files.writeString(site.shell.folder().resolve("application.yaml"), """
    apiVersion: qonnect.io/v1alpha1
    kind: Application
    metadata: {name: calls}
    spec:
      source: {manifests: objects.yaml, split: true}
      components:
      - {name: caller, placement: {clusterAffinity: {clusterNames: [paris]}}}
      - {name: server, placement: {clusterAffinity: {clusterNames: [london]}}}
    """);
        site.shell.run("""
    for object in 'deployment server --image nginx:1.29' 'service clusterip server --tcp 80' 'deployment caller --image busybox:1.37 -- sleep 9999'; do echo ---; kubectl --context paris create --dry-run=client -o yaml $object; done >objects.yaml
    qonnect publish -f application.yaml --wait
    """);
        Awaitility.await()
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(
                        () -> site.shell.run(
                                "kubectl --context paris -n calls exec deployment/caller -- timeout 5 wget -qO /dev/null http://server"));
        String balancer =
                site.shell.run("kubectl --context london -n calls get services -o jsonpath={..ingress[0].ip}");
        assertThat(site.shell.run("kubectl --context paris -n calls get endpointslices -o jsonpath={..addresses[0]}"))
                .isEqualTo(balancer);
    }

    private static KafkaConsumer<byte[], byte[]> consumer(String address, Map<String, String> settings) {
        return new KafkaConsumer<>(
                new KafkaConnectionSettings(address, settings).client(Map.of("default.api.timeout.ms", 8000)),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }
}
