package io.qonnect.signals.camel;

import static io.qonnect.signals.camel.RunningSources.valuesOf;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.Reading.Interval;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

// Tests the CSV source. The sources are started once, before the tests, and use the real clock.
@SuppressWarnings({"NullAway.Init", "TimeInStaticInitializer"})
class CsvSourceTest {
    private static final Instant START = Instant.now().truncatedTo(ChronoUnit.HOURS);
    private static final Instant NEXT = START.plus(Duration.ofHours(2));
    private static final String ZONES = "time,zone,value\nSTART,a,1\nSTART,b,3\nNEXT,a,2\nNEXT,b,4\n";
    private static final StringBuilder ENTRIES = new StringBuilder();

    @TempDir
    static Path folder;

    private static RunningSources sources;

    private static Path add(String name, String settings, String content) throws IOException {
        ENTRIES.append(
                "- {name: " + name + ", type: csv, file: " + name + ".csv, metric: water.usage, " + settings + "}\n");
        return Files.writeString(
                folder.resolve(name + ".csv"),
                content.replace("START", START.toString()).replace("NEXT", NEXT.toString()));
    }

    private static String inTokyo(Instant time) {
        return time.atZone(ZoneId.of("Asia/Tokyo")).toLocalDateTime().toString().replace('T', ' ');
    }

    private static String german(Instant time) {
        return DateTimeFormatter.ofPattern("dd.MM.yyyy HH:mm").format(time.atZone(ZoneId.of("Asia/Tokyo")));
    }

    @BeforeAll
    static void start() throws Exception {
        String a = "cluster: a";
        Path plain = add("plain", a, "time,value\nSTART,1.5\nNEXT,-2\n");
        Files.writeString(add("utf-16", a, ""), Files.readString(plain).replace(',', '\t'), UTF_16);
        add("spreadsheet", a, "\uFEFF\"Value\";\"Time\"\r\n\"-2\";NEXT\r\n1,5;START\r\n;\r\n");
        add("unix", a, "time,value\n" + START.getEpochSecond() + ",1.5\n" + NEXT.getEpochSecond() + ",-2");
        String local = "time,value\n" + inTokyo(START) + ",1.5\n" + inTokyo(NEXT) + ",-2\n";
        add("local", a + ", timeZone: Asia/Tokyo", local);
        add(
                "long",
                a,
                "time,value\n2001-01-01T00:00Z,9\n2001-01-02T00:00Z,\nSTART,1.5\nNEXT,-2\n"
                        + NEXT.plus(Duration.ofHours(2)) + ",\n2999-01-01T00:00Z,9\n");
        String portal = "sep=;\nTariff, exported\n\nFrom;Remark;Süd [l];Nord [l];\n" + german(START)
                + ";x;1,5;1.000,0;\n" + german(NEXT) + ";;-2;1,0;\n";
        Files.writeString(
                add("portal", a + ", zone: Süd, timeZone: Asia/Tokyo", ""), portal, Charset.forName("windows-1252"));
        add(
                "chosen",
                a + ", zone: '7', zoneColumn: bus, column: net, where: kind=buy",
                "Start,bus,kind,net,gross\nSTART,7,buy,1.5,9\nSTART,7,sell,1,9\nSTART,8,buy,3,9\nNEXT,7,buy,-2,9\n");
        add("medians", a + ", medianOf: 1h", "time,value\nSTART,1\nSTART,2\nSTART,9");
        add("two-prices", a, "time,import,export\nSTART,1,2");
        add("clusters", "unit: l", ZONES);
        add("regions", "zoneLabel: region", ZONES);
        add("one-zone", "cluster: x, zone: b", ZONES);
        add("no-offset", a, local);
        add("many-zones", a, ZONES);
        add("other-zone", a + ", zone: c", ZONES);
        add("no-subject", "unit: l", "time,value\nSTART,1");
        add("no-header", a, "START,1\n");
        add("empty", a, "");
        add("bad-value", a, "time,value\nSTART,1\nNEXT,#REF!");
        add("bad-time", a, "time,value\n4 May,1");
        add("comma", a, "time,value\nSTART,1,5");
        add("twice", a, "time,value\nSTART,1\nSTART,2");
        add("ended", a + ", timeZone: Europe/Berlin", "time,value\n2020-10-25 02:00,1\n2020-10-25 02:00,2");
        add("changing", a + ", period: 1s", "time,value\nSTART,1\nNEXT,1");
        sources = new RunningSources(folder, ENTRIES.toString());
    }

