package io.qonnect.admission.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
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
    private static final String EXPECTED = "north@2025-03-01T23:00 60:1200.5 60:7.25 south@2025-03-01T23:00 60:-3 60:8";
    private static final String PORTAL = """
        Datum von;Datum bis;Süd [€/MWh] Originalauflösungen;∅ Anrainer [€/MWh];Alt [€/MWh];Nord [€/MWh]
        02.03.2025 00:00;02.03.2025 01:00;-3,00;5,00;-;1.200,50
        02.03.2025 01:00;02.03.2025 02:00;8,00;5,00;-;7,25
        02.03.2025 02:00;02.03.2025 03:00;-;-;-;-
        """;

    private final SeriesFixture csv = new SeriesFixture();
    private final SeriesFixture berlin = new SeriesFixture().inBerlin();

    static Stream<String> sameSeries() {
        return Stream.of(
                LONG + "Total,,1212.75\n",
                LONG.replace("time,zone,value", "time,zone,PRICE,ID").replaceAll("(?<=\\d)\n", ",7\n"),
                LONG.replace("zone", "site"),
                LONG.replace("zone", "what"),
                "# the time, the place and a price\n" + LONG.replace("time", "when"),
                "date;hour;north;south\n2025-03-01;23;1200.5;-3\n2025-03-02;0;7.25;8\n",
                "Delivery Date,Hour Ending,north,south\n2025-03-01,24:00,1200.5,-3\n2025-03-02,01:00,7.25,8\n",
                "Data;Ora;north;south\n01.03.2025;24;1200,5;-3\n02.03.2025;1;7,25;8\n",
                ";Hours;SYS;north;south\n01-03-2025;23\u00a0-\u00a000;1;1200,5;-3\n02-03-2025;00\u00a0-\u00a001;1;7,25;8\n",
                "day,slot,north,south\n2025-03-01,23:00-24:00,1200.5,-3\n2025-03-02,00:00-01:00,7.25,8\n",
                "from,to,north,south\n2025-03-01 23:00,2025-03-01 23:59,1200.5,-3\n2025-03-02 00:00,2025-03-02 00:59,7.25,8\n",
                "Time Stamp,Time Zone,Year,north,south\n2025-03-01 18:00,EST,2025,1200.5,-3\n2025-03-01 20:00,EDT,2025,7.25,8\n",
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
        assertThat(csv.read(text)).isEqualTo(EXPECTED);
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
        assertThat(csv.read(text)).isEqualTo(EXPECTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "windows-1252"})
    void readsAPortalsFileAndSaysWhatItLeftOut(String charset) {
        byte[] bytes = ((charset.equals("UTF-8") ? "\ufeff" : "") + PORTAL).getBytes(Charset.forName(charset));
        assertThat(berlin.read(SeriesFixture.files("f", bytes).get(0)))
                .isEqualTo(EXPECTED.replace("north", "Nord").replace("south", "Süd"));
        assertThat(berlin.notes)
                .hasSize(4)
                .first()
                .isEqualTo(
                        "f: 3 rows; times from \"Datum von\", \"Datum bis\" in Europe/Berlin; decimal commas; each column is taken as a zone: \"Nord\", \"Süd\".");
        assertThat(berlin.notes()).contains("without any number: \"Alt\"", "Anrainer", "steps of 1 h");
    }

    @Test
    void followsSummerTimeOnceTheZoneIsNamed() {
        String spring = "time;a;b\n30.03.2025 00:00;1;2\n30.03.2025 01:00;3;4\n30.03.2025 03:00;5;6\n";
        assertThat(berlin.read(spring))
                .isEqualTo("a@2025-03-29T23:00 60:1 60:3 60:5 b@2025-03-29T23:00 60:2 60:4 60:6");
        assertThat(berlin.read(spring.replace("30.03.2025 03:00", "30.03.2025 02:00;-;-\n30.03.2025 03:00")))
                .isEqualTo(berlin.read(spring));
        assertThat(csv.read(spring.replace("time", "MTU (CET/CEST)"))).isEqualTo(berlin.read(spring));
        assertThat(berlin.problem(spring.replace("03:00", "02:00")))
                .startsWith("f:4: ")
                .contains("does not exist in Europe/Berlin");

        List<String> rows =
                new ArrayList<>(List.of("26.10.2025 02:00;1;2", "26.10.2025 02:00;3;4", "26.10.2025 03:00;5;6"));
        String autumn = "a@2025-10-26T00:00 60:1 60:3 60:5 b@2025-10-26T00:00 60:2 60:4 60:6";
        assertThat(berlin.read("time;a;b\n" + String.join("\n", rows))).isEqualTo(autumn);
        assertThat(csv.problem("time;a;b\n" + String.join("\n", rows)))
                .startsWith("f:3: ")
                .contains("in line 2", "--time-zone");
        Collections.reverse(rows);
        assertThat(berlin.read("time;a;b\n" + String.join("\n", rows))).isEqualTo(autumn);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        7.25                    | 7. Mai    | f:4: The value of "north" is "7. Mai", which is not a number
        7.25                    | 1e300     | f:4: The value of "north" is "1e300", which is too large
        7.25                    | 7,25      | f:4: The row has 4 cells, but the header names 3
        7.25                    | "7,25"    | f:4: The value of "north" is "7,25", but the other values have a decimal point
        7.25                    | "7.25     | f:4: A quotation mark is not closed
        00:00Z,south            | 00:00Z,   | f:5: The row has no zone
        00:00Z,south            | 00:00Z,north | f:5: "north" has two values for "2025-03-02T00:00Z", here and in line 4
        2025-03-02T00:00Z,south | Later,south | f:5: "Later" is not a time
        03-02T00:00Z,south      | 02-30T00:00Z,south | f:5: "2025-02-30T00:00Z" is not a time
        time,zone,value         | ``        | f:2: No row above these values names the columns
        """)
    void namesTheLineAndTheCause(String right, String wrong, String message) {
        assertThat(csv.problem(LONG.replace(right, wrong))).startsWith(message);
    }

    @Test
    void saysWhatItAssumes() {
        csv.unit = "ct/kWh";
        csv.read("time,a [€/MWh],b [EUR/MWh]\n1/3/2025 0:00,1,2\n1/3/2025 1:00,1,2\n");
        assertThat(csv.notes()).contains("taken as ct/kWh", "with the day first", "read as UTC");
    }

    @Test
    void sourceGuessesNoTime() {
        csv.purpose = CsvOptions.Purpose.SOURCE;
        assertThat(csv.problem("time,value\n2025-03-01 00:00,1\n"))
                .endsWith("has no offset. Add one, or set timeZone.");
        assertThat(csv.inBerlin().problem("time,value\n1/3/2025 0:00,1\n"))
                .contains("may begin with the day or the month");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
 time;value/2025-03-01T00:00Z;1,234/2025-03-01T01:00Z;2  | @2025-03-01T00:00 60:1.234 60:2
 time;value/2025-03-01T00:00Z;1.250/2025-03-01T01:00Z;2,5 | @2025-03-01T00:00 60:1.25 60:2.5
 value,time/5,0/6,3600/,1740870000                        | @1970-01-01T00:00 60:5 29014440:6
 time,zone,value/2025-03-01T00:00Z,,1                     | @2025-03-01T00:00 60:1
 time,value/2025-03-30 02:30,1                            | @2025-03-30T01:30 60:1
 """)
    void sourceReadsThePlainColumnsAsTheKameletAloneDoes(String lines, String calendar) {
        berlin.purpose = CsvOptions.Purpose.SOURCE;
        berlin.hold = true;
        assertThat(berlin.read(lines.replace('/', '\n'))).startsWith(calendar);
    }

    @Test
    void refusesWhatIsNoSeries() {
        assertThat(csv.problem("\n")).isEqualTo("f: The file is empty.");
        assertThat(csv.problem("PK\3\4")).contains("Save or unpack it as CSV");
        assertThat(csv.problem("time,zone,value\n")).startsWith("f: No row has a time and a number");
        assertThat(csv.problem("time;a;b\n2025-03-01;1,234;2\n2025-03-02;1;2\n"))
                .startsWith("f:2: \"1,234\" may have three decimals");
        assertThat(csv.problem("time,a [EUR/MWh],b [GBP/MWh]\n2025-03-01,1,2\n"))
                .contains("different units");
    }
}
