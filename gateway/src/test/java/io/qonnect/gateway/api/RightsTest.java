package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.RequestGenerator;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the rights for every operation in the OpenAPI file. */
class RightsTest {
    private static final AppKey OWN = AppKey.parse(RecordedGateway.OWN);
    private static final AppKey FOREIGN = AppKey.parse("bookinfo");
    private static final List<String> FOREIGN_NAMES =
            List.of("bookinfo", "productpage", "ratings", "connected/", "tie/");

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private List<RequestGenerator.Request> about(AppKey application, String component) {
        gateway.advise();
        String cluster = gateway.as("admin")
                .get("/components?namespace=bookinfo")
                .items("cluster")
                .get(0);
        return new RequestGenerator(1, application, component, cluster).valid();
    }

    @Test
    void showsAndChangesNothingOfAnotherNamespace() {
        EstimatedConsumption used = new EstimatedConsumption(Map.of(), 4242.0, null);
        gateway.add(
                Topics.HISTORY,
                "totals",
                new HistoryRecord(gateway.now(), null, List.of(TestRecords.total(FOREIGN, 300, used, null, Map.of()))));
        gateway.accept(Documents.withSecret(RecordedGateway.OWN, OWN.name(), "old"));
        assertThat(gateway.as("viewer").get("/overview").text()).contains("4242");

        for (RequestGenerator.Request request : Stream.concat(
                        about(FOREIGN, "ratings").stream(), about(OWN, "web").stream())
                .toList()) {
            assertThat(request.sendBy(gateway.as("team")).text())
                    .as(request.toString())
                    .doesNotContain(FOREIGN_NAMES)
                    .doesNotContain("4242.0");
        }

        // an order about a whole namespace has no key
        assertThat(gateway.written())
                .filteredOn(change -> !change.key().equals(OWN.toString()))
                .singleElement()
                .extracting(RecordedGateway.Written::value)
                .asString()
                .contains("ResumeNamespaceDeletions", "\"namespace\":\"" + OWN.namespace() + "\"");
    }

    @Test
    void answersAlikeForAForeignApplicationAndForNone() {
        List<RequestGenerator.Request> existing = about(FOREIGN, "ratings");
        List<RequestGenerator.Request> missing = about(AppKey.parse("nowhere"), "ratings");

        for (int i = 0; i < existing.size(); i++) {
            assertThat(existing.get(i).sendBy(gateway.as("team")).text())
                    .as(existing.get(i).toString())
                    .isEqualTo(missing.get(i).sendBy(gateway.as("team")).text());
        }
    }

    @Test
    void countsOnlyTheOwnComponentsInClusters() {
        ApiClient team = gateway.as("team");
        gateway.accept(Documents.withSecret(RecordedGateway.OWN, OWN.name(), "old"));

        int counted = team.get("/clusters").items("components").stream()
                .mapToInt(Integer::parseInt)
                .sum();

        assertThat(counted)
                .isEqualTo(team.get("/components").json().findValues("stamp").size());
    }

    @Test
    void refusesAQuestionAboutAForeignApplication() {
        gateway.as("team")
                .send(
                        "POST",
                        "/what-if",
                        "{\"weights\": [{\"application\": \"bookinfo\", \"weights\": {\"cost\": 1}}]}")
                .is(403);
    }

    @ParameterizedTest
    @CsvSource({"nobody, 401", "guest, 403"})
    void answersOnlyTheSessionAndTheFileWithoutRights(String user, int status) {
        for (RequestGenerator.Request request : about(FOREIGN, "ratings")) {
            request.sendBy(gateway.as(user))
                    .is(Set.of("getSession", "getOpenApi").contains(request.operation()) ? 200 : status);
        }
        gateway.as(user).get("/stream").is(status);
    }

    @Test
    void letsATeamPublishItsFirstApplication() {
        ApiClient newcomer = gateway.as("newcomer");

        newcomer.send("POST", "/applications", Documents.withSecret("hello", "shop", "x"))
                .is(403);
        newcomer.send("POST", "/applications", Documents.withSecret(RecordedGateway.EMPTY, "shop", "x"))
                .is(202);
    }

    @Test
    void letsAViewerChangeNothing() {
        about(FOREIGN, "ratings")
                .forEach(request -> assertThat(
                                request.sendBy(gateway.as("viewer")).status())
                        .isNotEqualTo(202));

        assertThat(gateway.written()).isEmpty();
    }
}
