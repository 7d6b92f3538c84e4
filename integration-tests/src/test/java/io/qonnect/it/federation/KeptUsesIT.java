package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goes back to a version that its tenant does not allow, through Kafka, the command line, the API and a hub. */
@OnFleet
@Tag("slow")
class KeptUsesIT {
    private static final String NAMESPACE = "kept-uses";
    private static final String CLASS = "kept-high";
    private static final List<String> DOORS = List.of("kafka", "cli", "api", "hub");

    @Test
    void everyDoorGoesBackToAKeptVersionAndGetsNoMore(@TempDir Path folder) throws IOException, InterruptedException {
        String token = UUID.randomUUID().toString();
        Path tokenFile = Files.writeString(folder.resolve("token"), token);
        try (TestHub hub = new TestHub(folder);
                RecordSender sender = new RecordSender(hub.kafka)) {
            ApiClient api = hub.startGateway(Map.of(
                            "QONNECT_GATEWAY_LOGIN", "token", "QONNECT_GATEWAY_TOKEN_FILE", tokenFile.toString()))
                    .api()
                    .bearer(token);
            hub.createNamespace(NAMESPACE);
            try {
                for (String door : List.of("kafka", "cli", "api")) {
                    send(sender, resource(door, "1", CLASS));
                    send(sender, resource(door, "2", ""));
                }
                hub.create(resource("hub", "1", CLASS));
                await().atMost(Fleet.PATIENCE)
                        .until(() -> hub.applications(NAMESPACE).containsKey("hub"));
                hub.patch(NAMESPACE, "hub", resource("hub", "2", ""));
                await().atMost(Fleet.PATIENCE).until(() -> !hasClass(hub, "hub"));
                // Intake holds the versions that it has replaced last in memory, and is to read these from the topic
                for (int image = 0; image < 70; image++) {
                    send(sender, resource("busy", String.valueOf(image), ""));
                }
                hub.operator.run("set", "tenant", NAMESPACE, "--components", "9");
                assertThat(hub.operator.attempt("doctor").out()).contains("For a rollback", "priorityClasses=" + CLASS);

                send(sender, resource("kafka", "1", CLASS));
                hub.operator.run("rollback", NAMESPACE + "/cli");
                await().atMost(Fleet.PATIENCE)
                        .until(() -> api.get("/tenants?namespace=" + NAMESPACE)
                                        .json()
                                        .path("total")
                                        .asInt()
                                == 1);
                api.send(
                        "PUT",
                        "/applications/" + NAMESPACE + "/api",
                        resource("api", "3", CLASS).toString());
                hub.patch(NAMESPACE, "hub", resource("hub", "1", CLASS));
                await().atMost(Fleet.PATIENCE)
                        .untilAsserted(() -> assertThat(DOORS).allMatch(door -> hasClass(hub, door)));

                hub.operator.run("set", "qos", NAMESPACE + "/cli", "cost=1");
                send(sender, resource("busy", "1", CLASS));
                send(sender, resource("kafka", "4", "another"));
                assertThat(hasClass(hub, "busy")).isFalse();
                assertThat(hasClass(hub, "kafka")).isTrue();
            } finally {
                hub.delete(NAMESPACE, "hub");
                hub.awaitGone(NAMESPACE, "hub");
                hub.end(NAMESPACE);
                hub.operator.attempt("delete", "tenant", NAMESPACE);
            }
        }
    }

    private static boolean hasClass(TestHub hub, String name) {
        Wish wish = hub.applications(NAMESPACE).get(name);
        return String.valueOf(wish).contains(CLASS);
    }

    /** Returns an application without pods, since no cluster has its priority class. */
    private static ObjectNode resource(String name, String image, String priorityClass) {
        ObjectNode resource = TestHub.resource(NAMESPACE, name, image);
        ObjectNode spec =
                resource.withObject("/spec/components/0/manifests/0/spec").put("replicas", 0);
        if (!priorityClass.isEmpty()) {
            spec.withObject("/template/spec").put("priorityClassName", priorityClass);
        }
        return resource;
    }

    private static void send(RecordSender sender, ObjectNode document) {
        String key = NAMESPACE + "/" + document.at("/metadata/name").asText();
        sender.send(Topics.SPECS, RecordSender.SPEC, key, Json.bytes(document), ChangeHeaders.NONE);
    }
}
