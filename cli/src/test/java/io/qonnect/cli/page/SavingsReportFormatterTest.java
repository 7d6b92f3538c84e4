package io.qonnect.cli.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.history.Savings;
import io.qonnect.client.history.SavingsAggregator;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.TopicRecord;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavingsReportFormatterTest {
    private static final List<String> HISTORY = List.of("""
            {"at": "2026-05-04T06:00:21Z",
             "move": {"component": "shop/web/ui", "from": "north", "to": "south", "seconds": 21.4, "reason": "cheaper"}}
            """, """
            {"at": "2026-05-04T10:00:00Z", "totals": [
             {"application": "shop/web", "seconds": 86400,
              "used": {"money": {"EUR": 3.1}, "wattHours": 1250, "grams": 210},
              "baseline": {"money": {"EUR": 4.0}, "wattHours": 1200, "grams": 480}},
             {"application": "shop/search", "seconds": 86400, "used": {"money": {"EUR": 0.8}},
              "unknown": {"carbon": ["west"], "energy": ["west"]}}]}
            """);

    @Test
    void printsWhatTheManualShows() throws IOException {
        String text = SavingsReportFormatter.text(savings(), false);
        assertThat(text).contains("Estimates", "0.9 EUR (22.5 %)", "-50 Wh (-4.2 %)", "carbon in west");
        assertThat(Files.readString(Path.of("../docs/savings.md"))).contains(text);
    }

    @Test
    void listsMoves() throws IOException {
        assertThat(SavingsReportFormatter.text(savings(), true))
                .containsPattern("2026-05-04T06:00:21Z +ui +north +south +21.4 s");
        assertThat(Json.mapper()
                        .readTree(DisplayFormatter.json(savings()))
                        .at("/moves/0/component")
                        .asText())
                .isEqualTo("shop/web/ui");
    }

    private static Savings savings() {
        SavingsAggregator fold = new SavingsAggregator(Instant.parse("2026-05-03T10:00:00Z"), application -> true);
        HISTORY.forEach(json -> fold.accept(new TopicRecord(Topics.HISTORY, 0, 0, 0, null, json.getBytes(UTF_8))));
        return fold.savings();
    }
}
