package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.gateway.fixture.Neighbourhood;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests that the status of a resource, which everybody in its namespace reads, shows nothing of another namespace. */
class NeighbourStatusTest {
    private static final String MENTION = """
   {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "urls"}, "data": {"url": "http://cache.next-door"}}""";
    private static final String PODS = """
   {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"selector": {"matchLabels": {"app": "web"}},
    "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}""";

    private final InMemoryHub hub = new InMemoryHub();
    private final FederationView complete = new FederationView();

    @Test
    void aMentionOfANeighboursServiceChangesNothing() throws IOException {
        Neighbourhood records = new Neighbourhood(this::put, "system", 1, Instant.EPOCH);
        records.runNeighbour(Neighbourhood.NEAR, null);
        hub.apply("mention", MENTION, PODS);
        hub.pass(2);
        put(Topics.APPLICATIONS, "shop/mention", hub.wish("mention"));
        records.place(hub.wish("mention"), Neighbourhood.HOME);
        hub.pass(30);

        assertThat(AppStatus.of(complete, new AppKey("shop", "mention"))
                        .troubles()
                        .toString())
                .contains(Neighbourhood.TELLTALE);
        assertThat(hub.reason("mention")).isEqualTo("Serving");
        assertThat(hub.copy("mention").path("status").toString())
                .doesNotContain(Neighbourhood.TELLTALE, Neighbourhood.NEAR, "next-door");
    }

    private void put(String topic, String key, Object value) {
        complete.accept(TopicRecord.withoutHeaders(topic, 0, hub.put(topic, key, value), 0, key, Json.bytes(value)));
    }
}
