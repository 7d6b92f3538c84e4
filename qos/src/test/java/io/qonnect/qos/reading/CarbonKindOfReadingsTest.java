package io.qonnect.qos.reading;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CarbonKindOfReadingsTest {
    private static final Instant NOW = Instant.parse("2026-05-04T10:00:00Z");

    private static ReadResult<Reading> read(String fields) {
        return ReadingParser.read(("{cluster: a, source: grid, " + fields + "}").getBytes(StandardCharsets.UTF_8), NOW);
    }

    private static Reading carbon(String more) {
        return read("metric: carbon.intensity, value: 100 g/kWh" + more).value().orElseThrow();
    }

    private static ReadingSeries series(Reading first) {
        ReadingSeries series = new ReadingSeries(first);
        series.add(first, NOW);
        return series;
    }

    @Test
    void kindReachesTheFactAndSurvivesTheStore() throws UnreadableRecordException {
        byte[] stored = Json.bytes(series(carbon(", kind: life-cycle")).stored());
        ReadingSeries restored = new ReadingSeries(Json.read(stored, ReadingSeries.StoredSeries.class));

        assertThat(Json.text(restored.fact(NOW))).contains("\"kind\":\"life-cycle\"");
        assertThat(restored.fact(NOW.plus(Duration.ofDays(1))).kind())
                .as("stale")
                .isEqualTo(CarbonKind.LifeCycle);
    }

    @Test
    void readingWithoutKindIsStoredAsReleased() {
        ReadingSeries series = series(carbon(""));

        assertThat(Json.text(series.stored()) + Json.text(series.fact(NOW))).doesNotContain("kind");
    }

    @Test
    void sourceThatBeginsToStateItsKindKeepsItsSeries() {
        ReadingSeries series = series(carbon(""));
        Reading direct = carbon(", kind: direct");

        assertThat(series.accepts(direct)).isTrue();
        series.add(direct, NOW);
        assertThat(series.fact(NOW).kind()).isEqualTo(CarbonKind.Direct);
        assertThat(series.accepts(carbon(", kind: marginal"))).isFalse();
    }

    @Test
    void problemOfTheSourceKeepsTheKind() {
        ReadingSeries series = series(carbon(", kind: marginal"));
        series.add(read("metric: carbon.intensity, problem: HTTP 500").value().orElseThrow(), NOW);

        assertThat(series.fact(NOW).kind()).isEqualTo(CarbonKind.Marginal);
    }

    @Test
    void wrongKindsAreRefused() {
        for (String kind : List.of("average", "unknown", "3", "[direct]")) {
            assertThat(read("metric: carbon.intensity, value: 1 g/kWh, kind: " + kind)
                            .sentences())
                    .singleElement()
                    .asString()
                    .contains("life-cycle, direct or marginal");
        }
        assertThat(read("metric: power.node, value: 1 W, kind: direct").sentences())
                .singleElement()
                .asString()
                .contains("only carbon.intensity has a kind");
    }

    @Test
    void kindOfALaterVersionIsRead() throws UnreadableRecordException {
        assertThat(Json.read("\"market\"".getBytes(StandardCharsets.UTF_8), CarbonKind.class))
                .isEqualTo(CarbonKind.UNKNOWN);
    }
}
