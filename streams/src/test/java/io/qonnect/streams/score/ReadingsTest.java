package io.qonnect.streams.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.record.UnreadableRecordException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how Assess folds readings into the profiles of clusters. */
class ReadingsTest {

    private static final String CARBON = "carbon.intensity";

    private final SignalFixture signals = new SignalFixture();

    @BeforeEach
    void twoClusters() {
        signals.cluster("a1", "");
        signals.cluster("b1", "carbon.intensity: 300 gCO2eq/kWh");
    }

    @Test
    void letsADeclaredValueHideAReading() {
        signals.measure("b1", CARBON, "50 g/kWh");
        signals.tick();
        Fact fact = signals.fact("b1", CARBON);
        assertThat(fact.value()).isEqualTo(300);
        assertThat(Objects.requireNonNull(fact.hidden()).value()).isEqualTo(50);

        signals.cluster("b1", "");
        assertThat(signals.fact("b1", CARBON).source()).isEqualTo("meter");
    }

    @Test
    void takesTheNarrowestValidReadingAlsoForAClusterThatJoinsLater() {
        signals.write("{selector: {}, metric: carbon, value: 400 g/kWh, source: world}");
        signals.write("{selector: {grid: a, tier: edge}, metric: carbon, value: 200 g/kWh, source: grid}");
        signals.measure("a1", CARBON, "100 g/kWh");
        signals.cluster("a2", "");
        signals.cluster("c1", "");
        assertThat(Stream.of("a1", "a2", "c1")
                        .map(cluster -> signals.fact(cluster, CARBON).value()))
                .containsExactly(100.0, 200.0, 400.0);

        signals.pass(Duration.ofMinutes(1));
        assertThat(signals.fact("a1", CARBON).source()).isEqualTo("grid");
    }

    @Test
    void givesEachValueItsOwnValidity() {
        signals.measure("a1", "power.node", "90 W");
        signals.write("{cluster: a1, metric: carbon, value: 400 g/kWh, source: grid}");
        signals.pass(Duration.ofMinutes(30));
        assertThat(signals.fact("a1", "power.node").state()).isEqualTo(FactState.Stale);
        assertThat(signals.fact("a1", CARBON).state()).isEqualTo(FactState.Fresh);
    }

    @Test
    void saysWhyASourceIsSilentUntilItIsWithdrawn() {
        signals.write("{cluster: a1, metric: carbon, problem: HTTP 401, source: grid}");
        signals.tick();
        assertThat(signals.fact("a1", CARBON).problem()).isEqualTo("source grid has no value: HTTP 401");

        signals.write("{cluster: a1, metric: carbon, withdrawn: true, source: grid}");
        signals.tick();
        assertThat(signals.fact("a1", CARBON).source()).isEqualTo("none");
        assertThat(signals.assess.silentSources()).isEmpty();
    }

    /** Commands put a value's problem into their own sentences and parentheses. */
    @Test
    void leavesOutTheFullStopOfASourcesProblem() {
        signals.measure("a1", "power.node", "90 W");
        for (String metric : List.of(CARBON, "power.node")) {
            signals.write(
                    "{cluster: a1, metric: " + metric + ", problem: No series. Check the targets., source: meter}");
        }
        signals.pass(Duration.ofMinutes(30));

        assertThat(signals.fact("a1", CARBON).problem())
                .isEqualTo("source meter has no value: No series. Check the targets");
        assertThat(signals.fact("a1", "power.node").problem())
                .contains("has no value since")
                .endsWith("Check the targets");
    }

    @Test
    void followsACalendarAfterARestart() throws UnreadableRecordException {
        signals.prices("a1", Duration.ofMinutes(1), 80, -5, 20);
        signals.pass(Duration.ofSeconds(30));
        long next = signals.assess.nextReading();
        signals.restart();
        signals.pass(Duration.ofSeconds(30));

        Fact fact = signals.fact("a1", "energy.price");
        assertThat(fact.value()).isEqualTo(-0.005);
        assertThat(Objects.requireNonNull(fact.course()).steps())
                .containsExactly(new ValueTrend.Step(SignalFixture.START.plusSeconds(120), 0.02));
        assertThat(signals.assess.nextReading()).isEqualTo(next);
    }

    /**
     * The state keys of readings must contain no slash, because an older version of Streams takes every key with a
     * slash for the report of a cluster.
     */
    @Test
    void storesReadingsUnderKeysThatOlderVersionsIgnore() {
        Set<String> before = Set.copyOf(signals.assessState.keySet());
        signals.write("{selector: {example.com/grid: de}, metric: carbon, value: 400 g/kWh, source: grid}");
        signals.pass(Duration.ofSeconds(15));
        assertThat(signals.assessState.keySet().stream().filter(key -> !before.contains(key)))
                .hasSize(2)
                .noneMatch(key -> key.contains("/"));
    }

