package io.qonnect.client.status.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.changes.input.MetricReadingWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.sources.SourceLister;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class IgnoredInputTest {
    private static final String CARBON = Metric.CARBON.id();
    private static final Fact READING = Fact.builder(90.0, "gCO2eq/kWh", FactState.Fresh, "grid")
            .observedAt(Instant.EPOCH)
            .build();
    private static final Fact DECLARED =
            Fact.builder(380.0, "gCO2eq/kWh", FactState.Fresh, "declared").build();

    @Test
    void weightWithoutAnyValueHasNoEffect() {
        assertThat(IgnoredInput.ofApplication(weighing(Objective.carbon), view(facts -> facts.remove(CARBON))))
                .containsExactly(WarningCode.WEIGHT_WITHOUT_VALUES.of("carbon", CARBON));
    }

    @Test
    void weightOfAValueThatIsTheSameEverywhereHasNoEffect() {
        Fact latency = Fact.builder(5.0, "ms", FactState.Fresh, "declared").build();
        FederationView alike = view(facts -> facts.put(Metric.LATENCY.id(), latency));

        assertThat(IgnoredInput.ofApplication(weighing(Objective.latency), alike))
                .containsExactly(WarningCode.WEIGHT_OF_EQUAL_VALUES.of("latency"));
    }

    @Test
    void nothingIsSaidOfWeightsThatCountOrThatNobodyWrote() {
        ApplicationSpec unweighted = web(ClusterAffinity.ANY)
                .only(Objective.cost)
                .weight(Objective.energy, 1)
                .weight(Objective.performance, 1)
                .build();

        assertThat(IgnoredInput.ofApplication(weighing(Objective.cost), view(facts -> {})))
                .isEmpty();
        assertThat(IgnoredInput.ofApplication(unweighted, view(Map::clear))).isEmpty();
        assertThat(IgnoredInput.ofApplication(weighing(Objective.carbon), new FederationView()))
                .isEmpty();
    }

    @Test
    void preferredLimitOnAValueThatNobodyHasHasNoEffect() {
        ApplicationSpec spec = web(ClusterAffinity.ANY)
                .only(Objective.cost)
                .preferred("water.usage", Constraint.Op.lt, 1, "1 l")
                .build();

        assertThat(IgnoredInput.ofApplication(spec, view(facts -> {})))
                .containsExactly(WarningCode.LIMIT_WITHOUT_VALUES.of("water.usage"));
    }

    @Test
    void misspeltExclusionExcludesNothing() {
        ApplicationSpec spec = web(ClusterAffinity.of(List.of(), Map.of(), List.of("fog-cots", "edge-cost")))
                .only(Objective.cost)
                .build();

        assertThat(IgnoredInput.ofApplication(spec, view(facts -> {})))
                .containsExactly(WarningCode.CLUSTER_UNKNOWN.of("clusterAffinity", "fog-cots", "fog-cost"));
    }

    @Test
    void clusterAndSourceSayThatADeclarationHidesReadings() {
        FederationView view = view(facts -> facts.put(CARBON, DECLARED.withOverriddenReading(READING)));

        assertThat(ClusterStatus.all(view).get(0).ignored())
                .containsExactly(hidden("cloud-cost", "cloud-cost").text());
        assertThat(SourceLister.list(view, List.of(), Instant.EPOCH).get(0).ignored())
                .singleElement()
                .asString()
                .contains("and 4 more,");
    }

    @Test
    void estimateThatStandsInForASilentSourceHidesNothing() {
        Fact estimate = Fact.estimate(Metric.CARBON, 300, "a region")
                .withOverriddenReading(Fact.unknown("gCO2eq/kWh", "grid", "no value"));

        assertThat(IgnoredInput.ofValues("a", Map.of(CARBON, estimate))).isEmpty();
    }

    @Test
    void declarationSaysWhatItHidesAndWhichPlacesDoNotExist() {
        FederationView view = view(facts -> facts.put(CARBON, READING));
        ClusterRegistration before = Objects.requireNonNull(view.clusters().get("fog-cost"));
        ClusterRegistration after = ClusterRegistrationEditor.apply(
                before,
                Map.of(
                        "carbon",
                        "12 g/kWh",
                        "distance.nowhere",
                        "5 ms",
                        "distance.edge-cost",
                        "5 ms",
                        "cost.egress.mars",
                        "1 EUR/GB",
                        "cost.egress.edge-cost",
                        "1 EUR/GB"));

        assertThat(IgnoredInput.ofDeclaration(before, after, view))
                .containsExactly(
                        WarningCode.CLUSTER_UNKNOWN.of("A distance", "nowhere", ""),
                        hidden("fog-cost", "fog-cost"),
                        WarningCode.PLACE_UNKNOWN.of("cost.egress.mars", "mars"));
        assertThat(IgnoredInput.ofDeclaration(after, after, view)).isEmpty();
    }

    @Test
    void readingIsToldThatItIsHiddenOrReachesNothing() {
        FederationView view = view(facts -> facts.put(CARBON, DECLARED));

        assertThat(warnings("\"metric\":\"carbon.intensity\",\"value\":\"9 g/kWh\",\"selector\":{}", view))
                .containsExactly(hidden(
                        DisplayFormatter.firstNames(
                                view.clusters().keySet().stream().sorted().toList()),
                        "NAME"));
        assertThat(warnings("\"metric\":\"service.latency.p95\",\"value\":\"9 ms\",\"component\":\"shop/web\"", view))
                .containsExactly(WarningCode.READING_WITHOUT_COMPONENT.of("shop", "web"));
        assertThat(warnings(
                        "\"metric\":\"cost.node\",\"value\":\"9 EUR/h\",\"cluster\":\"fog-cost\",\"nodes\":{\"size\":\"xl\"}",
                        view))
                .containsExactly(WarningCode.READING_WITHOUT_NODE.of());
    }

    private static List<Warning> warnings(String fields, FederationView view) {
        byte[] record = ("{\"source\":\"grid\",\"validFor\":\"1h\"," + fields + "}").getBytes(StandardCharsets.UTF_8);
        return MetricReadingWarnings.of(
                ReadingParser.read(record, Instant.EPOCH).orElseThrow(), view);
    }

    private static ApplicationSpec weighing(Objective objective) {
        return web(ClusterAffinity.ANY).only(objective).build();
    }

    private static SpecBuilder web(ClusterAffinity affinity) {
        return new SpecBuilder()
                .component(ComponentSpec.builder("web", 1, Bookinfo.REQUEST)
                        .affinity(affinity)
                        .build());
    }

    /** Returns the paper's nine clusters, with the same change to the values of each. */
    private static FederationView view(Consumer<Map<String, Fact>> change) {
        FederationView view = new FederationView();
        PaperTestbed.registrations()
                .forEach(cluster -> view.accept(
                        TopicRecord.withoutHeaders(Topics.CLUSTERS, 0, 0, 0, cluster.name(), Json.bytes(cluster))));
        for (ClusterProfile profile : PaperTestbed.profiles()) {
            Map<String, Fact> facts = new TreeMap<>(profile.facts());
            change.accept(facts);
            view.accept(TopicRecord.withoutHeaders(
                    Topics.CLUSTER_PROFILES, 0, 0, 0, profile.cluster(), Json.bytes(profile.withFacts(facts))));
        }
        return view;
    }

    private static Warning hidden(String clusters, String named) {
        return WarningCode.READINGS_HIDDEN.of(
                "carbon intensity", "grid", clusters, SuggestedCommandFormatter.PROGRAM, named, CARBON);
    }
}
