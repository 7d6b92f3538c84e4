package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.FixedClusterComparison;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.history.TrafficUse;
import io.qonnect.kb.history.UsageNotes;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadingTest {
    private static final AppKey BOOKINFO = AppKey.parse("bookinfo");

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final ApiClient api = gateway.as("viewer");

    @Test
    void listsWhatTheReleasedCommandLineListed() throws IOException {
        JsonNode released = Json.mapper()
                .readTree(Path.of("../cli/src/test/released/fe307fe9/get-components.json")
                        .toFile());

        JsonNode items = api.get("/components").is(200).json().path("items");

        Function<JsonNode, String> place = one -> Stream.of("application", "component", "cluster", "state")
                .map(field -> one.path(field).asText())
                .collect(Collectors.joining(" "));
        assertThat(items.valueStream().map(place))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        released.path("items").valueStream().map(place).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/components", "/events", "/clusters", "/applications", "/moves"})
    void pagesThroughEveryItemOnce(String list) {
        List<JsonNode> all =
                api.get(list + "?limit=1000").json().path("items").valueStream().toList();
        List<JsonNode> paged = new ArrayList<>();

        String after = "";
        do {
            JsonNode page = api.get(list + "?limit=2&after=" + after).is(200).json();
            assertThat(page.path("total").asInt()).isEqualTo(all.size());
            page.path("items").forEach(paged::add);
            after = page.path("next").asText();
        } while (!after.isEmpty());

        assertThat(paged).isNotEmpty().isEqualTo(all);
    }

    @Test
    void filtersOnTheServer() {
        assertThat(api.get("/components?namespace=bookinfo&q=RATINGS").items("component"))
                .containsExactly("ratings");
        assertThat(api.get("/clusters?tier=edge,fog").items("tier")).containsOnly("edge", "fog");
        assertThat(api.get("/events?severity=Warning").items("severity")).containsOnly("Warning");
        assertThat(api.get("/events").items("at").stream().map(Instant::parse).toList())
                .isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(api.get("/search?q=ratin").items("application")).contains("bookinfo/bookinfo");
        assertThat(api.get("/components?state=serving").is(400).text()).contains("Serving, Accepted");
    }

    @Test
    void showsACordonedClusterAsAFinding() {
        JsonNode before = api.get("/clusters/fog-cost").is(200).json();
        gateway.add(
                Topics.CLUSTERS,
                "fog-cost",
                Map.of("name", "fog-cost", "tier", "fog", "cordoned", true, "draining", true));

        JsonNode overview = api.get("/overview").is(200).json();

        assertThat(before.at("/card/state").asText()).isNotEqualTo("Draining");
        assertThat(overview.path("findings").toString()).contains("fog-cost is drained", "qonnect uncordon fog-cost");
    }

    @Test
    void sumsUpTheHistoryAsJsonAndCsv() {
        EstimatedConsumption used = new EstimatedConsumption(Map.of("=1+1,\"\n", 2.0), 10.0, null);
        gateway.add(
                Topics.HISTORY,
                "totals",
                new HistoryRecord(
                        gateway.now(), null, List.of(TestRecords.total(BOOKINFO, 300, used, used.times(3), Map.of()))));

        JsonNode savings = api.get("/savings?since=24h").is(200).json();

        assertThat(savings.at("/total/saved/wattHours").asDouble()).isEqualTo(20);
        assertThat(savings.at("/periods/0/baseline/wattHours").asDouble()).isEqualTo(30);
        assertThat(api.get("/overview").json().at("/savings/saved/wattHours").asDouble())
                .isEqualTo(20);
        assertThat(api.get("/savings.csv").is(200).text())
                .startsWith("application,quantity,unit,used,baseline,saved,")
                .contains(
                        "\r\nbookinfo/bookinfo,money,\"'=1+1,\"\"\n\",2,6,4,",
                        "\r\nbookinfo/bookinfo,energy,Wh,10,30,20,");
    }

    @Test
    void comparesWithTheBestFixedClusterAndGivesARatePerMonth() {
        EstimatedConsumption used = EstimatedConsumption.of("EUR", 24);
        HistoryRecord.Total day = new HistoryRecord.Total(
                BOOKINFO,
                86_400,
                used,
                used.times(2),
                Map.of(),
                Map.of(SavingPart.forced, used),
                new TrafficUse(3, Map.of("EUR", 1.0)),
                null,
                List.of(new FixedClusterComparison("all", "EUR", Map.of("a", -6.0, "b", 24.0), null, Set.of())),
                UsageNotes.ofFixedClusters(Set.of(), Set.of("c")));
        gateway.add(Topics.HISTORY, "totals", new HistoryRecord(gateway.now(), null, List.of(day)));

        JsonNode savings = api.get("/savings").is(200).json();

        assertThat(savings.at("/total/bestFixed/clusters/money/0").asText()).isEqualTo("a");
        assertThat(savings.at("/total/savedBy/forced/money/EUR").asDouble()).isEqualTo(24);
        assertThat(savings.at("/total/perMonth/savedAgainstBestFixed/money/EUR").asDouble())
                .isEqualTo(-182.5);
        assertThat(savings.at("/notes/passedOver/0").asText()).isEqualTo("c");
    }

    @Test
    void beginsATimelineWithMovesThatOnlyTheHistoryKnows() {
        Instant ended = gateway.now().minus(Duration.ofDays(3));
        String first = api.get("/applications/bookinfo/bookinfo")
                .json()
                .at("/timeline/0/stays/0/cluster")
                .asText();
        String component = api.get("/applications/bookinfo/bookinfo")
                .json()
                .at("/timeline/0/component")
                .asText();
        gateway.add(
                Topics.HISTORY,
                "move",
                new HistoryRecord(
                        ended,
                        new HistoryRecord.Move(BOOKINFO.component(component), "old", first, 20, "cheaper", null, null),
                        List.of()));

        JsonNode stays = api.get("/applications/bookinfo/bookinfo").json().at("/timeline/0/stays");

        assertThat(stays.at("/0/cluster").asText()).isEqualTo("old");
        assertThat(stays.at("/0/until").asText()).isEqualTo(ended.toString());
        assertThat(stays.at("/1/from").asText())
                .isEqualTo(ended.minusSeconds(20).toString());
    }

    @Test
    void keepsMarkupAndLineBreaksAsText() {
        String message = "<img src=x onerror=alert(1)> \"quoted\"\r\nSet-Cookie: a=b";
        gateway.add(
                Topics.EVENTS,
                BOOKINFO.toString(),
                Event.of(
                        gateway.now(),
                        Event.Severity.Warning,
                        "Odd",
                        "lead-1",
                        BOOKINFO.toString(),
                        null,
                        null,
                        message));

        ApiClient.Reply events = api.get("/events?limit=1");

        assertThat(events.items("message")).containsExactly(message);
        assertThat(events.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
    }

    @Test
    void listsSourcesButNotTheComponentsOfOtherNamespaces() {
        gateway.add(
                Topics.READINGS,
                "",
                Map.of(
                        "selector",
                        Map.of("region", "mars"),
                        "metric",
                        "carbon.intensity",
                        "source",
                        "grid",
                        "problem",
                        "HTTP 401"));
        gateway.add(
                Topics.READINGS,
                "",
                Map.of(
                        "component",
                        "bookinfo/details",
                        "metric",
                        "service.errors",
                        "source",
                        "istio",
                        "problem",
                        "no calls"));
        gateway.add(Topics.READINGS, "", Map.of("component", "bookinfo/details", "source", "malformed"));
        JsonNode all = api.get("/sources").is(200).json().path("items");
        assertThat(all.findValuesAsText("source")).containsExactly("grid", "istio", "malformed");
        assertThat(all.at("/0/unmatched/0").asText()).isEqualTo("region=mars");
        assertThat(all.at("/0/problem").asText()).isEqualTo("HTTP 401");
        assertThat(gateway.as("team").get("/sources").is(200).json().findValuesAsText("source"))
                .containsExactly("grid");
    }
}