    @AfterAll
    static void stop() {
        sources.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "utf-16", "spreadsheet", "unix", "local", "long", "portal", "chosen"})
    void readsTheSameCalendarFromEveryForm(String name) {
        assertThat(sources.first(name).problem()).isNull();
        assertThat(sources.first(name).intervals())
                .containsExactly(
                        new Interval(START, NEXT, 1.5), new Interval(NEXT, NEXT.plus(Duration.ofHours(2)), -2));
    }

    @Test
    void mapsZonesToClustersOrLabels() {
        assertThat(sources.first("clusters", 2))
                .extracting(reading -> reading.subject().cluster() + valuesOf(reading))
                .containsExactly("a[1.0, 2.0]", "b[3.0, 4.0]");
        assertThat(sources.first("regions", 2).get(1).subject().selector()).isEqualTo(Map.of("region", "b"));
        assertThat(sources.first("one-zone").subject().cluster()).isEqualTo("x");
        assertThat(valuesOf(sources.first("one-zone"))).containsExactly(3.0, 4.0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no-offset  | has no offset
            many-zones | has 2 zones
            other-zone | no values of the zone "c"
            no-subject | Set cluster or selector
            no-header  | No row above these values names the columns
            empty      | The file is empty
            bad-value  | bad-value.csv:3: The value is "#REF!"
            bad-time   | "4 May" is not a time
            comma      | has 3 cells, but the header names 2
            twice      | two values for
            two-prices | Name one with column: "import", "export"
            ended      | values run from 2020-10-25T00:00:00Z to 2020-10-25T02:00:00Z
            """)
    void saysWhatIsWrong(String name, String problem) {
        assertThat(sources.first(name).problem()).contains(problem);
    }

    @Test
    void takesMedians() {
        assertThat(valuesOf(sources.first("medians"))).containsExactly(2.0);
    }

    /** Camel K has the Kamelets, but no bean of QONNECT. */
    @Test
    void readsThePlainColumnsInPlainCamel() throws Exception {
        Map<String, String> bodies = new ConcurrentHashMap<>();
        try (DefaultCamelContext camel = new DefaultCamelContext()) {
            camel.getRegistry().bind("scripts", new GroovyScriptCache());
            camel.addRoutes(new RouteBuilder() {
                @Override
                public void configure() {
                    Map.of("spreadsheet", "", "chosen", "&column=net")
                            .forEach((name, more) -> from("kamelet:qonnect-csv-source/" + name + "?source=" + name
                                            + "&metric=water.usage&cluster=a&file=RAW(" + folder.resolve(name + ".csv")
                                            + ")" + more)
                                    .process(exchange -> bodies.put(
                                            name, exchange.getMessage().getBody(String.class))));
                }
            });
            camel.start();
            await().atMost(Duration.ofMinutes(4)).until(() -> bodies.size() == 2);
        }
        assertThat(ReadingParser.read(String.valueOf(bodies.get("spreadsheet")).getBytes(UTF_8), START)
                        .orElseThrow())
                .isEqualTo(sources.first("spreadsheet"));
        assertThat(bodies.get("chosen")).contains("The setting column works only in QONNECT's process signals");
    }

    @Test
    void followsTheFile() throws IOException {
        sources.first("changing");
        Files.delete(folder.resolve("changing.csv"));
        Reading missing = sources.some("changing", reading -> reading.problem() != null);
        assertThat(missing.problem()).contains("changing.csv is missing");
        Files.copy(folder.resolve("plain.csv"), folder.resolve("changing.csv"));
        assertThat(valuesOf(
                        sources.some("changing", reading -> valuesOf(reading).contains(-2.0))))
                .containsExactly(1.5, -2.0);
    }
}
