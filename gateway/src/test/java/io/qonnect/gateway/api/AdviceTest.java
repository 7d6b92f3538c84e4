package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.AdvisedTeams;
import io.qonnect.gateway.fixture.RecordedGateway;
import java.util.Comparator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AdviceTest {
    @AutoClose
    private final RecordedGateway gateway = AdvisedTeams.gateway();

    private JsonNode advice(String user, String query) {
        return gateway.as(user).get("/advice" + query).is(200).json();
    }

    @Test
    void aRequestComputesNothingAndSaysWhatIsMissing() {
        gateway.advise(0);

        JsonNode page = advice("admin", "");

        assertThat(page.path("items")).isEmpty();
        assertThat(page.path("examined").asInt()).isZero();
        assertThat(page.path("notExamined").findValuesAsText("kind")).contains("ClusterLoss", "Tier");
    }

    @Test
    void listsTheLargestFirstAndATeamOnlyItsOwn() {
        gateway.advise();

        JsonNode all = advice("admin", "");
        JsonNode own = advice("team", "");

        assertThat(all.findValuesAsText("kind")).contains("ClusterLoss", "Tier", "IdleWeight");
        assertThat(all.findValues("size").stream().map(JsonNode::asDouble).toList())
                .isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(advice(
                                "admin",
                                "?limit=1&after="
                                        + advice("admin", "?limit=1")
                                                .path("next")
                                                .asText())
                        .at("/items/0"))
                .isEqualTo(all.at("/items/1"));
        assertThat(own.toString())
                .contains(AdvisedTeams.CONFINED.toString())
                .doesNotContain(AdvisedTeams.PINNED.name(), "research", "bookinfo", "water");
        assertThat(advice("team", "?application=" + AdvisedTeams.PINNED))
                .isEqualTo(advice("team", "?application=plant/none"));
    }

    @Test
    void theQuestionOfAPieceOfAdviceCanBeAskedByItsReadersOnly() {
        gateway.advise();
        JsonNode tier = advice("team", "")
                .path("items")
                .valueStream()
                .filter(one -> one.path("kind").asText().equals("Tier"))
                .findFirst()
                .orElseThrow();
        String question = tier.path("question").toString();

        assertThat(gateway.as("team")
                        .send("POST", "/what-if", question)
                        .is(200)
                        .json()
                        .path("change"))
                .isEqualTo(tier.at("/preview/change"));
        gateway.as("team")
                .send(
                        "POST",
                        "/what-if",
                        question.replace(AdvisedTeams.CONFINED.toString(), AdvisedTeams.PINNED.toString()))
                .is(403);
    }

    @Test
    void thePreviewOfWeightsHasMoneyAndCarbon() {
        JsonNode perHour = gateway.as("admin")
                .send("PUT", "/applications/" + AdvisedTeams.THIRSTY + "/weights?dryRun=true", "{\"cost\": 1}")
                .is(200)
                .json()
                .path("perHour");

        assertThat(perHour.at("/after/money/EUR").asDouble())
                .isPositive()
                .isLessThan(perHour.at("/before/money/EUR").asDouble());
        assertThat(perHour.at("/after/grams").asDouble()).isPositive();
    }

    @Test
    void aFailoverIsAnOutageAvoidedAndNoLossOfAChoice() {
        JsonNode plant = gateway.as("admin")
                .get("/savings?namespace=plant")
                .is(200)
                .json()
                .path("total");

        assertThat(plant.path("outagesAvoided").asInt()).isOne();
        assertThat(plant.at("/perMonth/savedByChoice/money/EUR").asDouble()).isZero();
        assertThat(plant.at("/perMonth/savedByForcedMoves/money/EUR").asDouble())
                .isNegative();
        gateway.as("admin").get("/savings.csv?by=week").is(400);
    }
}
