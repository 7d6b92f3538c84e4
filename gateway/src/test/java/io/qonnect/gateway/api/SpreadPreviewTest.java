package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.ShopFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Asks a gateway with 500 sites, in the middle of a roll-out, for explanations and previews. */
@Tag("slow")
class SpreadPreviewTest {
    private static final String SHOPS = "/applications/shops/shops";

    @AutoClose
    private static final RecordedGateway GATEWAY = ShopFleet.inWave();

    private final ApiClient api = GATEWAY.as("viewer");

    @Test
    void anExplanationDoesNotGrowWithTheSites() {
        JsonNode explanation = api.get(SHOPS + "/explanation").is(200).json();

        assertThat(explanation.findValuesAsText("sites")).containsExactly("499");
        assertThat(explanation.findValuesAsText("slot")).containsExactly("1", "2");
        assertThat(explanation.at("/components/0/now/0").asText()).startsWith("9 sites are offline: ");
        assertThat(explanation.toString()).hasSizeLessThan(20_000);
    }

    @Test
    void previewsCountSitesAndListSlots() throws IOException {
        JsonNode lost = api.send("POST", "/what-if", "{\"lost\": [\"aachen-1\", \"cloud-cost\"]}")
                .is(200)
                .json();
        assertThat(lost.at("/sites/0/sites/exceptions").findValuesAsText("kind"))
                .contains("Offline");

        JsonNode deletion =
                api.send("DELETE", SHOPS + "?dryRun=true", "").is(200).json().path("places");
        assertThat(deletion.findValuesAsText("now")).containsExactly("cloud-cost", "cloud-energy");
        assertThat(deletion.findValuesAsText("before")).containsExactly("499");

        String next =
                Files.readString(Path.of("../examples/shops/application.yaml")).replace("value: 10s", "value: 7s");
        JsonNode version = api.send("PUT", SHOPS + "?dryRun=true", next).is(200).json();
        assertThat(version.path("waves").findValuesAsText("component")).containsExactly("till");
    }

    @Test
    void eachNumberedSlotHasAPathAndSitesHaveNone() {
        String backend = SHOPS + "/components/backend/path";

        assertThat(api.get(backend + "?slot=2").is(200).json().path("legs").findValuesAsText("cluster"))
                .startsWith("cloud-energy");
        assertThat(api.get(backend).is(200).json().path("legs").findValuesAsText("cluster"))
                .startsWith("cloud-cost");
        api.get(backend + "?slot=3").is(422);
        JsonNode till = api.get(SHOPS + "/components/till/path").is(200).json();
        assertThat(till.path("legs")).isEmpty();
        assertThat(till.path("lines")).isEmpty();
        assertThat(api.get(SHOPS + "/components/till/ranking")
                        .is(200)
                        .json()
                        .path("sites")
                        .asInt())
                .isEqualTo(499);
    }
}
