package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page Savings, against a gateway with recorded topics. */
@Tag("slow")
class ConsoleSavingsIT {
    private static final String DAY = """
            {"at": "%s", "totals": [
             {"application": "shop/old", "seconds": 300, "used": {"money": {"EUR": 30}}, "baseline": {"money": {"EUR": 40}}},
             {"application": "shop/web", "seconds": 86400,
              "used": {"money": {"EUR": 3}, "grams": 210}, "baseline": {"money": {"EUR": 4}, "grams": 480},
              "savedBy": {"gain": {"money": {"EUR": 1.5}, "grams": 270}, "forced": {"money": {"EUR": -0.5}},
                          "attributed": {"money": {"EUR": 0.9}}},
              "traffic": {"gigabytes": 3, "money": {"EUR": 0.06}},
              "fixed": [{"group": "a", "unit": "EUR", "extra": {"north": 1, "<b>west": 0.2}},
                        {"group": "a", "unit": "g", "extra": {"north": 270}, "others": 40}],
              "notes": {"leftInelastic": ["north"], "stale": {"carbon": ["south"]}}}],
             "move": {"component": "shop/web/ui", "from": "south", "to": "west", "seconds": 12, "reason": "", "cause": "Failover"}}
            """;

    @Test
    void saysWhereTheSavingComesFromAndWhatItRestsOn() throws IOException {
        try (RecordedGateway gateway = new RecordedGateway();
                Browser browser = new Browser()) {
            gateway.add(Topics.HISTORY, "totals", Json.mapper().readTree(DAY.formatted(gateway.now())));

            open(browser, gateway);

            browser.awaitText("[aria-label='Money']", "saved a month", "from 1 day of history");
            browser.awaitText("[aria-label='By application']", "45.6 EUR saved", "1 outage avoided");
            browser.awaitText("[aria-label='By month']", "Outages avoided");
            browser.awaitText(
                    "[aria-label='Where the saving comes from']",
                    "By forced moves 1 move in this time · Failover 1 0.5 EUR more",
                    "not elastic: north",
                    "<b>west for money",
                    "at least 40 g saved");
            browser.awaitText(
                    "[aria-label='Per month']", "Projected from", "By moves for gain 45.6", "at least 1.22 kg");
            browser.awaitText("main", "3 GB for 0.06 EUR", "which were stale: south");
            browser.assertAccessible();
            browser.width(375);
            browser.assertAccessible();
            assertThat(browser.errors()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 4.000000000000001", "1, 1e15", "15, 3"})
    void fitsOnAPhoneWithChartsAndManyTeams(int nameRepeats, String baseline) throws IOException {
        String totals = IntStream.range(0, 60)
                .mapToObj(team ->
                        "{'application': '%s-%d/web', 'seconds': 300, 'used': {'money': {'EUR': 4}}, 'baseline': {'money': {'EUR': %s}}}"
                                .formatted("team".repeat(nameRepeats), team, baseline))
                .collect(Collectors.joining(", "));
        try (RecordedGateway gateway = new RecordedGateway();
                Browser browser = new Browser()) {
            for (int hours = 2; hours >= 0; hours--) {
                String record =
                        "{'at': '%s', 'totals': [%s]}".formatted(gateway.now().minus(Duration.ofHours(hours)), totals);
                gateway.add(Topics.HISTORY, "totals", Json.mapper().readTree(record.replace('\'', '"')));
            }
            open(browser, gateway);
            browser.element(".chart canvas");

            browser.width(375);

            browser.assertAccessible();
        }
    }

    private static void open(Browser browser, RecordedGateway gateway) {
        browser.driver().executeCdpCommand("Network.enable", Map.of());
        browser.driver()
                .executeCdpCommand(
                        "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Bearer admin")));
        browser.open("http://127.0.0.1:" + gateway.port() + "/savings");
    }
}
