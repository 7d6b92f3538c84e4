package io.qonnect.streams.history;

import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.FixedClusterComparison;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.history.UsageNotes;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.score.ScoreTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** A Score task with its estimator. The component takes half a node and a node draws 2 kW, so the component uses 1 kWh per hour. */
abstract class UsageEstimatorFixture {

    static final AppKey APP = AppKey.parse("shop");

    static final Offset<Double> ROUNDING = within(1e-3);

    final ScoreTask score = new ScoreTask();

    final Map<String, byte[]> store = new TreeMap<>();

    final List<HistoryRecord> records = new ArrayList<>();

    Instant now = Instant.parse("2026-05-04T10:00:00Z");

    UsageEstimator estimator = new UsageEstimator(score.core(), now);

    private long generation;

    @BeforeEach
    void publish() {
        cluster("coal", 0.30, 600.0);
        cluster("sun", 0.10, 60.0);
        wish(APP, 1);
    }

    void restartAfter(int minutes) throws UnreadableRecordException {
        now = now.plusSeconds(60L * minutes);
        estimator = new UsageEstimator(score.core(), now);
        for (Map.Entry<String, byte[]> kept : store.entrySet()) {
            estimator.restore(kept.getKey(), kept.getValue());
        }
        run(estimator.start(now));
    }

    void pass(int minutes) {
        for (Instant end = now.plusSeconds(60L * minutes); now.isBefore(end); ) {
            now = now.plus(UsageEstimator.SAMPLE_INTERVAL);
            run(estimator.sample(now));
        }
    }

    void wish(AppKey application, int replicas) {
        wish(application, new SpecBuilder().component(component("web").withReplicas(replicas)));
    }

    void wish(AppKey application, SpecBuilder spec) {
        give(spec.only(Objective.cost).wish(application, ++generation));
    }

    void give(Wish wish) {
        score.onWish(wish);
        run(estimator.changed(wish.application(), null, now));
    }

    static ComponentSpec component(String name) {
        return ComponentSpec.builder(name, 1, new Resources(3000, 1, 0, 1)).build();
    }

    void place(String... clusters) {
        place(APP, clusters);
    }

    void place(AppKey application, String... clusters) {
        place(application.component("web"), null, List.of(), null, clusters);
    }

    void place(MoveCause cause, String... clusters) {
        place(APP.component("web"), cause, List.of(), null, clusters);
    }

    void place(
            ComponentKey component,
            @Nullable MoveCause cause,
            List<MeasuredTraffic> traffic,
            @Nullable Resources scaled,
            String... clusters) {
        Stamp stamp = new Stamp(1, 1);
        List<Placement.PlacedCopy> copies = Stream.of(clusters)
                .map(cluster -> TestRecords.placedCopy(cluster, CopyState.Serving, stamp, 1, 1, "test"))
                .toList();
        Placement placement =
                new Placement(component, stamp, 1, false, copies, null, now, null, cause, traffic, scaled, null, null);
        score.onPlacement(placement);
        run(estimator.changed(component.application(), placement, now));
    }

    void cluster(String name, double price, @Nullable Double carbon) {
        ClusterProfile model = PaperTestbed.profile(Tier.fog, PaperTestbed.Kind.energy);
        Map<String, Fact> facts = new TreeMap<>(model.facts());
        facts.remove(Metric.COST.id());
        put(facts, Metric.POWER, 2000);
        put(facts, Metric.ENERGY_PRICE, price);
        if (carbon != null) {
            put(facts, Metric.CARBON, carbon);
        }
        score.onProfile(
                ClusterProfile.builder(name)
                        .registered(true)
                        .tier(Tier.fog)
                        .ready(true)
                        .facts(facts)
                        .capacity(model.capacity())
                        .incarnation("i")
                        .sequence(1)
                        .build(),
                1);
    }

    private static void put(Map<String, Fact> facts, Metric metric, double value) {
        facts.put(
                metric.id(),
                Fact.builder(value, metric.unit(), FactState.Fresh, "declared").build());
    }

    void run(List<StreamEffect> effects) {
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

    List<HistoryRecord.Total> totals() {
        return records.stream().flatMap(record -> record.totals().stream()).toList();
    }

    List<HistoryRecord.Move> moves() {
        return records.stream()
                .flatMap(record -> Stream.ofNullable(record.move()))
                .toList();
    }

    EstimatedConsumption used() {
        return totals().stream()
                .map(HistoryRecord.Total::used)
                .reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus);
    }

    EstimatedConsumption saved() {
        return totals().stream()
                .map(total -> Objects.requireNonNullElse(total.baseline(), total.used())
                        .minus(total.used()))
                .reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus);
    }

    void change(String cluster, UnaryOperator<ClusterProfile> change) {
        score.onProfile(change.apply(score.core().profileOf(cluster).orElseThrow()), 1);
    }

    void set(String cluster, Metric metric, double value) {
        set(
                cluster,
                metric,
                Fact.builder(value, metric.unit(), FactState.Fresh, "declared").build());
    }

    void set(String cluster, Metric metric, Fact fact) {
        change(cluster, profile -> {
            Map<String, Fact> facts = new TreeMap<>(profile.facts());
            facts.put(metric.id(), fact);
            return profile.withFacts(facts);
        });
    }

    EstimatedConsumption savedBy(SavingPart part) {
        return totals().stream()
                .flatMap(total -> Stream.ofNullable(total.savedBy().get(part)))
                .reduce(new EstimatedConsumption(Map.of("EUR", 0.0), 0.0, 0.0), EstimatedConsumption::plus);
    }

    UsageNotes notes() {
        return totals().stream()
                .flatMap(total -> Stream.ofNullable(total.notes()))
                .reduce(UsageNotes.NONE, UsageNotes::plus);
    }

    /** Returns the comparisons in one unit. */
    List<FixedClusterComparison> fixed(String unit) {
        return totals().stream()
                .flatMap(total -> total.fixed().stream())
                .filter(fixed -> fixed.unit().equals(unit))
                .toList();
    }

    /** Returns how much more the application would have used in a cluster; NaN = a period does not list the cluster. */
    double extraIn(String cluster, String unit) {
        return fixed(unit).stream()
                .mapToDouble(fixed -> fixed.extra().getOrDefault(cluster, Double.NaN))
                .sum();
    }
}
