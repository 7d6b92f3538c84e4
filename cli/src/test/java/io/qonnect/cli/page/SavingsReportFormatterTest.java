package io.qonnect.cli.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavingsReportFormatterTest {

    private static final List<String> HISTORY = List.of("""
            {"at": "2026-05-04T06:00:21Z", "move": {"component": "shop/web/ui", "from": "north", "to": "south",
             "seconds": 21.4, "reason": "cheaper", "cause": "Gain"}}
            """, """
            {"at": "2026-05-04T09:00:00Z", "move": {"component": "shop/web/ui", "from": "south", "to": "west",
             "seconds": 12, "reason": "south is lost", "cause": "Failover"}}
            """, """
            {"at": "2026-05-04T10:00:00Z", "totals": [
             {"application": "shop/web", "seconds": 86400,
              "used": {"money": {"EUR": 3.1}, "wattHours": 1250, "grams": 210},
              "baseline": {"money": {"EUR": 4.0}, "wattHours": 1200, "grams": 480},
              "savedBy": {"gain": {"money": {"EUR": 1.0}, "wattHours": -40, "grams": 285},
                          "forced": {"money": {"EUR": -0.1}, "wattHours": -10, "grams": -15},
                          "attributed": {"money": {"EUR": 0.96}, "wattHours": -20, "grams": 108}},
              "traffic": {"gigabytes": 3, "money": {"EUR": 0.06}},
              "fixed": [{"group": "a", "unit": "EUR", "extra": {"north": 0.9, "west": 0.2}},
                        {"group": "a", "unit": "Wh", "extra": {"north": -50, "west": 30}},
                        {"group": "a", "unit": "g", "extra": {"north": 270, "west": 40}}],
              "notes": {"leftInelastic": ["north"], "estimated": {"energy": ["west"]}}},
             {"application": "shop/search", "seconds": 86400, "used": {"money": {"EUR": 0.8}},
              "fixed": [{"group": "a", "unit": "EUR", "extra": {"east": 0}}],
              "unknown": {"carbon": ["east"]}}]}
            """);

    @Test
    void leavesOutAShareThatIsRoundedToZero() {
        assertThat(SavingsReportFormatter.share(-0.04, 100.0)).isEmpty();
        assertThat(SavingsReportFormatter.share(-0.06, 100.0)).isEqualTo(" (-0.1 %)");
    }

    @Test
    void printsWhatTheManualShows() throws IOException {
        String text = SavingsReportFormatter.text(savings(), false);
        assertThat(text).contains("Estimates", "0.9 EUR (22.5 %)", "-50 Wh (-4.2 %)", "carbon in east");
        assertThat(Files.readString(Path.of("../docs/reference/savings.md"))).contains(text);
    }

    @Test
    void keepsEveryAmountInANarrowTerminal() {
        String text = SavingsReportFormatter.text(savings(), true, 60);
        assertThat(text).contains("0.2 EUR (4.9 %)", "40 g (16.0 %)", "118.6 EUR", "-1.521 kWh", "1.217 kg");
    }

    @Test
    void listsMoves() throws IOException {
        assertThat(SavingsReportFormatter.text(savings(), true))
                .containsPattern("2026-05-04T06:00:21Z +ui +north +south +21.4 s +gain");
        assertThat(Json.mapper()
                        .readTree(DisplayFormatter.json(savings()))
                        .at("/moves/0/component")
                        .asText())
                .isEqualTo("shop/web/ui");
    }

    @Test
    void saysWhatAShortAndBoundedHistoryCannotTell() {
        String text = SavingsReportFormatter.text(savings(List.of("""
            {"at": "2026-05-04T10:00:00Z", "totals": [
             {"application": "shop/old", "seconds": 300, "used": {"wattHours": 5}, "baseline": {"wattHours": 7}},
             {"application": "shop/web", "seconds": 300, "used": {"grams": 10},
              "fixed": [{"group": "a", "unit": "g", "extra": {"north": -2}, "others": -1, "atLeast": ["north"]}],
              "notes": {"stale": {"carbon": ["north"]}}}]}
            """)), false);
        assertThat(text)
                .doesNotContain("Best fixed cluster in hindsight", "PER MONTH")
                .contains(
                        "a monthly figure needs a day of history",
                        "at least -2 g",
                        "last known value: carbon in north",
                        "at least in part: energy")
                .containsPattern("of unknown cause +unknown +2 Wh");
    }

    private static Savings savings() {
        return savings(HISTORY);
    }

    private static Savings savings(List<String> history) {
        SavingsAggregator fold = new SavingsAggregator(Instant.parse("2026-05-03T10:00:00Z"), application -> true);
        history.forEach(
                json -> fold.accept(TopicRecord.withoutHeaders(Topics.HISTORY, 0, 0, 0, null, json.getBytes(UTF_8))));
        return fold.savings();
    }

    @Test
    void listsWhatEachTeamSavedInEachMonth() throws IOException {
        String text = SavingsTeamFormatter.byMonth(savings(), Integer.MAX_VALUE);

        assertThat(text).containsPattern("2026-05 +24 h +shop +1 +1 EUR saved \\(20.8 %\\) +40 Wh more");
        assertThat(Files.readString(Path.of("../docs/reference/savings.md"))).contains(text);
    }

    @ParameterizedTest
    @CsvSource({
        "0.00003524, g, 35.24 µg",
        "-0.0114, Wh, -11.4 mWh",
        "1000, g, 1 kg",
        "2.5e6, g, 2.5 t",
        "7e12, Wh, 7000000 MWh",
        "0, g, 0 g",
        "0.047, EUR, 0.047 EUR"
    })
    void anAmountHasTheUnitThatSuitsIt(double value, String unit, String text) {
        assertThat(SavingsReportFormatter.amount(value, unit)).isEqualTo(text);
    }
}
