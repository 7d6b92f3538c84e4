package io.qonnect.admission.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that values which older versions would reject are stored in a field that those versions ignore. */
class MoreFactsTest {

    @Test
    void keepsDollarsOutOfTheFactsOfARegistration() throws UnreadableRecordException {
        ClusterRegistration read = ClusterReader.read(
                        "a",
                        "{name: a, tier: edge, facts: {cost.node: $0.10/h, power.node: \"1,5 kW\"}}"
                                .getBytes(StandardCharsets.UTF_8))
                .orElseThrow();

        assertThat(Json.text(read))
                .contains("\"facts\":{\"power.node\":\"1500 W\"}", "\"moreFacts\":{\"cost.node\":\"0.1 USD/h\"}");
        assertThat(Json.read(Json.bytes(read), ClusterRegistration.class)).isEqualTo(read);
        assertThat(ClusterReader.read("a", Json.bytes(read)).orElseThrow()).isEqualTo(read);
    }

    @Test
    void letsAPriceWinThatAnOlderToolHasDeclaredSince() {
        byte[] both = "{name: a, tier: edge, facts: {cost.node: 2 EUR/h}, moreFacts: {cost.node: 1 USD/h}}"
                .getBytes(StandardCharsets.UTF_8);
        assertThat(ClusterReader.read("a", both).orElseThrow().facts())
                .containsExactly(Map.entry("cost.node", "2 EUR/h"));
    }

    @Test
    void keepsNegativeValuesAndDollarsOutOfTheFactsOfAProfile() throws UnreadableRecordException {
        ClusterProfile profile = PaperTestbed.profiles()
                .get(0)
                .withFacts(Map.of(
                        "cost.node",
                        fact(1, "USD/h"),
                        "energy.price",
                        fact(-0.01, "EUR/kWh"),
                        "power.node",
                        fact(3, "W")));
        JsonNode written = Json.mapper().valueToTree(profile);

        assertThat(written.path("facts").fieldNames()).toIterable().containsExactly("power.node");
        assertThat(Json.read(Json.bytes(profile), ClusterProfile.class)).isEqualTo(profile);
    }

    private static Fact fact(double value, String unit) {
        return Fact.builder(value, unit, FactState.Fresh, "declared").build();
    }
}
