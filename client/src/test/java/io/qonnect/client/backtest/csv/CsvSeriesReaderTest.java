package io.qonnect.client.backtest.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.qonnect.client.backtest.MetricSeries;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CsvSeriesReaderTest {
    private static final String LONG = """
        time,zone,value
        2025-03-01T23:00Z,north,1200.5
        2025-03-01T23:00Z,south,-3
        2025-03-02T00:00Z,north,7.25
        2025-03-02T00:00Z,south,8
        """;
    private static final String EXPECTED = "2025-03-01T23:00:00Z PT1H [north, south] [1200.5, -3.0, 7.25, 8.0]";
    private static final String PORTAL = """
        Datum von;Datum bis;Süd [€/MWh] Originalauflösungen;∅ Anrainer [€/MWh];Alt [€/MWh];Nord [€/MWh]
        02.03.2025 00:00;02.03.2025 01:00;-3,00;5,00;-;1.200,50
        02.03.2025 01:00;02.03.2025 02:00;8,00;5,00;-;7,25
        02.03.2025 02:00;02.03.2025 03:00;-;-;-;-
        """;
    private static final CsvSeriesReader PLAIN = new CsvSeriesReader("EUR/MWh", null, List.of(), null);
    private static final CsvSeriesReader BERLIN =
            new CsvSeriesReader("EUR/MWh", ZoneId.of("Europe/Berlin"), List.of(), null);

    private final List<String> notes = new ArrayList<>();

    static Stream<String> sameSeries() {
        return Stream.of(
                LONG,
                LONG.replace("\n", "\r\n"),
                LONG.replace("\n", "\r").strip(),
                LONG.replace(',', '\t'),
                LONG.replace(",", ", "),
                LONG.replace("\n", ",\n") + ",,,\n",
                LONG.replace(',', ';').replace('.', ',').replace("1200", "1\u202f200"),
                LONG.replace("1200.5", "\"1,200.50\"").replace("-3", "\u22123").replace("7.25", "€7.25"),
                LONG.replace("1200.5", "\"1200,5\"").replace("7.25", "\"7,25\""),
                LONG.replace("1200.5", "1.2005E+03").replace("-3", "($3.00)"),
                LONG.replaceAll("[^,\n]+", "\"$0\""),
                LONG.replace("time,zone,value", "Timestamp ,Bidding Zone,Price (EUR/MWh)\nUTC,,EUR/MWh"),
                "sep=,\nPrices, exported\nDate,2025-04-01 10:00\n\n" + LONG + "\nSource: the exchange\n",
                LONG.replace("2025-03-02T00:00Z,north", "time,zone,value\n\n2025-03-02T00:00Z,north"),
                """
                value,note,zone,time
                8,x,south,2025-03-02T00:00Z
                7.25,,north,2025-03-02T00:00Z
                -3,,south,2025-03-01T23:00Z
                1200.5,,north,2025-03-01T23:00Z
                """,
                "Datum;Anfang;Ende;south;north\n01.03.2025;23:00;00:00;-3;1200,5\n02.03.2025;00:00;01:00;8;7,25\n",
                "HourDK,HourUTC,north,south\n2025-03-02 00:00,2025-03-01 23:00,1200.5,-3\n2025-03-02 01:00,2025-03-02 00:00,7.25,8\n",
                ",north,south\n2025-03-01 23:00,1200.5,-3\n2025-03-02 00:00,7.25,8\n");
    }

    @ParameterizedTest
    @MethodSource("sameSeries")
    void readsTheSameSeriesHoweverItIsSaved(String text) {
        assertThat(read(PLAIN, text)).isEqualTo(EXPECTED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2025-03-02T00:00:00.000+01:00       | 2025-03-02 05:30:00+0530
        2025/03/01 23:00 UTC                | 2025-03-02 01:00 CET
        01.03.25 23:00                      | 01.03.25 24:00
        01.03.2025 23:00                    | 02.03.2025
        01/03/2025 23:00                    | 02/03/2025 00:00
        3/1/2025 11:00 PM                   | 3/2/2025 12:00 AM
        Mar 1, 2025 11:00 PM                | 2-Mar-25 0:00
        45717,95833                         | 45718
        1740870000                          | 1740873600000
        01.03.2025 23:00 - 02.03.2025 00:00 | 02.03.2025 00:00 - 02.03.2025 01:00
        """)
    void readsTimes(String first, String second) {
        String text = LONG.replace(',', ';').replace("2025-03-01T23:00Z", first).replace("2025-03-02T00:00Z", second);
        assertThat(read(PLAIN, text)).isEqualTo(EXPECTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "windows-1252"})
    void readsAPortalsFileAndSaysWhatItLeftOut(String charset) {
        byte[] bytes = ((charset.equals("UTF-8") ? "\ufeff" : "") + PORTAL).getBytes(Charset.forName(charset));
        assertThat(text(BERLIN.read(bytes, notes::add))).isEqualTo(EXPECTED.replace("north, south", "Nord, Süd"));
        assertThat(notes).hasSize(3);
        assertThat(String.join(" ", notes))
                .contains("without any number: \"Alt\"", "Anrainer", "without any value: 1 time");
    }

    @Test
    void choosesZonesAndTheColumnOfValues() {
        String text = "time,zone,direct,life cycle\n"
                + LONG.substring(LONG.indexOf('\n') + 1).replace("th,", "th,0,") + "2025-03-02T00:00Z,west,1,1\n";
        assertThat(read(new CsvSeriesReader("g/kWh", null, List.of("South", "north"), "Life cycle"), text))
                .isEqualTo(EXPECTED);
        assertThat(problem(PLAIN, text))
                .isEqualTo("f:1: Name the column of values with --column: \"direct\", \"life cycle\".");
        assertThat(problem(new CsvSeriesReader("g/kWh", null, List.of("east"), null), LONG))
                .endsWith("\"east\". Its zones are \"north\", \"south\".");
    }

    @Test
    void followsSummerTimeOnceTheZoneIsNamed() {
        String spring = "time;a;b\n30.03.2025 00:00;1;2\n30.03.2025 01:00;3;4\n30.03.2025 03:00;5;6\n";
        assertThat(read(BERLIN, spring)).isEqualTo("2025-03-29T23:00:00Z PT1H [a, b] [1.0, 2.0, 3.0, 4.0, 5.0, 6.0]");
        assertThat(problem(PLAIN, spring)).startsWith("f:4: ").contains("--time-zone");
        assertThat(problem(BERLIN, spring.replace("03:00", "02:00")))
                .startsWith("f:4: ")
                .contains("does not exist in Europe/Berlin");

        List<String> rows =
                new ArrayList<>(List.of("26.10.2025 02:00;1;2", "26.10.2025 02:00;3;4", "26.10.2025 03:00;5;6"));
        String autumn = "2025-10-26T00:00:00Z PT1H [a, b] [1.0, 2.0, 3.0, 4.0, 5.0, 6.0]";
        assertThat(read(BERLIN, "time;a;b\n" + String.join("\n", rows))).isEqualTo(autumn);
        assertThat(problem(PLAIN, "time;a;b\n" + String.join("\n", rows)))
                .startsWith("f:3: ")
                .contains("line 2 already", "--time-zone");
        Collections.reverse(rows);
        assertThat(read(BERLIN, "time;a;b\n" + String.join("\n", rows))).isEqualTo(autumn);
    }

    @Test
    void saysWhatItAssumes() {
        read(
                new CsvSeriesReader("ct/kWh", null, List.of(), null),
                "time,a [€/MWh],b [EUR/MWh]\n1/3/2025 0:00,1,2\n1/3/2025 1:00,1,2\n");
        assertThat(String.join(" ", notes)).contains("taken as ct/kWh", "with the day first", "read as UTC");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        7.25                    | -         | f:4: "north" has no value for "2025-03-02T00:00Z" (1 gap in all)
        7.25                    | 7. Mai    | f:4: The value of "north" is "7. Mai", which is not a number
        7.25                    | 1e300     | f:4: The value of "north" is "1e300", which is too large
        7.25                    | 7,25      | f:4: The row has 4 cells, but the header names 3
        7.25                    | "7,25"    | f:4: The value of "north" is "7,25", but the other values have a decimal point
        7.25                    | "7.25     | f:4: A quotation mark is not closed
        00:00Z,south            | 00:00Z,   | f:5: The row has no zone
        00:00Z,south            | 00:00Z,north | f:5: "north" has a value for "2025-03-02T00:00Z" in line 4 already
        2025-03-02T00:00Z,south | Total,south | f:5: "Total" is not a time
        03-02T00:00Z,south      | 02-30T00:00Z,south | f:5: "2025-02-30T00:00Z" is not a time
        time,zone,value         | ``        | f:2: No row above these values names the columns
        time,zone,value         | time,site,value | f:1: No column is named "zone"
        """)
    void namesTheLineAndTheCause(String right, String wrong, String message) {
        assertThat(problem(PLAIN, LONG.replace(right, wrong))).startsWith(message);
    }

    @Test
    void refusesWhatIsNoSeries() {
        assertThat(problem(PLAIN, "\n")).isEqualTo("f: The file is empty.");
        assertThat(problem(PLAIN, "PK\3\4")).contains("Save or unpack it as CSV");
        assertThat(problem(PLAIN, "time,zone,value\n")).startsWith("f: No row has a time and a number");
        assertThat(problem(PLAIN, "time,a\n2025-03-01,1\n2025-03-02,1\n")).contains("at least two zones");
        assertThat(problem(PLAIN, "time,a,b\n2025-03-01,1,2\n")).contains("one time only");
        assertThat(problem(PLAIN, "time;a;b\n2025-03-01;1,234;2\n2025-03-02;1;2\n"))
                .startsWith("f:2: \"1,234\" may have three decimals");
        assertThat(problem(PLAIN, "time,a [EUR/MWh],b [GBP/MWh]\n2025-03-01,1,2\n"))
                .contains("different units");
        assertThat(problem(PLAIN, "time,a,b\n2025-03-01,1,2\n2025-03-02,1,2\n2025-03-03,1,2\n2025-03-09,1,2\n"))
                .startsWith("f:5: \"2025-03-09\" comes 6 d after");
    }

    @Test
    void pointsAtAMisspeltZone() {
        String text = LONG + "2025-03-02T01:00Z,north,1\n2025-03-02T01:00Z,South,1\n";
        assertThat(problem(PLAIN, text)).startsWith("f:7: \"South\" has values for only 1 of 3 times");
    }

    private String read(CsvSeriesReader reader, String text) {
        return text(reader.read(text.getBytes(UTF_8), notes::add));
    }

    private String problem(CsvSeriesReader reader, String text) {
        return catchThrowableOfType(InvalidSeriesException.class, () -> read(reader, text))
                .messageWithLocation("f");
    }

    private static String text(MetricSeries series) {
        List<Double> values = new ArrayList<>();
        for (int step = 0; step < series.steps(); step++) {
            for (int zone = 0; zone < series.zones().size(); zone++) {
                values.add(series.value(step, zone));
            }
        }
        return series.time(0) + " " + series.step() + " " + series.zones() + " " + values;
    }
}
