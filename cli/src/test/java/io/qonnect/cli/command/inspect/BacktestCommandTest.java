package io.qonnect.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacktestCommandTest {
    private static final String EXAMPLE = "-f ../examples/backtest/prices.csv ";
    private static final String PRICES = "--metric energy.price --unit EUR/MWh --move-time 30m";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int backtest(String arguments) {
        return Main.run(new PrintWriter(out), new PrintWriter(err), ("backtest " + arguments).split(" "));
    }

    @Test
    void rulesComeCloseToTheOptimumOfTheExample() throws IOException {
        assertThat(backtest(EXAMPLE + PRICES + " -o json")).as("%s", err).isEqualTo(ExitCode.OK);
        JsonNode result = Json.mapper().readTree(out.toString());
        assertThat(result.path("bestFixedZone").asText()).isEqualTo("hydro");
        assertThat(result.path("mean").asDouble())
                .isBetween(
                        result.path("optimum").asDouble(),
                        result.path("bestFixed").asDouble());
        assertThat(result.path("shareOfSaving").asDouble()).isGreaterThan(0.95);
        assertThat(result.path("moves").asDouble())
                .isBetween(1.0, 1.15 * result.path("optimumMoves").asInt());
    }

    @Test
    void printsWhatTheManualShows() throws IOException {
        assertThat(backtest(EXAMPLE + PRICES)).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("bestFixed");
        assertThat(Files.readString(Path.of("../docs/reference/savings.md"))).contains(out.toString());
    }

    @Test
    void printsTheYearThatTheManualShows() throws IOException {
        assertThat(backtest(EXAMPLE + PRICES + " --cores 100 --traffic 100kB/s"))
                .isEqualTo(ExitCode.OK);
        String text = out.toString();
        assertThat(Files.readString(Path.of("../docs/reference/savings.md")))
                .contains(text.substring(text.indexOf("PER YEAR"), text.indexOf("\nZONE ")))
                .contains(err.toString().replace("../", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --metric energy.price --unit EUR                  | --unit is "EUR"
        --metric energy.prise --unit EUR/MWh              | energy.price
        --metric bandwidth --unit Gbit/s                  | less is better
        --metric carbon --unit g/kWh --move-time 30       | --move-time is "30"
        --metric carbon --unit g/kWh --time-zone Atlantis | --time-zone is "Atlantis"
        --metric carbon --unit g/kWh --where zone         | COLUMN=VALUE
        --metric carbon --unit g/kWh --median-of 0s       | --median-of
        --metric carbon --unit g/kWh --traffic 1kB/s      | --cores 16
        --metric carbon --unit g/kWh --cores NaN          | --cores is NaN
        --metric carbon --unit g/kWh --cores 1 --traffic 5 | --traffic is "5"
        --metric water.usage --unit l --cores 1           | energy.price
        --metric cost.node --unit USD/h --cores 1         | --node-cores 2
        --metric energy.price --unit JPY/kWh --cores 1 --traffic 1kB/s | JPY/GB
        --metric energy.price --unit EUR/kWh --cores 1 --egress-price 1USD/GB | EUR/GB
        """)
    void refusesWrongFlags(String flags, String message) {
        assertThat(backtest(EXAMPLE + flags)).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void namesTheFileAndTheLineOfABadValue(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("p.csv"), "time,a,b\n2025-03-01,1,2\n2025-03-02,1,#REF!\n");
        assertThat(backtest("-f " + file + " " + PRICES)).isEqualTo(1);
        assertThat(err.toString()).contains("p.csv:3: The value of \"b\" is \"#REF!\"");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void refusesAValueThatTheMetricCannotHave() {
        assertThat(backtest(EXAMPLE + "--metric carbon --unit g/kWh")).isEqualTo(1);
        assertThat(err.toString()).contains("The value at 2025-06-02T");
    }

    /**
     * The old copy keeps running during a move. Moving before the price of the old zone jumps is therefore cheaper than
     * moving after the jump.
     */
    @Test
    void leavesAZoneBeforeItsPublishedPriceJumps(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("p.csv"), """
            time,a,b
            2025-03-01T00:00Z,0,90
            2025-03-01T01:00Z,0,10
            2025-03-01T02:00Z,200,10
            2025-03-01T03:00Z,200,10
            """);
        assertThat(backtest("-f " + file + " " + PRICES + " -o json")).isEqualTo(ExitCode.OK);
        assertThat(Json.mapper().readTree(out.toString()).path("mean").asDouble())
                .isEqualTo(7.5);
    }
}
