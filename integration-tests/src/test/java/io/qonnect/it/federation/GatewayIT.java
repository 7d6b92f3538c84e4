package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.EventReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drives the federation through two replicas of the gateway. */
@OnFleet
@Tag("slow")
class GatewayIT {
    private static final String TOKEN = UUID.randomUUID().toString();
    private static final String PATH = "/applications/by-api/by-api";

    private final Fleet fleet = Fleet.shared();

    @TempDir
    Path folder;

    @Test
    void publishesChangesRollsBackAndDeletes() throws Exception {
        try (FleetGateway first = FleetGateway.withToken(folder, TOKEN);
                FleetGateway second = FleetGateway.withToken(folder, TOKEN)) {
            ApiClient one = first.api().bearer(TOKEN);
            ApiClient other = second.api().bearer(TOKEN);

            try (EventReader stream = other.stream()) {
                one.send("POST", "/applications", app("fog-energy").json()).is(202);
                await().until(() ->
                        stream.next("change").path("applications").toString().contains("by-api"));
            }
            fleet.awaitPlaced("by-api", Map.of("web", "fog-energy"));
            long generation =
                    awaitServing(other, "fog-energy").at("/status/generation").asLong();

            ApiClient[] replicas = {one, other};
            List<CompletableFuture<ApiClient.Reply>> rivals = IntStream.range(0, 2)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> replicas[i]
                                    .with("If-Match", "\"" + generation + "\"")
                                    .send(
                                            "PUT",
                                            PATH,
                                            app("fog-cost").image("rival-" + i).json()),
                            task -> new Thread(task).start()))
                    .toList();
            rivals.forEach(CompletableFuture::join);
            JsonNode moved = awaitServing(one, "fog-cost");
            assertThat(rivals.stream()
                            .map(CompletableFuture::join)
                            .filter(reply -> reply.json().has("generation")))
                    .hasSizeLessThan(2);
            assertThat(moved.at("/timeline/0/stays").findValuesAsText("cluster"))
                    .containsExactly("fog-energy", "fog-cost");
            assertThat(one.get(PATH + "/versions").items("author"))
                    .hasSize(2)
                    .containsOnly(one.get("/session").json().path("user").asText());

            assertThat(one.send("POST", PATH + "/rollback?dryRun=true", "{}")
                            .json()
                            .at("/places/0/then")
                            .asText())
                    .isEqualTo("fog-energy");
            one.send("POST", PATH + "/rollback", "{}").is(202);
            fleet.awaitPlaced("by-api", Map.of("web", "fog-energy"));

            other.send("DELETE", PATH, "").is(202);
            await().atMost(Fleet.PATIENCE).until(() -> one.get(PATH).status() == 404);
        }
    }

    private static App app(String cluster) {
        return App.named("by-api").component("web", "fog").on(cluster);
    }

    private static JsonNode awaitServing(ApiClient api, String cluster) {
        return await().atMost(Fleet.PATIENCE)
                .until(
                        () -> api.get(PATH).json(),
                        detail -> detail.at("/status/state").asText().equals("Serving")
                                && detail.at("/status/clusters/web").asText().equals(cluster));
    }
}
