package io.qonnect.admission.reading;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadingOfNodesTest {
    private static ReadResult<Reading> read(String fields) {
        return ReadingParser.read(("{source: bill, " + fields + "}").getBytes(UTF_8), Instant.EPOCH);
    }

    @Test
    void readsTheLabelsOfNodes() {
        assertThat(read("selector: {}, nodes: {disk: ssd}, metric: cost.core, value: 0.03 USD/h")
                        .orElseThrow()
                        .subject()
                        .nodes())
                .isEqualTo(Map.of("disk", "ssd"));
    }

    @Test
    void noLabelMeansAllNodes() {
        assertThat(read("cluster: a, nodes: {}, metric: cost.node, value: 1 EUR/h")
                        .orElseThrow()
                        .subject())
                .isEqualTo(ReadingSubject.cluster("a"));
    }

    /** The key under which Assess stores a series is a hash of this text. */
    @Test
    void subjectWithoutNodesIsWrittenAsReleased() {
        assertThat(Json.text(ReadingSubject.cluster("a"))).isEqualTo("{\"cluster\":\"a\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster: a, nodes: {a: b}, metric: carbon.intensity, value: 30 g/kWh",
                "cluster: a, nodes: {a: b}, metric: power.node, value: 30 W",
                "component: shop/web, nodes: {a: b}, metric: service.latency.p95, value: 3 ms",
                "cluster: a, nodes: [n1], metric: cost.node, value: 1 EUR/h",
                "cluster: a, nodes: {a: a, b: a, c: a, d: a, e: a, f: a, g: a, h: a, i: a}, metric: cost.node, value: 1 EUR/h"
            })
    void refusesNodesThatCannotApply(String fields) {
        assertThat(read(fields).sentences()).singleElement().asString().contains("nodes");
    }
}
