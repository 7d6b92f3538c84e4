package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.DataMoves;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.ReportedPods;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.PodReport;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ComponentQueryHandlersTest {
    private static final ComponentKey REVIEWS = ReportedPods.CRASHING;
    private static final String PATH = "/applications/bookinfo/bookinfo/components/reviews";

    @AutoClose
    private final RecordedGateway gateway = ReportedPods.gateway();

    private final ApiClient viewer = gateway.as("viewer");

    @Test
    void returnsPodsWithLastWordsAndTheLineForTheirLogs() {
        JsonNode copy = viewer.get(PATH).is(200).json().at("/copies/0");

        assertThat(copy.path("knowledge").asText()).isEqualTo("Current");
        assertThat(copy.at("/addresses/0/hosts/0").asText()).isEqualTo("192.0.2.17");
        assertThat(copy.path("pods").findValuesAsText("condition")).containsExactly("Troubled", "Ready", "Ready");
        assertThat(copy.at("/pods/0/exit/lastWords").asText()).isEqualTo(ReportedPods.LAST_WORDS);
        assertThat(copy.at("/pods/0/logs").asText()).endsWith("-n bookinfo logs reviews-6d5f8c9b47-b8m5t --previous");
    }

    @Test
    void answersAlikeForANeighboursComponentsWhetherTheyExistOrNot() {
        ApiClient team = gateway.as("team");

        assertThat(team.get(PATH).is(403).json())
                .isEqualTo(team.get(PATH.replace("reviews", "absent")).is(403).json());
        viewer.get(PATH.replace("reviews", "absent")).is(404);
    }

    @Test
    void saysThatAReleasedAgentReportsNoPods() {
        try (RecordedGateway released = new RecordedGateway()) {
            assertThat(released.as("viewer")
                            .get(PATH)
                            .is(200)
                            .json()
                            .at("/copies/0/knowledge")
                            .asText())
                    .isEqualTo("OldAgent");
        }
    }

    @Test
    void tellsOpenPagesOfAChangedPodOnlyOnce() {
        String cluster = viewer.get(PATH).json().at("/copies/0/cluster").asText();
        List<PodReport> replaced = List.of(ReportedPods.running(REVIEWS, "fresh", gateway.now()));
        var _ = gateway.takeChanges();

        ReportedPods.report(gateway, REVIEWS, cluster, replaced);
        assertThat(gateway.takeChanges().applications()).containsExactly(REVIEWS.application());
        ReportedPods.report(gateway, REVIEWS, cluster, replaced);
        assertThat(gateway.takeChanges().applications()).isEmpty();
    }

    @Test
    void returnsTheProgressOfAMoveWithData() {
        try (RecordedGateway moving = DataMoves.inPause()) {
            JsonNode status = moving.as("viewer")
                    .get("/applications/hello/hello")
                    .is(200)
                    .json()
                    .at("/components/0");

            assertThat(status.at("/health/label").asText()).isEqualTo("DataMoving");
            assertThat(status.at("/data/move/percent").asInt()).isEqualTo(40);
            assertThat(status.path("copies").findValuesAsText("role"))
                    .containsExactlyInAnyOrder("Sending", "Receiving");
        }
    }
}
