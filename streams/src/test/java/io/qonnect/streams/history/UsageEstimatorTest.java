package io.qonnect.streams.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.history.EstimatedConsumption;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.score.ScoreTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the usage estimates. In the set-up, the component takes half a node and a node draws 2 kW, so the component
 * uses 1 kWh per hour.
 */
class UsageEstimatorTest {
    private static final AppKey APP = AppKey.parse("shop");
    private static final Offset<Double> ROUNDING = within(1e-3);

    private final ScoreTask score = new ScoreTask();
    private final Map<String, byte[]> store = new TreeMap<>();
    private final List<HistoryRecord> records = new ArrayList<>();
    private Instant now = Instant.parse("2026-05-04T10:00:00Z");
    private UsageEstimator estimator = new UsageEstimator(score.core(), now);
    private long generation;

    @BeforeEach
    void publish() {
        cluster("coal", 0.30, 600.0);
        cluster("sun", 0.10, 60.0);
        wish(APP, 1);
    }

    @Test
    void countsTheShareOfANodeInOneTotalEveryFiveMinutes() {
        place("coal");
        pass(60);
        assertThat(used().wattHours()).isCloseTo(1000, ROUNDING);
        assertThat(used().grams()).isCloseTo(600, ROUNDING);
        assertThat(used().money().get("EUR")).isCloseTo(0.30, ROUNDING);
        records.clear();
        pass(60);
        assertThat(totals()).hasSize(12).allMatch(total -> total.seconds() == 300 && total.baseline() == null);
    }

    @Test
    void countsBothCopiesOfAMoveAgainstTheFirstPlace() {
        place("coal");
        place("coal", "sun");
        pass(6);
        place("sun");
        assertThat(saved().grams()).as("written when the move ends").isCloseTo(-6, ROUNDING);
        pass(54);
        assertThat(used().grams()).isCloseTo(60 + 60, ROUNDING);
        assertThat(saved().grams()).isCloseTo(600 - 120, ROUNDING);
        assertThat(saved().wattHours()).isCloseTo(-100, ROUNDING);
        assertThat(moves()).containsExactly(new HistoryRecord.Move(APP.component("web"), "coal", "sun", 360, "test"));
    }

    @Test
    void moveThatIsCalledOffEarnsNothingAtANegativePrice() {
        cluster("sun", -0.50, 60.0);
        place("coal");
        place("coal", "sun");
        pass(30);
        place("coal");
        pass(30);
        assertThat(saved().money().get("EUR")).isZero();
        assertThat(saved().grams()).isCloseTo(-30, ROUNDING);
        assertThat(moves()).isEmpty();
    }

    @Test
    void followsValuesAndReplicas() {
        place("coal");
        pass(20);
        cluster("coal", 0.30, 300.0);
        wish(APP, 3);
        pass(20);
        wish(APP, 0);
        pass(20);
        assertThat(used().grams()).isCloseTo(200 + 300, ROUNDING);
    }

    @Test
    void claimsNoSavingWhereEitherSideIsUnknown() {
        place("coal");
        cluster("sun", 0.10, null);
        place("sun");
        pass(30);
        assertThat(saved().grams()).isNull();
        cluster("sun", 0.10, 60.0);
        score.onProfileGone("coal", 9);
        pass(30);
        assertThat(used().grams()).isCloseTo(30, ROUNDING);
        assertThat(saved().grams()).isZero();
        assertThat(totals())
                .extracting(total -> total.unknown().get("carbon"))
                .containsOnly(Set.of("sun"), Set.of("coal"));
    }

    @Test
    void keepsTheBaselineAndLosesNoTimeInARestart() throws UnreadableRecordException {
        place("coal");
        place("sun");
        pass(7);
        restartAfter(1);
        pass(52);
        assertThat(saved().grams()).isCloseTo(540, ROUNDING);
        assertThat(moves()).hasSize(1);
    }

    @Test
    void leavesOutALongPause() throws UnreadableRecordException {
        place("coal");
        pass(10);
        restartAfter(600);
        pass(10);
        now = now.plus(Duration.ofDays(1));
        run(estimator.sample(now));
        pass(10);
        assertThat(used().grams()).isCloseTo(300, ROUNDING);
    }

    @Test
    void takesThePresentPlaceAsBaselineAfterAnUpgrade() throws UnreadableRecordException {
        place("coal");
        place("sun");
        store.clear();
        records.clear();
        restartAfter(0);
        pass(60);
        assertThat(used().grams()).isCloseTo(60, ROUNDING);
        assertThat(saved().grams()).isZero();
    }

