package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class NamespaceCleanupTest {
    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final AgentLoop loop = AgentFixture.of(api, threads, new RecordedReports());

    @Test
    void respectsRetryAfter() throws Exception {
        loop.onListed();
        loop.onCommand(command(1, Command.Action.Run));
        api.blind(true);
        loop.onCommand(command(2, Command.Action.Stop));
        threads.pass(100);
        api.blind(false);
        api.refuse(new ApiFailure(429, "TooManyRequests", "please come again later", 7_000));

        threads.pass(500);
        assertThat(api.refused()).isEqualTo(1);
        threads.pass(6_400);
        assertThat(api.refused()).isEqualTo(1);

        api.refuse(null);
        threads.pass(600);
        assertThat(api.namespace("shared")).isEmpty();
    }

    private static Command command(long seq, Command.Action action) {
        ObjectNode config = Json.mapper().createObjectNode();
        config.put("apiVersion", "v1").put("kind", "ConfigMap");
        config.putObject("metadata").put("name", "web").put("namespace", "shared");
        boolean stops = action == Command.Action.Stop;
        List<JsonNode> objects = stops ? List.of() : List.of(config);
        return Command.builder(ComponentKey.parse("shared/shop/web"), new Stamp(7, seq), 1, action)
                .replicas(1)
                .objects(objects)
                .permanent(stops)
                .build();
    }
}
