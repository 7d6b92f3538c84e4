package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.ClusterLosses;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.SunAndWind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the path of a component on a gateway that has just started, and finds the past week only in the topics. */
class PathTest {
    private static final String PATH =
            "/applications/" + SunAndWind.APPLICATION + "/components/" + SunAndWind.COMPONENT + "/path";

    @AutoClose
    private final RecordedGateway gateway = SunAndWind.over(new RecordedGateway());

    private final ApiClient api = gateway.as("viewer");

    @Test
    void hasAWeekOfValuesAndOneUnbrokenPath() {
        JsonNode path = api.get(PATH + "?since=30d").is(200).json();

        assertThat(path.path("measure").asText()).isEqualTo("carbon");
        assertThat(path.path("now").asLong() - path.at("/times/0").asLong())
                .isEqualTo(Duration.ofDays(7).toSeconds());
        assertThat(path.path("lines"))
                .hasSize(6)
                .allSatisfy(line -> assertThat(line.path("values"))
                        .hasSameSizeAs(path.path("times"))
                        .allMatch(JsonNode::isNumber));
        List<JsonNode> legs = path.path("legs").valueStream().toList();
        assertThat(legs).hasSizeGreaterThan(14);
        for (int i = 1; i < legs.size(); i++) {
            assertThat(legs.get(i).path("from")).isEqualTo(legs.get(i - 1).path("until"));
            assertThat(legs.get(i).path("cluster")).isNotEqualTo(legs.get(i - 1).path("cluster"));
        }
    }

    @Test
    void theNextMoveLeadsFromThePresentClusterToTheCleanestOpenOne() {
        JsonNode path = api.get(PATH).is(200).json();

        JsonNode next = path.path("nextMove");
        assertThat(next.path("from").asText())
                .isEqualTo(
                        api.get("/components?namespace=studio").items("cluster").get(0));
        long at = Instant.parse(next.path("at").asText()).getEpochSecond();
        int index = (int) path.path("times")
                        .valueStream()
                        .filter(time -> time.asLong() <= at)
                        .count()
                - 1;
        assertThat(path.path("lines")
                        .valueStream()
                        .filter(line -> line.path("available").asBoolean())
                        .min(Comparator.comparingDouble(
                                line -> line.path("values").path(index).asDouble()))
                        .orElseThrow()
                        .path("cluster"))
                .isEqualTo(next.path("to"));
        assertThat(path.path("legs")
                        .valueStream()
                        .filter(leg -> leg.path("foreseen").asBoolean())
                        .findFirst()
                        .orElseThrow()
                        .path("from"))
                .isEqualTo(next.path("at"));
    }

    @Test
    void aCordonChangesTheNextMoveAtOnce() {
        String target = api.get(PATH).json().at("/nextMove/to").asText();
        ClusterProfile profile = gateway.read(
                state -> Objects.requireNonNull(state.view().profiles().get(target)));

        gateway.add(Topics.CLUSTER_PROFILES, target, profile.withCordoned(true));

        assertThat(api.get(PATH).json().at("/nextMove/to").asText())
                .isNotEmpty()
                .isNotEqualTo(target);
    }

    @Test
    void emissionsAreTheGridsIntensityTimesTheComponentsPower() {
        Function<String, JsonNode> values =
                measure -> api.get(PATH + "?measure=" + measure).is(200).json().at("/lines/0/values");
        JsonNode grams = values.apply("carbon");
        JsonNode watts = values.apply("energy");
        JsonNode intensity = values.apply("carbon.intensity");

        for (int i = 0; i < grams.size(); i++) {
            assertThat(grams.path(i).asDouble())
                    .isCloseTo(
                            watts.path(i).asDouble() * intensity.path(i).asDouble() / 1000,
                            Percentage.withPercentage(0.2));
        }
    }

    @Test
    void drawsOnlyTheClustersOfTheComponentsTierAndForeseesNoMoveWithoutAReason() {
        JsonNode path = api.get("/applications/bookinfo/bookinfo/components/reviews/path")
                .is(200)
                .json();

        assertThat(path.path("lines").findValuesAsText("cluster")).containsExactly("fog-cost", "fog-energy");
        assertThat(path.at("/lines/0/available").asBoolean()).isFalse();
        assertThat(path.at("/lines/0/why").asText()).contains("cordoned");
        assertThat(path.has("nextMove")).isFalse();
        assertThat(path.has("foreseenUntil")).isTrue();
    }