    @Test
    void writesTheRestAndForgetsADeletedApplication() {
        place("coal");
        pass(2);
        score.onWish(SpecBuilder.deleted(APP, ++generation));
        run(estimator.changed(APP, null, now));
        assertThat(used().grams()).isCloseTo(20, ROUNDING);
        pass(10);
        assertThat(used().grams()).isCloseTo(20, ROUNDING);
        assertThat(store).isEmpty();
    }

    @Test
    void writesAThousandApplicationsInAFewSmallRecords() {
        for (int i = 0; i < 999; i++) {
            AppKey application = AppKey.parse("shop/app-" + i);
            wish(application, 1);
            place(application, "coal");
        }
        pass(1);
        records.clear();
        pass(4);
        assertThat(totals()).hasSize(1000);
        assertThat(records).hasSize(5).allMatch(record -> Json.bytes(record).length < 25_000);
    }

    private void restartAfter(int minutes) throws UnreadableRecordException {
        now = now.plusSeconds(60L * minutes);
        estimator = new UsageEstimator(score.core(), now);
        for (Map.Entry<String, byte[]> kept : store.entrySet()) {
            estimator.restore(kept.getKey(), kept.getValue());
        }
        run(estimator.start(now));
    }

    private void pass(int minutes) {
        for (Instant end = now.plusSeconds(60L * minutes); now.isBefore(end); ) {
            now = now.plus(UsageEstimator.SAMPLE_INTERVAL);
            run(estimator.sample(now));
        }
    }

    private void wish(AppKey application, int replicas) {
        ComponentSpec web = new ComponentSpec(
                "web", List.of(), replicas, new Resources(3000, 1, 0, 1), ClusterAffinity.ANY, List.of(), List.of());
        score.onWish(new SpecBuilder().component(web).only(Objective.cost).wish(application, ++generation));
        run(estimator.changed(application, null, now));
    }

    private void place(String... clusters) {
        place(APP, clusters);
    }

    private void place(AppKey application, String... clusters) {
        Stamp stamp = new Stamp(1, 1);
        List<Placement.PlacedCopy> copies = Stream.of(clusters)
                .map(cluster -> new Placement.PlacedCopy(cluster, CopyState.Serving, stamp, 1, 1, "test"))
                .toList();
        Placement placement = new Placement(application.component("web"), stamp, 1, false, copies, null, now);
        score.onPlacement(placement);
        run(estimator.changed(application, placement, now));
    }

    private void cluster(String name, double price, @Nullable Double carbon) {
        ClusterProfile model = PaperTestbed.profile(Tier.fog, PaperTestbed.Kind.energy);
        Map<String, Fact> facts = new TreeMap<>(model.facts());
        facts.remove(Metric.COST.id());
        put(facts, Metric.POWER, 2000);
        put(facts, Metric.ENERGY_PRICE, price);
        if (carbon != null) {
            put(facts, Metric.CARBON, carbon);
        }
        score.onProfile(
                new ClusterProfile(
                        name, true, Tier.fog, null, null, Map.of(), false, true, null, facts, model.capacity(), "i", 1),
                1);
    }

    private static void put(Map<String, Fact> facts, Metric metric, double value) {
        facts.put(metric.id(), new Fact(value, metric.unit(), FactState.Fresh, "declared", null, null));
    }

    private void run(List<StreamEffect> effects) {
        for (StreamEffect effect : effects) {
            if (effect instanceof StreamEffect.StoreValue keep) {
                Object value = keep.value();
                store.compute(keep.key(), (key, old) -> value == null ? null : Json.bytes(value));
            } else {
                byte[] written = Json.bytes(((StreamEffect.Publish) effect).value());
                records.add(Json.tryRead(written, HistoryRecord.class).orElseThrow());
            }
        }
    }

    private List<HistoryRecord.Total> totals() {
        return records.stream().flatMap(record -> record.totals().stream()).toList();
    }

    private List<HistoryRecord.Move> moves() {
        return records.stream()
                .flatMap(record -> Stream.ofNullable(record.move()))
                .toList();
    }

    private EstimatedConsumption used() {
        return totals().stream()
                .map(HistoryRecord.Total::used)
                .reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus);
    }

    private EstimatedConsumption saved() {
        return totals().stream()
                .map(total -> Objects.requireNonNullElse(total.baseline(), total.used())
                        .minus(total.used()))
                .reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus);
    }
}
