package io.qonnect.planner.lead;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.quantity.DataRateParser;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.score.ScoreCore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A lead that Score's own core feeds. Every node has four cores, so a core costs a quarter of the node's price. */
final class TrafficFixture {
    LeadFixture lead = new LeadFixture();

    private final ScoreCore score = new ScoreCore();
    private final Map<String, Map<String, Fact>> facts = new TreeMap<>();
    private long offset;
    private long generation;

    /** Adds a cluster or changes its values, such as {@code cost.node=1 EUR/h}. */
    TrafficFixture cluster(String name, String... values) {
        for (String value : values) {
            String[] pair = value.split("=", 2);
            fact(name, pair[0], FactConverter.declared(pair[0], pair[1]));
        }
        return this;
    }

    void fact(String cluster, String metric, Fact fact) {
        if (!facts.containsKey(cluster)) {
            lead.cluster(cluster);
            facts.put(
                    cluster,
                    new TreeMap<>(Map.of(
                            Metric.CPU.id(),
                            FactConverter.declared(Metric.CPU.id(), "4000m"),
                            Metric.MEMORY.id(),
                            FactConverter.declared(Metric.MEMORY.id(), "8589934592 B"))));
        }
        Map<String, Fact> own = Objects.requireNonNull(facts.get(cluster));
        own.put(metric, fact);
        score.advance(Instant.EPOCH.plusSeconds(++offset));
        score.advanceProfileOffset(offset);
        score.putProfile(ClusterProfile.builder(cluster)
                .registered(true)
                .tier(Tier.edge)
                .ready(true)
                .facts(own)
                .capacity(new Capacity(1, LeadFixture.NODE, Resources.ZERO, LeadFixture.NODE, null, false))
                .incarnation("i")
                .sequence(1)
                .build());
    }

    /** Returns a component that may run in the named clusters, or in any if none is named. */
    static ComponentSpec component(String name, int millicores, String... clusters) {
        return ComponentSpec.builder(name, 1, new Resources(millicores, 0, 0, 1))
                .affinity(ClusterAffinity.of(List.of(clusters), Map.of(), List.of()))
                .build();
    }

    /** Returns the component with a further call; {@code traffic} is null if the call states none. */
    static ComponentSpec calling(ComponentSpec caller, String target, @Nullable String traffic) {
        StatedTraffic stated =
                traffic == null ? null : new StatedTraffic(new StatedTraffic.Rate(rate(traffic), traffic), null, null);
        return caller.withConnectivity(Stream.concat(
                        caller.connectivity().stream(),
                        Stream.of(TestRecords.dependency(target, target + "-service", 80)
                                .withTraffic(stated)))
                .toList());
    }

    static SpecBuilder byCost(ComponentSpec... components) {
        return new SpecBuilder()
                .components(List.of(components))
                .only(Objective.cost)
                .algorithm(RankingAlgorithm.Proportional);
    }

    void publish(SpecBuilder spec) {
        Wish wish = spec.wish(LeadFixture.APP, ++generation);
        lead.wish(wish);
        score.putWish(wish);
        score.score(LeadFixture.APP, true).ifPresent(this::deliver);
        settle();
    }

    /** Lets Score, the lead and the agents work until none has anything left to do. */
    void settle() {
        for (int round = 0; round < 10; round++) {
            int decisions = lead.log.size();
            rescore();
            lead.settle();
            if (lead.log.size() == decisions) {
                return;
            }
        }
        throw new AssertionError("the components keep moving: " + lead.states());
    }

    /** Gives the lead the sheets that Score publishes by now. */
    void rescore() {
        score.advance(Instant.EPOCH.plusSeconds(++offset));
        score.putDecision(LeadFixture.APP, lead.decision());
        while (score.hasPendingWork()) {
            score.scoreNext().ifPresent(this::deliver);
        }
    }

    ScoreSheet sheet() {
        return score.sheetOf(LeadFixture.APP);
    }

    private void deliver(ScoreSheet sheet) {
        lead.give(new LeadInput.SheetRead(
                Json.tryRead(Json.bytes(sheet), ScoreSheet.class).orElseThrow()));
        lead.drain();
    }

    /** Delivers a reading about the component web. */
    void measure(@Nullable String cluster, String metric, String traffic, Duration validFor) {
        lead.give(new LeadInput.ServiceLevelRead(new ServiceReading(
                LeadFixture.APP.component("web"), cluster, metric, rate(traffic), validFor.toSeconds(), "istio")));
        lead.drain();
        settle();
    }

    private static double rate(String text) {
        return DataRateParser.parse(text).value().orElseThrow();
    }

    /** Returns the chosen clusters, such as {@code db@a web@b}. */
    String places() {
        return places(lead.decision());
    }

    /** Returns every placement that was chosen, in order. */
    List<String> history() {
        List<String> history = new ArrayList<>();
        lead.log.stream()
                .filter(decision -> !decision.choices().isEmpty())
                .map(TrafficFixture::places)
                .forEach(places -> {
                    if (history.isEmpty() || !history.getLast().equals(places)) {
                        history.add(places);
                    }
                });
        return history;
    }

    private static String places(Decision decision) {
        return decision.choices().stream()
                .map(choice -> choice.component() + "@" + choice.cluster())
                .collect(Collectors.joining(" "));
    }

    List<String> why(String component) {
        return Objects.requireNonNull(lead.decision().choice(component)).why();
    }
}
