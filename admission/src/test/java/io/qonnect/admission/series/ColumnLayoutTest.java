package io.qonnect.admission.series;

import static io.qonnect.admission.series.SeriesFixture.file;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.*;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how zones and values are found in one or several files, and what is advised when they are not. */
class ColumnLayoutTest {
    private static final String AT = "2025-06-02T10:00Z";
    private static final String BOTH = "a@2025-06-02T10:00 60:1.5 b@2025-06-02T10:00 60:2.5";

    private final SeriesFixture csv = new SeriesFixture();

    /** Returns a file whose rows all have the same time, before the given cells. */
    private static String table(String columns, String... rows) {
        return "time," + columns + "\n"
                + Arrays.stream(rows).map(row -> AT + "," + row + "\n").collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
  Name,PTID,Price               | a,7,1.5       | b,8,2.5
  NODE,RUN,OPR_HR,MW,GROUP      | a,DAM,3,1.5,1 | b,DAM,3,2.5,2
  Country,Zone Id,Price,Currency | x,a,1.5,EUR  | x,b,2.5,EUR
  """)
    void findsTheZonesBesideColumnsThatOnlyCountOrName(String columns, String first, String second) {
        assertThat(csv.read(table(columns, first, second))).isEqualTo(BOTH);
    }

    @Test
    void asksForTheColumnOfValues() {
        String text = table("zone,direct,life cycle", "a,0,1.5", "b,0,2.5", "c,0,1");
        assertThat(csv.problem(text))
                .isEqualTo("f:1: Name the column of values with --column: \"direct\", \"life cycle\".");
        csv.column = "Life cycle";
        csv.zones = List.of("A", "b");
        assertThat(csv.read(text)).isEqualTo(BOTH);
        csv.zones = List.of("east");
        assertThat(csv.problem(text)).endsWith("\"east\". The zones are \"a\", \"b\", \"c\".");
    }

    @Test
    void asksForTheColumnOfZones() {
        String text = table("code,grade,price", "a,x,1.5", "b,y,2.5");
        assertThat(csv.problem(text)).contains("--zone-column code").doesNotContainIgnoringCase("remove");
        csv.zoneColumn = "code";
        assertThat(csv.read(text)).isEqualTo(BOTH);
        csv.zoneColumn = "kode";
        assertThat(csv.problem(text))
                .startsWith("f:1: No column is named \"kode\". The columns are \"time\", \"code\"");
    }

    @Test
    void asksForTheColumnOfZonesThatHaveNumbers() {
        String text = table("bus,EUR/MWh of the bus", "7,1.5", "8,2.5");
        assertThat(csv.problem(text)).contains("--zone-column").doesNotContainIgnoringCase("remove");
        csv.zoneColumn = "bus";
        assertThat(csv.read(text)).isEqualTo(BOTH.replace('a', '7').replace('b', '8'));
    }

    @Test
    void asksWhichRowsToTake() {
        String text = table("node,part,price", "a,all in,1.5", "a,loss,0.1", "b,all in,2.5", "b,loss,0.2");
        assertThat(csv.problem(text))
                .startsWith("f:3: ")
                .contains("--where \"part=all in\"", "\"loss\"")
                .doesNotContainIgnoringCase("remove");
        csv.where = Map.of("Part", "All in");
        assertThat(csv.read(text)).isEqualTo(BOTH);
        csv.where = Map.of("part", "fee");
        assertThat(csv.problem(text)).endsWith("It has \"all in\", \"loss\".");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Flex Import price (p/kWh),Flex Export price (p/kWh)",
                "moer,f1",
                "forecast,actual",
                "price,volume",
                "excl. VAT,incl. VAT"
            })
    void doesNotTakeQuantitiesOfOnePlaceAsZones(String columns) {
        assertThat(csv.problem(table(columns, "1.5,2.5"))).contains("values of one place", "--column", "--zones");
        csv.column = columns.split(",", -1)[0];
        assertThat(csv.read(file("a.csv", table(columns, "1.5,9")), file("b.csv", table(columns, "2.5,9"))))
                .isEqualTo(BOTH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DE price,FR price", "DE forecast,FR forecast", "ID,NO", "low,high", "spot,reserved"})
    void takesPlacesAsZonesAndSaysSo(String columns) {
        assertThat(csv.read(table(columns, "1,2"))).contains(columns.split(",", -1));
        assertThat(csv.notes()).contains("each column is taken as a zone");
    }

    @Test
    void takesTheZoneOfAFileFromItsHeaderOrItsName() {
        String north = table("Day-ahead Price [EUR/MWh],Currency,BZN|N", "1,EUR");
        String south = table("Day-ahead Price [EUR/MWh],Currency,BZN|S", "2,EUR");
        assertThat(csv.read(file("1.csv", north), file("2.csv", south)))
                .matches("BZN\\|N@\\S+ 60:1 BZN\\|S@\\S+ 60:2")
                .isEqualTo(csv.read(north + south));
        assertThat(csv.read(file("1.csv", table("a", "1.5")), file("x/b.csv", table("Price", "2.5"))))
                .isEqualTo(BOTH);
        assertThat(csv.read(file("a/p.csv", table("value", "1.5")), file("b/p.csv", table("value", "2.5"))))
                .isEqualTo(BOTH.replace("@", "/p@"));
    }

    @Test
    void tellsFilesOfOneCountryApartByTheirZones() {
        String columns = "Country,Zone Name,Zone Id,value";
        assertThat(csv.read(
                        file("1.csv", table(columns, "USA,Alpha,a,1.5")),
                        file("2.csv", table(columns, "USA,Beta,b,2.5"))))
                .isEqualTo(BOTH);
    }

    @Test
    void asksForTheZonesOfFilesThatNameTheSame() {
        assertThat(csv.problem(file("1.csv", table("hinta", "1.5")), file("2.csv", table("hinta", "2.5"))))
                .startsWith("2.csv:2: ")
                .contains("line 2 of 1.csv", "-f north=FILE");
        assertThat(csv.read(
                        new CsvFile("1.csv", "a", table("hinta", "1.5")),
                        new CsvFile("2.csv", "b", table("hinta", "2.5"))))
                .isEqualTo(BOTH);
        assertThat(csv.problem(new CsvFile("1.csv", "a", table("x,y", "1,2")))).contains("but it has several");
    }

    @Test
    void appliesAnOptionToTheFilesThatHaveItsColumn() {
        csv.column = "EUR";
        assertThat(csv.read(file("1.csv", table("area,DKK,EUR", "a,11,1.5")), file("b.csv", table("price", "2.5"))))
                .isEqualTo(BOTH);
    }

    @Test
    void refusesFilesOfDifferentUnits() {
        assertThat(csv.problem(
                        file("a.csv", table("Price [EUR/MWh]", "1")), file("b.csv", table("Price [GBP/MWh]", "1"))))
                .startsWith("b.csv:1: ")
                .contains("different units");
    }

    @Test
    void refusesTooManyValuesUnlessZonesAreChosen() {
        String columns = IntStream.range(0, 1000).mapToObj(i -> "z" + i).collect(Collectors.joining(","));
        CsvFile wide = new CsvFile("f", null, table(columns) + (AT + ",1".repeat(1000) + "\n").repeat(1600));
        assertThat(csv.problem(wide)).contains("more than 1500000 values", "--zones");
        csv.zones = List.of("Z7");
        assertThat(csv.read(wide)).isEqualTo("z7@2025-06-02T10:00 60:1");
    }

    @Test
    void unpacksDownloads() throws IOException {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            out.putNextEntry(new ZipEntry("b.csv"));
            out.write(table("price", "2.5").getBytes(UTF_8));
            out.putNextEntry(new ZipEntry("licence.pdf"));
        }
        byte[] packed = gzip(table("price", "1.5"));
        assertThat(csv.read(
                        SeriesFixture.files("a.csv.gz", packed).get(0),
                        SeriesFixture.files("x.zip", zip.toByteArray()).get(0)))
                .isEqualTo(BOTH);
        assertThat(SeriesFixture.problemOf(() -> SeriesFixture.files("a.gz", Arrays.copyOf(packed, 20))))
                .startsWith("a.gz: The archive cannot be unpacked");
        byte[] large = gzip(" ".repeat(2 << 20));
        assertThat(SeriesFixture.problemOf(() -> SeriesFixture.files("a.gz", large)))
                .contains("larger than 1 MiB");
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }
}
