package io.qonnect.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.kb.record.Json;
import java.io.*;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests backtests of uneven and incomplete files, and the answers per year, against sums by hand. */
@SuppressWarnings("NullAway.Init")
class BacktestFilesTest {
    private static final String PRICES = "--metric energy.price --unit EUR/MWh --move-time 0s ";

    /** Zone a is better on average, and b in the second hour. */
    private static final String CROSSING = "time,a,b\n00:00,100,400\n01:00,300,100\n";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path folder;

    /** Writes a file whose times of day become times of one day. */
    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replaceAll("\\d\\d:\\d\\d", "2025-06-02T$0Z"));
    }

    private int run(String text, String flags) throws IOException {
        out.getBuffer().setLength(0);
        return Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                ("backtest -o json -f " + write("p.csv", text) + " " + flags).split(" ", 0));
    }

    private JsonNode result(String text, String flags) throws IOException {
        assertThat(run(text, flags)).as("%s", err).isEqualTo(ExitCode.OK);
        return Json.mapper().readTree(out.toString());
    }

    private static void assertFigure(JsonNode result, String pointer, double expected) {
        assertThat(result.at(pointer).asDouble(Double.NaN)).as(pointer).isCloseTo(expected, within(1e-6));
    }

    @Test
    void joinsAnHourlyFileAndOneOfQuarterHours() throws IOException {
        Path quarters = write("x=y.csv", "time,price\n00:00,10\n00:15,10\n00:30,90\n00:45,90\n");
        JsonNode result = result("time,price\n00:00,40\n01:00,0\n", PRICES + "-f south=" + quarters);
        assertThat(result.findValuesAsText("name")).containsExactly("p", "south");
        assertFigure(result, "/bestFixed", 40);
        assertFigure(result, "/mean", 25);
        assertThat(err.toString())
                .contains(
                        "steps of 15 min and 1 h",
                        "the time after 2025-06-02T01:00:00Z, when the values of \"south\" end");
    }

    @Test
    void leavesAGapOutForAllZones() throws IOException {
        String text =
                "time,zone,value\n00:00,a,10\n01:00,a,10\n02:00,a,90\n03:00,a,10\n04:00,a,10\n00:00,b,20\n01:00,b,20\n03:00,b,20\n04:00,b,20\n";
        assertFigure(result(text, PRICES), "/zones/0/mean", 10);
        assertThat(err.toString())
                .contains("1 gap of 60 min in all. The first begins at 2025-06-02T02:00:00Z, in \"b\"");
        assertFigure(result(text, PRICES + "--hold"), "/zones/0/mean", 26);
    }

    @Test
    void holdsASpotPriceUntilItChangesAndDoesNotKnowItAhead() throws IOException {
        String text = "time,region,price\n07:00,a,3\n01:00,a,2\n00:00,a,1\n00:00,b,4\n";
        JsonNode result = result(text, "--metric cost.node --unit USD/h");
        assertFigure(result, "/zones/0/mean", (1 + 6 * 2 + 6 * 3) / 13.0);
        assertFigure(result, "/zones/1/mean", 4);
        assertThat(err.toString()).contains("only from its start");
    }

    @Test
    void movesBeforeAJumpOnlyIfItIsAnnounced() throws IOException {
        String text = "time,a,b\n00:00,10,90\n01:00,10,15\n02:00,35,15\n03:00,35,15\n";
        String flags = "--metric energy.price --unit EUR/MWh --move-time 30m";
        assertFigure(result(text, flags), "/zones/0/shareOfTime", 0.25);
        assertThat(result(text, flags + " --announced false")
                        .at("/zones/0/shareOfTime")
                        .asDouble())
                .isGreaterThanOrEqualTo(0.5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
  time,a/00:00,1/01:00,1                                      | at least two zones
  time,a,b/00:00,1,2                                          | one time only
  time,zone,value/00:00,n,1/01:00,n,1/02:00,n,1/00:00,s,1/01:00,s,1/02:00,S,1 | "S" has values for 60 min
  """)
    void refusesTooLittle(String lines, String message) throws IOException {
        assertThat(run(lines.replace('/', '\n'), PRICES)).isEqualTo(1);
        assertThat(err.toString()).contains(message);
    }

    /** The best zone has the mean 200, the average zone 225, and the rules reach 100. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
  --metric energy.price --unit EUR/MWh --cores 10                      | EUR     | 87.6
  --metric energy.price --unit ct/kWh --cores 0.5 --watts-per-core 4   | EUR     | 17.52
  --metric carbon --unit g/kWh --cores 10 --watts-per-core 5           | kgCO2eq | 43.8
  --metric cost.node --unit USD/day --cores 6 --node-cores 4           | USD     | 54750
  --metric cost.core --unit USD/h --cores 2                            | USD     | 1752000
  """)
    void answersPerYear(String flags, String unit, double following) throws IOException {
        JsonNode result = result(CROSSING, flags + " --move-time 0s");
        assertThat(result.at("/perYear/unit").asText()).isEqualTo(unit);
        assertFigure(result, "/perYear/bestFixed", 2 * following);
        assertFigure(result, "/perYear/savedByFollowing", following);
        assertFigure(result, "/perYear/savedByChoosing", following / 4);
    }

    /** One kB/s for half of a year is 15.768 GB. */
    @Test
    void paysForTrafficAndStaysWhenItEatsTheGain() throws IOException {
        JsonNode little = result(CROSSING, PRICES + "--cores 10 --traffic 10kB/s --egress-price 0.1EUR/GB");
        assertFigure(little, "/perYear/traffic/cost", 15.768);
        assertFigure(little, "/perYear/savedByFollowing", 87.6 - 15.768);
        assertFigure(little, "/perYear/traffic/breakEvenBytesPerSecond", 87.6 / 1.5768 * 1000);
        JsonNode much = result(CROSSING, PRICES + "--cores 10 --traffic 60kB/s --egress-price 0.1EUR/GB");
        assertFigure(much, "/moves", 0);
        assertFigure(much, "/perYear/savedByFollowing", 0);
    }

    @Test
    void showsThePriceOfTrafficBesideTheCarbonThatIsSaved() throws IOException {
        JsonNode result = result(CROSSING, "--metric carbon --unit g/kWh --move-time 0s --cores 10 --traffic 1MB/s");
        assertFigure(result, "/perYear/savedByFollowing", 87.6);
        assertFigure(result, "/perYear/traffic/cost", 15_768 * 0.02);
    }
}
