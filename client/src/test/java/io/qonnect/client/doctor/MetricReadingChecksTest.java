package io.qonnect.client.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricReadingChecksTest {

    private final Fixture fixture = Fixture.healthy();

    private void has(String metric, Fact fact) {
        ClusterProfile profile = PaperTestbed.profiles().get(0);
        fixture.put(Topics.CLUSTER_PROFILES, profile.cluster(), profile.withFacts(Map.of(metric, fact)));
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
        has("power.node", new Fact(90.0, "W", FactState.Fresh, "label", null, null).withOverriddenReading(silent));

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("warning: power.node of ")
                .endsWith(": source meter has no value: HTTP 401.");
    }

    @Test
    void namesCurrenciesThatLackARate() {
        has("cost.node", new Fact(1.0, "USD/h", FactState.Fresh, "declared", null, null));
        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("warning: Prices are in EUR (")
                .contains(" and USD (");
    }

    @Test
    void repeatsARecentRefusal() {
        fixture.event("ReadingRefused", null, "The reading is refused.");
        assertThat(findings()).containsExactly("warning: The reading is refused.");

        fixture.secondsLater(3600);
        assertThat(findings()).isEmpty();
    }
}
