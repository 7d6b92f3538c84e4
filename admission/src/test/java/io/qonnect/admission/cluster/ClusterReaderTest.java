package io.qonnect.admission.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.quantity.ElasticCapacityParser;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterReaderTest {
    private static final String EDGE = """
            name: edge-1
            tier: edge
            region: Europe_Berlin
            gatewayAddress: 10.0.0.7
            labels: {zone: b}
            facts: {cost.node: 0.0042 EUR/h, some.later.metric: "7 x"}
            cordoned: true
            colour: {of: newer version}
            """;

    @Test
    void readsARegistrationAndKeepsWhatItDoesNotKnow() throws UnreadableRecordException {
        ClusterRegistration edge = ClusterReader.read("edge-1", bytes(EDGE)).orElseThrow();
        assertThat(edge.tier()).isEqualTo(Tier.edge);
        assertThat(edge.cordoned()).isTrue();
        assertThat(edge.facts()).isEqualTo(Map.of("cost.node", "0.0042 EUR/h", "some.later.metric", "7 x"));
        assertThat(Json.text(edge)).contains("\"colour\":{\"of\":\"newer version\"}");
        assertThat(Json.read(Json.bytes(edge), ClusterRegistration.class)).isEqualTo(edge);
        assertThat(ClusterReader.read(null, Json.bytes(edge)).orElseThrow()).isEqualTo(edge);
    }

    @Test
    void namesEveryProblemAtOnce() {
        String bad = """
                name: edge-1
                tier: mist
                gatewayAddress: http://x:80
                labels: {zone: 3}
                facts: {cost.node: 1 EUR, power.node: abc, network.bandwidth: 5, power.nod: 3 W}
                cordoned: maybe
                """;
        assertThat(ClusterReader.read("edge-2", bytes(bad)).sentences())
                .satisfiesExactly(
                        s -> assertThat(s).contains("name is \"edge-1\"; it must be the record's key"),
                        s -> assertThat(s).contains("tier is \"mist\"; it must be cloud, fog or edge"),
                        s -> assertThat(s).contains("gatewayAddress is \"http://x:80\"; it must be a host name"),
                        s -> assertThat(s).contains("labels.zone is 3; it must be text"),
                        s -> assertThat(s).contains("facts[\"cost.node\"] is \"1 EUR\"; it must be a price per hour"),
                        s -> assertThat(s).contains("facts[\"power.node\"] is \"abc\"; it must be a number"),
                        s -> assertThat(s).contains("facts[\"network.bandwidth\"] is \"5\", a number without a unit"),
                        s -> assertThat(s).contains("Write \"power.node\" if you meant that"),
                        s -> assertThat(s).contains("cordoned is \"maybe\"; it must be true or false"));
    }

    @ParameterizedTest
    @CsvSource({
        "edge-1.example.org, true",
        "10.0.0.7, true",
        "2001:db8::5, true",
        "::ffff:10.0.0.7, true",
        "10.0.0.7:30080, false",
        "edge-1.example.org:80, false",
        "http://10.0.0.7, false",
        "[2001:db8::5]:80, false",
    })
    void takesAGatewayWithoutSchemeAndPort(String address, boolean taken) {
        String edge = "{name: x, tier: edge, gatewayAddress: \"" + address + "\"}";
        assertThat(ClusterReader.read("x", bytes(edge)).isOk()).isEqualTo(taken);
    }

    @Test
    void readsHowFarTheNodesMayGrow() throws UnreadableRecordException {
        String text =
                "{name: gke, tier: cloud, elastic: {maxCpu: 64, maxMemory: 256Gi, nodeCpu: 7910m, ofANewerVersion: 1}}";
        ClusterRegistration gke = ClusterReader.read("gke", bytes(text)).orElseThrow();
        assertThat(gke.elastic()).isEqualTo(new NodeAutoscalingLimits("64", "256Gi", "7910m", null));
        assertThat(ElasticCapacityParser.declaredBy(gke))
                .contains(new ElasticCapacity(64_000, 256L << 30, 7_910, 256L << 30));
        assertThat(Json.read(Json.bytes(gke), ClusterRegistration.class)).isEqualTo(gke);
        assertThat(ClusterReader.read("gke", Json.bytes(gke)).orElseThrow()).isEqualTo(gke);
        assertThat(gke.asCordoned().asOpen()).isEqualTo(gke);
    }

    @Test
    void refusesLimitsOfNodesThatCannotBe() {
        String text = "{name: gke, tier: cloud, elastic: {maxCpu: 0, maxMemorry: 256Gi, nodeCpu: [8], nodeMemory: -1}}";
        assertThat(ClusterReader.read("gke", bytes(text)).sentences())
                .satisfiesExactlyInAnyOrder(
                        s -> assertThat(s)
                                .contains("elastic.maxMemorry is not known")
                                .contains("maxMemory"),
                        s -> assertThat(s).contains("elastic.maxCpu is 0; it must be more than 0"),
                        s -> assertThat(s).contains("elastic.maxMemory"),
                        s -> assertThat(s).contains("elastic.nodeCpu"),
                        s -> assertThat(s).contains("elastic.nodeMemory is \"-1\", negative"));
        assertThat(ClusterReader.read("gke", bytes("{name: gke, tier: cloud, elastic: true}"))
                        .sentences())
                .singleElement()
                .asString()
                .contains("elastic is true; it must be an object");
    }

    @Test
    void refusesGarbage() {
        assertThat(codes("{")).containsExactly("YAML_SYNTAX");
        assertThat(codes("42")).containsExactly("TYPE");
        assertThat(codes("{}")).containsExactly("MISSING", "MISSING");
    }

    private static List<String> codes(String text) {
        return ClusterReader.read("x", bytes(text)).problems().stream()
                .map(Problem::code)
                .toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
