package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.ClusterLosses;
import io.qonnect.gateway.fixture.Outages;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.Scene;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what the first page says in outages of several kinds, and to whom. */
class FindingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOST         | bookinfo and paper-bookinfo are down | The cluster fog-energy is lost | 180 | uncordon
            LOST_TIER    | bookinfo, connected, paper-bookinfo and tie are down | All edge clusters are lost | 720 | inspect
            MASS_FAILURE | bookinfo, connected, paper-bookinfo and tie may be down | 4 clusters are not responding | 120 | inspect
            CRASHING     | hello is down | The new version of hello does not work | 240 | rollBack
            NO_FIT       | till is down | till cannot start | 420 | uncordon
            KAFKA_AWAY   | Nothing can move or fail over | QONNECT cannot reach Kafka | 300 |
            LEAD_AWAY    | Nothing can move or fail over | QONNECT makes no decisions | 360 |
            """)
    void anOutageIsTheOnlyProblemAndComesFirst(
            Scene scene, String headline, String title, long seconds, @Nullable String remedy) {
        try (RecordedGateway gateway = scene.start()) {
            JsonNode overview = gateway.as("admin").get("/overview").json();
            JsonNode first = overview.at("/findings/0/findings/0");

            assertThat(overview.at("/headline/text").asText()).isEqualTo(headline);
            assertThat(first.at("/impact/title").asText()).isEqualTo(title);
            assertThat(Instant.parse(first.path("since").asText()))
                    .isEqualTo(gateway.now().minusSeconds(seconds));
            assertThat(overview.path("findings"))
                    .filteredOn(group -> group.path("level").asText().equals("problem"))
                    .containsExactly(overview.at("/findings/0"));
            assertThat(first.path("found").asText() + first.path("action").asText())
                    .doesNotContainPattern("(?i)\\b(term|epoch|offset|record|topic|specs|stranded|copy|copies)\\b");
            if (remedy != null) {
                assertThat(first.at("/remedies/0/kind").asText()).isEqualTo(remedy);
            }
        }
    }

    @Test
    void theStepThatHelpsMostComesFirstAndARiskyOneLast() {
        try (RecordedGateway tier = Outages.lostTier();
                RecordedGateway many = ClusterLosses.massFailure()) {
            String first = "/items/0/findings/0";

            assertThat(tier.as("admin")
                            .get("/findings")
                            .json()
                            .at(first + "/impact/options/0")
                            .asText())
                    .startsWith("Bring edge-cost back");
            assertThat(many.as("admin")
                            .get("/findings")
                            .json()
                            .at(first + "/remedies/1/kind")
                            .asText())
                    .isEqualTo("resumeFailovers");
        }
    }

    @Test
    void theFirstPageHasEveryOutageAndThePageOfFindingsEverything() {
        try (RecordedGateway gateway = Outages.nowhereToFit()) {
            IntStream.range(0, 20).forEach(index -> {
                Outages.publishUnplaceable(gateway, "till-" + index);
                Outages.refuse(gateway, AppKey.parse("till-typo-" + index), "spec.x");
            });
            JsonNode overview = gateway.as("admin").get("/overview").json();
            JsonNode all = gateway.as("admin").get("/findings").json().path("items");

            assertThat(overview.at("/headline/text").asText()).isEqualTo("21 applications are down");
            assertThat(overview.path("findings").findValues("victims")).hasSize(21);
            assertThat(overview.path("findings"))
                    .anyMatch(group ->
                            group.path("count").asInt() > group.path("findings").size());
            assertThat(all)
                    .allMatch(group -> group.path("count").asInt()
                            == group.path("findings").size());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST", "LOST_TIER", "MASS_FAILURE", "NO_FIT"})
    void aTeamSeesNothingOfTheOutagesOfOthers(Scene scene) {
        try (RecordedGateway gateway = scene.start()) {
            JsonNode overview = gateway.as("team").get("/overview").json();

            assertThat(overview.path("findings")).isEmpty();
            assertThat(overview.at("/headline/text").asText()).isEqualTo("1 of 1 component is up");
        }
    }

    @Test
    void aTeamSeesItsRefusedChangeAtOnce() {
        try (RecordedGateway gateway = new RecordedGateway()) {
            Outages.refuse(gateway, AppKey.parse(RecordedGateway.OWN), "spec.qos.weights.enrgy");
            ApiClient team = gateway.as("team");

            assertThat(team.get("/applications/hello/hello")
                            .json()
                            .at("/status/refused/field")
                            .asText())
                    .isEqualTo("spec.qos.weights.enrgy");
            assertThat(team.get("/findings").json().at("/items/0/found/0").asText())
                    .startsWith("The last change of hello was refused")
                    .contains("weights.enrgy");
        }
    }

    @Test
    void filtersMovesAndEventsByAllWordsInAnyCase() {
        try (RecordedGateway gateway = new RecordedGateway()) {
            ApiClient admin = gateway.as("admin");

            assertThat(admin.get("/events?q=HELLO+movestarted").json().path("items"))
                    .singleElement()
                    .matches(event -> event.path("reason").asText().equals("MoveStarted"));
            assertThat(admin.get("/moves?q=cloud-cost+Hello")
                            .json()
                            .path("total")
                            .asInt())
                    .isEqualTo(1);
            assertThat(admin.get("/moves?q=hello+.*").json().path("total").asInt())
                    .isZero();
        }
    }
}
