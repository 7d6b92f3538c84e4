package io.qonnect.it.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.sim.SimClusterProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests a running agent whose API server loses its data, as after a restore from an old backup. */
@Tag("slow")
class SetBackIT {
    private static final String CLUSTER = "edge-7";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ComponentKey OLD = ComponentKey.parse("shop/shop/old");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void agentRestoresCommandedState() throws Exception {
        try (Broker broker = Broker.start("broker", folder.resolve("broker"), false);
                SimClusterProcess members = SimClusterProcess.start(
                        List.of(CLUSTER), folder.resolve("members"), PodBehaviour.DEFAULT, false);
                KafkaProducer<String, byte[]> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", broker.bootstrapServers()),
                        new StringSerializer(),
                        new ByteArraySerializer())) {
            try (var admin = broker.admin()) {
                new TopicAdmin(admin, PATIENCE).ensure(Topics.ofCluster(CLUSTER));
            }
            ClusterApiClient view = members.cluster(CLUSTER).view();
            ChildProcess agent = agent(broker, members);
            send(producer, command(OLD, 1, Command.Action.Run));
            send(producer, command(WEB, 2, Command.Action.Run));
            awaitThere(view, "web", "old");
            send(producer, command(OLD, 3, Command.Action.Stop));
            awaitThere(view, "web");

            members.kill();
            members.restart();

            awaitThere(view, "web");
            assertThat(Files.readString(agent.log()))
                    .contains("the agent starts again")
                    .doesNotContain("SupersededAgent");
            send(producer, command(OLD, 4, Command.Action.Run));
            awaitThere(view, "web", "old");
            agent.close();
        }
    }

    private ChildProcess agent(Broker broker, SimClusterProcess members) {
        Map<String, String> environment = Map.of(
                "QONNECT_BOOTSTRAP_SERVERS",
                broker.bootstrapServers(),
                "QONNECT_CLUSTER",
                CLUSTER,
                "QONNECT_KUBECONFIG",
                members.cluster(CLUSTER).agentKubeconfig().toString(),
                "QONNECT_PROFILE",
                "fast");
        return ChildProcess.start(new ChildProcessSpec(
                "agent", Distribution.find().agent(), environment, folder.resolve("agent.log"), false));
    }

    private static void awaitThere(ClusterApiClient view, String... names) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(view.list(ApiResource.CONFIG_MAPS, "shop", "qonnect.io/system"))
                        .extracting(config -> config.at("/metadata/name").asText())
                        .containsExactlyInAnyOrder(names));
    }

    private static void send(KafkaProducer<String, byte[]> producer, Command command) throws Exception {
        producer.send(new ProducerRecord<>(
                        Topics.commands(CLUSTER), command.component().toString(), Json.bytes(command)))
                .get();
    }

    private static Command command(ComponentKey component, long seq, Command.Action action) {
        ObjectNode config = Json.mapper().createObjectNode();
        config.put("apiVersion", "v1").put("kind", "ConfigMap");
        config.putObject("metadata").put("name", component.component()).put("namespace", "shop");
        return Command.builder(component, new Stamp(7, seq), 1, action)
                .replicas(1)
                .objects(action == Command.Action.Run ? List.of(config) : List.of())
                .build();
    }
}