    @Test
    void endsTheStayInALostClusterWhenThatFellSilent() {
        try (RecordedGateway lost = ClusterLosses.lostCluster()) {
            ApiClient viewer = lost.as("viewer");
            JsonNode silentSince = viewer.get("/clusters/fog-energy").json().at("/card/silentSince");
            JsonNode down = viewer.get("/applications/bookinfo/bookinfo/components/reviews/path")
                    .is(200)
                    .json();
            JsonNode recovered = viewer.get("/applications/connected/connected/components/reviews/path")
                    .is(200)
                    .json();

            assertThat(List.of(down.at("/legs/0"), recovered.at("/legs/0"))).allSatisfy(leg -> {
                assertThat(leg.path("lost").asBoolean()).isTrue();
                assertThat(leg.path("until")).isEqualTo(silentSince);
            });
            assertThat(down.path("legs")).hasSize(1);
            assertThat(recovered.at("/legs/1/served").isTextual()).isTrue();
        }
    }

    @Test
    void saysWhatIsWrongWithARequest() {
        assertThat(api.get(PATH + "?measure=money").is(400).text()).contains("cost, energy, carbon");
        api.get("/curves?measure=money").is(400);
        api.get(PATH.replace(SunAndWind.COMPONENT, "nobody")).is(404);

        JsonNode unknown = api.get(PATH + "?measure=water.usage").is(200).json();
        assertThat(unknown.path("lines")).isEmpty();
        assertThat(unknown.path("withoutValue").asInt()).isEqualTo(6);
    }

    @Test
    void featuresTheComponentThatMovesMostOfThoseThatTheUserMayView() {
        assertThat(api.get("/featured-component").json().path("application").asText())
                .isEqualTo(SunAndWind.APPLICATION.toString());
        assertThat(gateway.as("team")
                        .get("/featured-component")
                        .json()
                        .path("application")
                        .asText())
                .startsWith(RecordedGateway.OWN + "/");
        try (RecordedGateway withoutReadings = new RecordedGateway()) {
            assertThat(withoutReadings.as("viewer").get("/featured-component").json())
                    .isEmpty();
        }
    }

    @Test
    void comparedCurvesAgreeWithTheMapAtThePresent() {
        JsonNode curves = api.get("/curves?measure=energy.price").is(200).json();

        int present = curves.path("times").valueStream().toList().indexOf(curves.path("now"));
        assertThat(api.get("/overview").json().path("clusters"))
                .hasSize(6)
                .allSatisfy(cluster -> assertThat(curves.path("clusters")
                                .path(cluster.path("cluster").asText())
                                .path(present)
                                .asDouble())
                        .isCloseTo(
                                cluster.at("/values/energy.price/value").asDouble(), Percentage.withPercentage(0.1)));
    }

    @Test
    @Tag("slow")
    void staysSmallWithAHundredClusters() {
        try (RecordedGateway large = SunAndWind.over(RecordedGateway.large())) {
            ApiClient.Reply reply = large.as("viewer").get(PATH + "?since=7d").is(200);

            JsonNode path = reply.json();
            assertThat(path.path("lines")).hasSize(8);
            assertThat(path.at("/others/clusters").asInt()).isEqualTo(94);
            assertThat(path.path("legs"))
                    .allSatisfy(leg -> assertThat(leg.path("points")).isNotEmpty());
            assertThat(reply.text()).hasSizeLessThan(50_000);
            assertThat(large.as("viewer").get("/overview").text()).hasSizeLessThan(150_000);
        }
    }

    @Test
    void pathsThatWaitDelayNoOtherReadAndAreLimited() {
        ExecutorService viewers = Executors.newCachedThreadPool();
        try {
            // no path can finish while this thread holds the history
            List<CompletableFuture<ApiClient.Reply>> paths = gateway.models()
                    .past()
                    .history(held -> {
                        List<CompletableFuture<ApiClient.Reply>> sent = Stream.generate(
                                        () -> CompletableFuture.supplyAsync(() -> api.get(PATH), viewers))
                                .limit(33)
                                .toList();
                        CompletableFuture.anyOf(sent.toArray(CompletableFuture<?>[]::new))
                                .orTimeout(20, TimeUnit.SECONDS)
                                .join();
                        api.get("/clusters").is(200);
                        return sent;
                    });

            assertThat(paths)
                    .extracting(path -> path.join().status())
                    .containsOnly(200, 429)
                    .containsOnlyOnce(429);
        } finally {
            viewers.shutdownNow();
        }
    }
}