    @Test
    void forecastsFromTheSameHoursOfThePastWeek() {
        Instant yesterday = SignalFixture.START.minus(Duration.ofDays(1));
        for (int hour = 0; hour <= 24; hour++) {
            signals.write("{cluster: a1, metric: carbon, source: grid, from: \"%s\", value: %d g/kWh}"
                    .formatted(yesterday.plus(Duration.ofHours(hour)), hour == 24 ? 110 : 100 + 10 * hour));
        }
        signals.tick();

        ValueTrend trend = Objects.requireNonNull(signals.fact("a1", CARBON).course());
        assertThat(trend.outlook()).isEqualTo(ValueTrend.Outlook.PastWeek);
        assertThat(trend.steps()).extracting(ValueTrend.Step::value).startsWith(119.0, 128.1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {cluster: a1, metric: carbon                                                        | is not YAML here
            {cluster: a1, metric: carbon, source: s, value: NaN, unit: g/kWh}                   | it must be a number
            {cluster: a1, metric: carbon, source: s, value: -5 g/kWh}                           | a number of at least 0
            {cluster: a1, metric: carbon.intensty, source: s, value: 5 g/kWh}                   | carbon.intensity
            {cluster: a1, metric: carbon, source: s, value: 5 g/kWh, from: "2036-01-01T00:00Z"} | within 8 days of now
            {cluster: a1, metric: carbon, source: s, value: 5 g/kWh, from: 1777888800000}       | Unix times are in seconds
            {cluster: a1, metric: carbon, source: s, value: 5 g/kWh, from: "2026-05-04T10:00"}  | a time with its offset
            {cluster: a1, metric: carbon, source: declared, value: 5 g/kWh}                     | this name is kept
            {cluster: a9, metric: carbon, source: s, value: 5 g/kWh}                            | no cluster a9 has joined
            {metric: carbon, source: s, value: 5 g/kWh}                                         | what it is about
            {component: shop/web, metric: carbon, source: s, value: 5 g/kWh}                    | components have service
            """)
    void refusesABadReadingOnceAMinuteWithItsCause(String record, String cause) {
        Map<String, ClusterProfile> before = Map.copyOf(signals.profiles);
        signals.write(record);
        signals.write(record);
        signals.tick();

        assertThat(signals.events)
                .singleElement()
                .asString()
                .startsWith("ReadingRefused")
                .contains(cause);
        assertThat(signals.profiles).isEqualTo(before);
    }

    @Test
    void dropsAFloodAndTakesTheReadingsOfOthers() {
        for (int i = 0; i < 20_000; i++) {
            signals.write("{cluster: a1, metric: water.usage, source: loud, value: 1}");
        }
        signals.measure("a1", CARBON, "100 g/kWh");
        signals.tick();

        assertThat(signals.fact("a1", CARBON).value()).isEqualTo(100);
        assertThat(signals.events)
                .singleElement()
                .asString()
                .contains("of source loud", "more than 300 readings per second");
    }

    @Test
    void limitsTheMetricsOfOnesOwn() {
        IntStream.range(0, 40).forEach(i -> signals.measure("a1", "own.m" + i, "1"));
        signals.measure("a1", CARBON, "100 g/kWh");
        signals.tick();

        assertThat(signals.events).singleElement().asString().contains("at most 32 metrics");
        assertThat(signals.fact("a1", CARBON).value()).isEqualTo(100);
    }

    @Test
    void passesOnTheBestServiceReadingOfEachFewSeconds() {
        for (String value : List.of("0.3 s", "100 ms", "400 ms")) {
            signals.write("{component: shop/web, metric: service.latency.p95, source: mesh, value: %s, validFor: 45s}"
                    .formatted(value));
        }
        signals.pass(Duration.ofSeconds(5));
        signals.write("{component: shop/web, metric: service.latency.p95, source: mesh, value: 500 ms}");
        signals.tick();

        assertThat(signals.assess.takeServiceReadings())
                .extracting(ServiceReading::value)
                .containsExactly(300.0, 100.0);
    }

    @ParameterizedTest
    @CsvSource({"45s, 50", "1h, 70"})
    void dropsASkippedServiceReadingThatIsExpiredOrOld(String validFor, int seconds) {
        for (String value : List.of("300 ms", "100 ms")) {
            signals.write("{component: shop/web, metric: service.latency.p95, source: mesh, value: %s, validFor: %s}"
                    .formatted(value, validFor));
        }
        signals.pass(Duration.ofSeconds(seconds));
        signals.write("{component: shop/web, metric: service.latency.p95, source: mesh, value: 500 ms}");
        signals.tick();

        assertThat(signals.assess.takeServiceReadings())
                .extracting(ServiceReading::value)
                .containsExactly(300.0, 500.0);
    }

    @Test
    void endsAProblemOfAllClustersWithTheFirstValue() {
        signals.write("{selector: {}, metric: carbon, problem: no connection, source: meter}");
        signals.measure("a1", CARBON, "100 g/kWh");
        signals.tick();
        assertThat(signals.assess.silentSources()).containsExactly(Map.entry(List.of("meter", CARBON), false));
    }

    @Test
    void passesOnTheNewestTrafficOfEachFewSecondsAndItsWithdrawal() {
        String reading = "{component: shop/web, metric: traffic.responses.db, source: mesh, %s}";
        List<ServiceReading> sent = new ArrayList<>();
        for (String value : List.of("3 kB/s", "1 kB/s", "7.2 MB/h")) {
            signals.write(reading.formatted("validFor: 1m, value: " + value));
            signals.tick();
            sent.addAll(signals.assess.takeServiceReadings());
        }
        signals.pass(Duration.ofSeconds(5));
        sent.addAll(signals.assess.takeServiceReadings());
        signals.write(reading.formatted("withdrawn: true"));
        signals.pass(Duration.ofSeconds(5));
        sent.addAll(signals.assess.takeServiceReadings());

        assertThat(sent).extracting(ServiceReading::value).containsExactly(3000.0, 2000.0, 0.0);
        assertThat(sent).extracting(one -> one.validSeconds() > 0).containsExactly(true, true, false);
    }
}
