package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.RecordedGateway;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListingTest {
    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final ApiClient api = gateway.as("admin");

    @Test
    void sortsClustersByAValueInBothDirections() {
        assertThat(carbon("carbon.intensity")).isSorted().startsWith(50.0).endsWith(500.0);
        assertThat(carbon("-carbon.intensity")).startsWith(500.0).endsWith(50.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-name", "components", "-cost.node", "energy.price"})
    void pagesOfASortedListHaveEachClusterOnce(String sort) {
        List<String> paged = new ArrayList<>();
        String after = "";
        do {
            ApiClient.Reply page = api.get(
                    "/clusters?limit=2&sort=" + sort + "&after=" + URLEncoder.encode(after, StandardCharsets.UTF_8));
            paged.addAll(page.items("cluster"));
            after = page.json().path("next").asText();
        } while (!after.isEmpty());

        assertThat(paged).hasSize(6).isEqualTo(api.get("/clusters?sort=" + sort).items("cluster"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"decidedAt", "-decidedAt"})
    void anApplicationWithoutAValueComesLast(String sort) {
        gateway.accept(Documents.withSecret("hello", "new", "password"));

        assertThat(api.get("/applications?sort=" + sort).items("application")).endsWith("hello/new");
    }

    @Test
    void negativeNumbersSortBeforeOthers() {
        assertThat(Stream.of(-10.0, -0.5, 0.0, 0.5, 2.0, 10.0).map(ListSorter::numberKey))
                .isSorted();
    }

    @Test
    void selectsByLabels() {
        gateway.accept(Documents.withSecret("hello", "shop", "password")
                .replace("namespace: hello", "namespace: hello, labels: {team: retail}"));

        assertThat(api.get("/applications?labelSelector=team%3Dretail").items("application"))
                .containsExactly("hello/shop");
        assertThat(api.get("/applications?labelSelector=!team").items("application"))
                .isNotEmpty()
                .doesNotContain("hello/shop");
    }

    @Test
    void saysWhatIsWrongWithAnOrderOrASelector() {
        assertThat(api.send("GET", "/clusters?sort=price", "").is(400).text()).contains("cost.node");
        api.send("GET", "/applications?labelSelector=team+in+(", "").is(422);
    }

    @Test
    void listsOnlyTheNamespacesThatTheUserMayView() {
        assertThat(api.get("/namespaces").items("namespace")).contains("bookinfo", RecordedGateway.OWN);
        assertThat(gateway.as("team").get("/namespaces").items("namespace")).containsExactly(RecordedGateway.OWN);
    }

    private List<Double> carbon(String sort) {
        return api.get("/clusters?sort=" + sort)
                .json()
                .path("items")
                .valueStream()
                .map(card -> card.at("/values/carbon.intensity/value"))
                .map(JsonNode::asDouble)
                .toList();
    }

    @Test
    void findsWhatIsNotUp() {
        gateway.accept(Documents.withSecret("hello", "new", "password"));

        assertThat(api.get("/applications?health=Down").items("application")).containsExactly("hello/new");
        assertThat(api.get("/applications?sort=health").items("application")).startsWith("hello/new");
    }
}
