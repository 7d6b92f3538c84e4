package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.status.AppStatus;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.ShopFleet;
import io.qonnect.gateway.hub.ResourceHealth;
import org.junit.jupiter.api.Test;

/** Reads an application with 500 sites through the API. */
class SitesTest {
    private static final String SHOPS = "/applications/shops/shops";

    @Test
    void listsStaySmallAndOnlyTheApplicationHasAllSites() {
        try (RecordedGateway gateway = ShopFleet.inWave()) {
            ApiClient viewer = gateway.as("viewer");

            assertThat(viewer.get("/applications?namespace=shops").is(200).text())
                    .hasSizeLessThan(2_000)
                    .contains("490 of 500, 9 offline, 1 pending");
            assertThat(viewer.get("/components?namespace=shops").is(200).text()).hasSizeLessThan(10_000);
            JsonNode shops = viewer.get(SHOPS).is(200).json();
            assertThat(shops.at("/components/0/slots")).hasSize(ShopFleet.SITES);
            assertThat(shops.at("/status/rollout/copiesAfter").toString()).isEqualTo("[1,25,125,499]");
            assertThat(shops.path("timeline").findValuesAsText("slot")).containsExactly("1", "2");
            assertThat(shops.path("calls").findValuesAsText("toCluster"))
                    .as("one row for each copy of the backend")
                    .hasSize(2)
                    .doesNotHaveDuplicates();
            assertThat(viewer.get(SHOPS + "/components/till").is(200).json().path("copies"))
                    .hasSizeLessThanOrEqualTo(10);
            assertThat(viewer.get(SHOPS + "/components/till?cluster=ulm-9")
                            .is(200)
                            .json()
                            .path("copies"))
                    .extracting(copy -> copy.path("cluster").asText())
                    .containsExactly("ulm-9");
            assertThat(hubHealth(gateway).kind()).isEqualTo(ResourceHealth.Kind.Reconciling);
        }
    }

    @Test
    void offlineSitesAreOneFindingAndTheResourceIsReady() {
        try (RecordedGateway gateway = ShopFleet.atRest()) {
            JsonNode overview = gateway.as("admin").get("/overview").is(200).json();

            assertThat(overview.path("findings").findValuesAsText("found"))
                    .filteredOn(
                            found -> found.contains("offline") || found.contains("lost") || found.contains("not ready"))
                    .singleElement()
                    .asString()
                    .startsWith("9 sites are offline");
            assertThat(overview.path("incidents")).isEmpty();
            assertThat(hubHealth(gateway).kind()).isEqualTo(ResourceHealth.Kind.Ready);
        }
    }

    @Test
    void aRollbackStallsTheResourceAndCanBeResumed() {
        try (RecordedGateway gateway = ShopFleet.rolledBack()) {
            assertThat(hubHealth(gateway)).satisfies(health -> {
                assertThat(health.kind()).isEqualTo(ResourceHealth.Kind.Stalled);
                assertThat(health.reason()).isEqualTo("Stalled");
                assertThat(health.message()).contains("was rolled back", ShopFleet.FIRST, "2 of 3 clusters");
            });
            gateway.as("admin").send("POST", SHOPS + "/resume", "").is(202);
        }
    }

    private static ResourceHealth hubHealth(RecordedGateway gateway) {
        return ResourceHealth.of(gateway.read(state -> AppStatus.of(state.view(), ShopFleet.SHOPS)), false);
    }
}
