package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.topic.Topics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricReadingChecksTest {

    private final Fixture fixture = Fixture.healthy();

    private void has(String metric, Fact fact) {
        ClusterProfile profile = PaperTestbed.profiles().get(0);
        fixture.put(Topics.CLUSTER_PROFILES, profile.cluster(), with(profile, metric, fact));
    }

    private static ClusterProfile with(ClusterProfile profile, String metric, Fact fact) {
        Map<String, Fact> facts = new HashMap<>(profile.facts());
        facts.put(metric, fact);
        return profile.withFacts(facts);
    }

    private List<String> findings() {
        return fixture.diagnosis().findings().stream()
                .filter(finding -> finding.area() == Finding.Area.signals)
                .map(finding -> finding.level() + ": " + finding.found())
                .toList();
    }

    @Test
    void namesASilentSourceAndItsCauseAlsoBehindAnotherValue() {
        Fact silent = Fact.unknown("W", "meter", "source meter has no value: HTTP 401");
        has(
                "power.node",
                Fact.builder(90.0, "W", FactState.Fresh, "label").build().withOverriddenReading(silent));

        assertThat(fixture.complaints())
                .satisfiesExactly(warning(Area.signals, RunbookEntry.SOURCE_SILENT, "power.node", "meter", "HTTP 401"));
    }

    @Test
    void namesCurrenciesThatLackARate() {
        has("cost.node", Fact.builder(1.0, "USD/h", FactState.Fresh, "declared").build());
        assertThat(fixture.complaints())
                .satisfiesExactly(warning(Area.signals, RunbookEntry.VALUES_NOT_COMPARABLE, "EUR", "USD"));
    }

    @Test
    void repeatsARecentRefusal() {
        fixture.event("ReadingRefused", null, "The reading is refused.");
        assertThat(fixture.complaints())
                .satisfiesExactly(warning(Area.signals, RunbookEntry.READING_REFUSED, "The reading"));

        fixture.secondsLater(3600);
        assertThat(findings()).isEmpty();
    }

    @Test
    void namesAClusterWithoutANodePriceUnlessItIsOwned() {
        ClusterProfile bare = PaperTestbed.profiles().get(0).withFacts(Map.of());
        fixture.put(Topics.CLUSTER_PROFILES, bare.cluster(), bare);
        assertThat(fixture.complaints())
                .satisfiesExactly(
                        warning(Area.signals, RunbookEntry.VALUES_NOT_COMPARABLE, "node price", bare.cluster()));
        fixture.put(Topics.CLUSTER_PROFILES, bare.cluster(), bare.withLabels(Map.of(Billing.LABEL, Billing.OWNED)));
        assertThat(findings()).isEmpty();
    }

    @Test
    void acceptsThatNoClusterHasANodePrice() {
        PaperTestbed.profiles()
                .forEach(one -> fixture.put(Topics.CLUSTER_PROFILES, one.cluster(), one.withFacts(Map.of())));
        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"cost.gpu, GBP/h", "cost.egress.us, GBP/GB", "energy.price, GBP/kWh"})
    void namesTheCurrencyOfAnyPrice(String metric, String unit) {
        has(metric, Fact.builder(1.0, unit, FactState.Fresh, "declared").build());
        assertThat(findings()).singleElement().asString().contains(" and GBP (");
    }

    @ParameterizedTest
    @CsvSource({"Direct, look cleaner", "Marginal, not compared"})
    void namesUnlikeKindsOfCarbon(CarbonKind kind, String effect) {
        Fact carbon =
                Fact.builder(100.0, "gCO2eq/kWh", FactState.Fresh, "declared").build();
        ClusterProfile other = PaperTestbed.profiles().get(1);
        fixture.put(
                Topics.CLUSTER_PROFILES,
                other.cluster(),
                with(other, "carbon.intensity", carbon.withKind(CarbonKind.LifeCycle)));
        assertThat(findings()).isEmpty();
        has("carbon.intensity", carbon.withKind(kind));
        assertThat(findings()).singleElement().asString().contains("life-cycle (" + other.cluster(), kind.id(), effect);
    }
}
