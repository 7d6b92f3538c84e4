package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.data.TransferForecast;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.render.PlacementRenderer;
import io.qonnect.qos.explain.PlacementExplainer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks with Score and a whole lead that data moves only for a gain that pays for the move. */
class DataMovePriceTest {
    private static final long GIGABYTE = 1_000_000_000L;
    private static final String GAIN = "moveFor: Gain, maxPause: 1h";

    private final TrafficFixture fixture = new TrafficFixture();
    private final LeadFixture lead = fixture.lead;
    private RankingAlgorithm algorithm = RankingAlgorithm.Proportional;

    /** Starts a database of two cores in a, where it costs 1 EUR/h. In b it costs 1.50 EUR/h. */
    private void start(String settings, @Nullable Long bytes, String... valuesOfA) {
        fixture.cluster("a", "cost.node=2 EUR/h").cluster("a", valuesOfA).cluster("b", "cost.node=3 EUR/h");
        ServedApi api = TestRecords.servedApi("v1.34.3", Map.of()).withData(new DataSupport(List.of("standard"), true));
        for (String cluster : List.of("a", "b")) {
            lead.report(
                    cluster,
                    Report.of(
                            lead.incarnation(cluster),
                            lead.next(cluster),
                            Heartbeat.builder(200).build(),
                            api));
        }
        String db = statefulSet("db").replace("cpu: 100m", "cpu: 2");
        fixture.publish(TrafficFixture.byCost(spec("", component("db", "data: {store: keys, " + settings + "}", db))
                        .components()
                        .get(0))
                .algorithm(algorithm)
                .cooldownSeconds(1));
        measure(bytes);
    }

    /** Reports the data in a, for as long as the lead answers with new commands. */
    private void measure(@Nullable Long bytes) {
        for (int round = 0; round < 3; round++) {
            Copy copy = lead.the("db", "a");
            lead.report(
                    "a",
                    ComponentReport.builder(
                                    LeadFixture.APP.component("db"),
                                    copy.stamp(),
                                    copy.generation(),
                                    CopyCondition.Available)
                            .podsScheduled(true)
                            .readyReplicas(1)
                            .wantedReplicas(1)
                            .data(new DataReport(DataState.Current, 1, bytes, null, null, null))
                            .build());
            fixture.rescore();
        }
    }

    private void priceOfB(String price) {
        fixture.cluster("b", "cost.node=" + price + " EUR/h");
        fixture.rescore();
        lead.pass(Duration.ofSeconds(3));
    }

    private DataStatus status() {
        return Objects.requireNonNull(lead.decision().data().get("db"));
    }

    private List<String> remarks() {
        return PlacementExplainer.remarks(fixture.sheet().component("db").orElseThrow(), "a", algorithm);
    }

    @ParameterizedTest
    @EnumSource(names = {"Proportional", "Borda"})
    void movesMuchDataOnlyForALargeGain(RankingAlgorithm ranking) {
        algorithm = ranking;
        start(GAIN, 100 * GIGABYTE, "cost.egress=0.02 EUR/GB");

        priceOfB("1.6");
        assertThat(status().transfer()).isNull();
        assertThat(remarks())
                .contains(
                        "b scores better, but moving about 93.1 GiB (4.45 h in both clusters, a pause of 33 min, 2 EUR"
                                + " for traffic) would not pay within 12 h.");

        priceOfB("0.5");
        assertThat(status().transfer())
                .isNotNull()
                .returns("b", Transfer::destination)
                .returns(true, Transfer::forGain);
        assertThat(Objects.requireNonNull(status().transfer()).why())
                .anyMatch(why -> why.contains("for a gain of 75.0 %, which pays for moving about 93.1 GiB"));
    }

    @Test
    void movesLittleDataForASmallGain() {
        start(GAIN, GIGABYTE / 10, "cost.egress=0.02 EUR/GB");
        priceOfB("1.6");
        assertThat(status().transfer()).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({"0.09 EUR/GB, 9 EUR for traffic", "0.01 USD/GB, cannot be compared"})
    void staysForThePriceOfTrafficUntilItFalls(String egress, String remark) {
        start(GAIN, 100 * GIGABYTE, "cost.egress=" + egress);
        priceOfB("0.5");
        assertThat(status().transfer()).isNull();
        assertThat(remarks()).anyMatch(sentence -> sentence.contains(remark));

        fixture.cluster("a", "cost.egress=0 EUR/GB").rescore();
        assertThat(status().transfer()).isNotNull();
    }

    @Test
    void waitsUntilTheDataIsMeasured() {
        start(GAIN, null);
        priceOfB("0.5");
        assertThat(status().transfer()).isNull();
        assertThat(remarks()).anyMatch(sentence -> sentence.contains("not measured yet"));

        measure(GIGABYTE);
        assertThat(status().transfer()).isNotNull();
    }

    @Test
    void saysThatThePauseWouldBeTooLong() {
        start("moveFor: Gain", 100 * GIGABYTE);
        priceOfB("0.5");
        assertThat(status().transfer()).isNull();
        assertThat(remarks()).anyMatch(sentence -> sentence.contains("longer than its maxPause of 120 s"));
    }

    @Test
    void neitherRecordsTheSizeNorMovesWithoutGain() {
        start("moveFor: Need", GIGABYTE);
        priceOfB("0.5");
        assertThat(status()).returns(null, DataStatus::transfer).returns(null, DataStatus::bytes);
    }

    @Test
    void decidesAgainOnlyWhenTheSizeHasChangedMuch() {
        start(GAIN, 10 * GIGABYTE);
        int decisions = lead.log.size();

        measure(11 * GIGABYTE);
        assertThat(lead.log).hasSize(decisions);

        measure(13 * GIGABYTE);
        assertThat(lead.log).hasSize(decisions + 1);
        assertThat(PlacementRenderer.of(LeadFixture.APP.component("db"), lead.decision()))
                .returns(new TransferForecast(13 * GIGABYTE, 2128, 276), Placement::dataMove)
                .returns(2128L, Placement::moveSeconds);
    }
}
