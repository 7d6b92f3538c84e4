package io.qonnect.signals.camel;

import static io.qonnect.signals.camel.RunningSources.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.fixture.SelfSignedKey;
import io.qonnect.kb.reading.Reading;
import io.qonnect.signals.camel.Service.Reply;
import io.qonnect.signals.camel.Service.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the sources that poll web services, against fake servers that answer as the real services' documentation
 * describes.
 */
// Sources are started before the tests, and read the real clock.
@SuppressWarnings({"NullAway.Init", "TimeInStaticInitializer"})
class WebSourcesTest {
    private static final String KEY = "k3y-of-the-test";
    private static final Instant HOUR = Instant.now().truncatedTo(ChronoUnit.HOURS);
    private static final Service SERVICE = new Service();
    private static final StringBuilder ENTRIES = new StringBuilder();

    @TempDir
    static Path folder;

    private static RunningSources sources;
    private static Service secure;

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(folder.resolve("key"), KEY + "\r\n");
        Files.writeString(folder.resolve("changing-key"), "first");
        Files.writeString(folder.resolve("two-lines"), KEY + "\nmore");
        electricityMaps();
        dataCenters();
        energyCharts();
        carbonIntensity();
        prometheus();
        prometheusWithTls();
        sources = new RunningSources(folder, ENTRIES.toString(), "undelivered");
    }

    @AfterAll
    static void stop() {
        sources.close();
        SERVICE.close();
        secure.close();
    }

    private static void add(String name, String settings, Reply... replies) {
        ENTRIES.append("- {name: " + name + ", url: '" + SERVICE.answering(name, replies) + "', " + settings + "}\n");
    }

    private static Reply ok(String json) {
        return new Reply(200, json.replace('\'', '"'));
    }

    private static Instant minute(long minutes) {
        return HOUR.plus(Duration.ofMinutes(minutes));
    }

    private static Request request(String name) {
        sources.first(name);
        return SERVICE.requests(name).get(0);
    }

    private static Reply latest(String zone, String value, Instant time) {
        return ok(
                "{'zone':'" + zone + "','carbonIntensity':" + value + ",'datetime':'" + time + "','isEstimated':true}");
    }

    private static void electricityMaps() {
        String keyless = "type: electricity-maps, cluster: a, zone: DE";
        String de = keyless + ", keyFile: key";
        Reply good = latest("DE", "302", HOUR);
        add("maps", de, good);
        add(
                "maps-forecast",
                de + ", forecast: true",
                ok("{'zone':'DE','forecast':["
                        + IntStream.range(0, 3)
                                .mapToObj(i ->
                                        "{'carbonIntensity':" + (300 - i) + ",'datetime':'" + minute(60L * i) + "'}")
                                .collect(Collectors.joining(","))
                        + "]}"));
        add("other-zone", de.replace("DE", "'X&y=${z}'"), latest("FR", "20", HOUR));
        add("no-value", de, latest("DE", "null", HOUR));
        add("outdated", de, latest("DE", "302", minute(-240)));
        add("refused", de, new Reply(401, "{\"error\":\"Token " + KEY + " is invalid\"}"));
        add("two-lines", keyless + ", keyFile: two-lines", good);
        add("new-key", keyless + ", keyFile: changing-key, period: 1s", good);
        add("redirected", de, new Reply(302, "", Map.of("Location", SERVICE.answering("elsewhere", good) + "/")));
        add("login-page", de, new Reply(200, "<html>Log in</html>"));
        add("no-content", de, new Reply(204, ""));
        add("other-shape", de, ok("{'zone':'DE','carbonIntensity':1}"));
        add("huge", de, new Reply(200, " ".repeat(5 << 20)));
        add("recovers", de, new Reply(503, "busy"), good);
        add("undelivered", de, good);
        add("limited", de + ", period: 1s", new Reply(429, "", Map.of("Retry-After", "3600")), good);
        String date = DateTimeFormatter.RFC_1123_DATE_TIME.format(minute(180).atOffset(ZoneOffset.UTC));
        add("limited-until", de + ", period: 1s", new Reply(503, "", Map.of("Retry-After", date)), good);
        add("limited-briefly", de, new Reply(429, "", Map.of("Retry-After", "1")), good);
    }

    private static void dataCenters() {
        String maps = "type: electricity-maps, keyFile: key, ";
        Reply direct = ok("{'zone':'DE','carbonIntensity':1,'datetime':'" + HOUR + "','emissionFactorType':'direct'}");
        add("direct", maps + "cluster: a, zone: DE, emissionFactorType: direct", direct);
        add("other-type", maps + "cluster: a, zone: DE, emissionFactorType: lifecycle", direct);
        add(
                "named",
                maps + "dataCenters: 'aws/nowhere-1, gcp/europe-north1'",
                new Reply(404, "unknown"),
                latest("FI", "70", HOUR));
        add(
                "listed",
                maps + "dataCenters: all",
                new Reply(503, "busy"),
                ok(
                        "[{'provider':'aws','region':'eu-central-1','zoneKey':'DE'},{'provider':'ovh','region':'gra','zoneKey':'FR'},"
                                + "{'provider':'gcp','region':'europe-west3','zoneKey':'DE'},{'provider':'azure','region':'norwayeast','zoneKey':'NO'}]"),
                latest("DE", "302", HOUR),
                new Reply(401, "not in your plan"));
        add("throttled", maps + "dataCenters: 'aws/a,aws/b'", new Reply(429, "", Map.of("Retry-After", "3600")));
    }

    /** Adds a source of prices that begin at these minutes. */
    private static void pricesAt(String name, int... minutes) {
        add(
                name,
                "type: energy-charts, zone: FR, cluster: a",
                ok("{'unix_seconds':"
                        + Arrays.stream(minutes)
                                .mapToObj(at -> minute(at).getEpochSecond())
                                .toList() + ",'price':" + Arrays.toString(minutes) + "}"));
    }

    private static void energyCharts() {
        pricesAt("day-absent", -1470, -1455, -1440, 120, 135);
        pricesAt("two-holes", 0, 15, 45, 75, 90);
        pricesAt("hole-first", 0, 120, 135, 150);
        pricesAt("finer", 0, 60, 120, 135, 150);
        pricesAt("coarser", 0, 15, 30, 90, 150, 210);

        String de = "type: energy-charts, zone: DE-LU, selector: {region: de}";
        // nine days of quarter hours, of which the last price is missing
        List<Long> times = LongStream.range(-6 * 96, 3 * 96)
                .mapToObj(i -> minute(15 * i).getEpochSecond())
                .toList();
        Reply prices = ok("{'license_info':'CC BY 4.0','unix_seconds':" + times + ",'price':["
                + "80,".repeat(times.size() - 2) + "-3.5,null],'unit':'EUR / MWh','deprecated':false}");
        add("charts", de, prices);
        String shared = SERVICE.answering("shared", prices);
        for (String name : List.of("zone-1", "zone-2")) {
            ENTRIES.append("- {name: " + name + ", url: '" + shared + "', period: 1s, " + de + "}\n");
        }
        add("no-prices", de, new Reply(404, "no content available"));
        add("empty-prices", de, ok("{'unix_seconds':[],'price':[]}"));
    }

    private static void carbonIntensity() {
        String periods = IntStream.range(0, 4)
                .mapToObj(i -> "{'from':'" + minute(30L * i).atOffset(ZoneOffset.UTC) + "','to':'"
                        + minute(30L * i + 30).atOffset(ZoneOffset.UTC) + "','intensity':{'forecast':" + (100 + i)
                        + ",'actual':" + (i == 0 ? "0" : "null") + ",'index':'low'}}")
                .collect(Collectors.joining(",", "[", "]"));
        String region = "{'regionid':13,'shortname':'London','data':" + periods.replaceAll(",'actual':\\w+", "") + "}";
        String uk = "type: uk-carbon-intensity, selector: {}";
        add("uk", uk, ok("{'data':" + periods + "}"));
        add("uk-region", uk + ", region: 13", ok("{'data':" + region + "}"));
        add("uk-postcode", uk + ", postcode: RG10", ok("{'data':[" + region + "]}"));
        add(
                "uk-error",
                uk,
                new Reply(400, "{\"error\":{\"code\":\"400 Bad Request\",\"message\":\"Please enter a valid date\"}}"));
        add("uk-empty", uk, ok("{'data':[]}"));
        add("uk-null", uk, ok("null"));
    }

    private static Reply vector(String value, String... clusters) {
        return ok("{'status':'success','data':{'resultType':'vector','result':["
                + Arrays.stream(clusters)
                        .map(name -> "{'metric':{'cluster':'" + name + "'},'value':[1000,'" + value + "']}")
                        .collect(Collectors.joining(","))
                + "]}}");
    }

    private static void prometheus() throws IOException {
        String query = "type: prometheus, preset: kepler, clusterLabel: cluster, period: 1s";
        Reply times = vector("1000", "a", "b");
        add(
                "shrinks",
                query,
                vector("5", "a", "b"),
                times,
                vector("5", "a"),
                times,
                new Reply(503, "{\"status\":\"error\",\"errorType\":\"unavailable\",\"error\":\"starting\"}"));
        String five = vector("5", "a").body().substring(1);
        add("thanos", query, ok("{'warnings':['store b is away']," + five));
        add("victoria", query, ok("{'isPartial':true," + five));
        add("hint", query, ok("{'warnings':['PromQL info: metric might not be a counter']," + five), times);
        add(
                "marginal",
                "type: prometheus, query: moer, metric: carbon.intensity, unit: g/kWh, kind: marginal, cluster: a",
                vector("1000", "a"));
        add(
                "parts",
                "type: prometheus, preset: opencost, cluster: a, period: 1s",
                costs("0.2", "core", "memory"),
                times,
                costs("0"),
                times,
                costs("0.2"),
                times,
                costs("0.2"));
        add(
                "no-past",
                query,
                ok(
                        "{'status':'success','data':{'resultType':'vector','result':[{'metric':{'cluster':'a'},'value':[1000,'5']},"
                                + "{'metric':{'cluster':'a','qonnect_part':'load'},'value':[1000,'1']}]}}"),
                times,
                new Reply(422, "too many samples"));
        add("bearer", query + ", keyFile: key, tenant: team", times);
        add("basic", query + ", keyFile: key, user: me", new Reply(401, "Basic bWU6azN5LW9mLXRoZS10ZXN0 is wrong"));
        Service stopped = new Service();
        ENTRIES.append("- {name: stopped, url: '" + stopped.answering("stopped") + "', " + query + "}\n");
        stopped.close();
    }

    private static void prometheusWithTls() throws Exception {
        SelfSignedKey key = SelfSignedKey.create(folder.resolve("server"), "EC");
        Files.writeString(
                folder.resolve("ca.pem"),
                SelfSignedKey.pem("CERTIFICATE", key.certificate().getEncoded()));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(key.keyManagers(), null, null);
        secure = new Service(tls);
        String settings = "type: prometheus, preset: kepler, cluster: a, url: '"
                + secure.answering("tls", vector("1000", "a")) + "'}\n";
        ENTRIES.append("- {name: trusted, caFile: ca.pem, " + settings + "- {name: untrusted, " + settings);
    }

    @Test
    void trustsTheCertificatesOfCaFile() {
        assertThat(sources.first("trusted").problem()).isNull();
        assertThat(valuesOf(sources.first("trusted"))).containsExactly(1000.0);
    }

    @Test
    void readsLatestIntensityWithKey() {
        assertThat(request("maps").uri()).hasToString("/maps/carbon-intensity/latest?zone=DE");
        assertThat(request("maps").headers().getFirst("auth-token")).isEqualTo(KEY);
        assertThat(valuesOf(sources.first("maps"))).containsExactly(302.0);
        assertThat(sources.first("maps").measured()).isTrue();
    }

    @Test
    void readsForecastAsCalendar() {
        assertThat(request("maps-forecast").uri()).hasPath("/maps-forecast/carbon-intensity/forecast");
        assertThat(sources.first("maps-forecast").intervals())
                .hasSize(3)
                .endsWith(new Reading.Interval(minute(120), minute(180), 298));
    }

    @Test
    void encodesSettingsInUrl() {
        assertThat(request("other-zone").uri().getRawQuery()).isEqualTo("zone=X%26y%3D%24%7Bz%7D");
    }

    @Test
    void splitsLongCalendarAndKeepsNegativePrices() {
        assertThat(request("charts").uri().toString())
                .matches("/charts/price\\?bzn=DE-LU&start=[-0-9]{10}&end=[-0-9]{10}");
        List<Reading> parts = sources.first("charts", 2);
        assertThat(parts).extracting(part -> part.intervals().size()).containsExactly(700, 9 * 96 - 701);
        Reading.Interval last = parts.get(1).intervals().get(9 * 96 - 702);
        assertThat(Duration.between(last.from(), last.until())).hasMinutes(15);
        assertThat(last.value() / valuesOf(parts.get(0)).get(0)).isCloseTo(-3.5 / 80, Offset.offset(1e-9));
    }

    @Test
    void sharesTheLimitOfEnergyChartsAmongZones() {
        sources.first(
                "new-key", 4); // wait for four polls of another source, so that both zones have been due several times
        List<Request> requests = SERVICE.requests("shared");
        assertThat(requests)
                .isNotEmpty()
                .hasSizeLessThanOrEqualTo(1
                        + (int) Duration.between(requests.get(0).at(), Instant.now())
                                        .toSeconds()
                                / 20);
    }

    @ParameterizedTest
    @CsvSource({
        "uk, /intensity/TIME/fw48h, 0",
        "uk-region, /regional/intensity/TIME/fw48h/regionid/13, 100",
        "uk-postcode, /regional/intensity/TIME/fw48h/postcode/RG10, 100"
    })
    void readsHalfHoursOfGreatBritain(String name, String path, double first) {
        assertThat(request(name).uri().toString())
                .matches("/" + name + path.replace("TIME", "[-0-9]{10}T\\d\\d:\\d\\dZ"));
        assertThat(valuesOf(sources.first(name))).containsExactly(first, 101.0, 102.0, 103.0);
        assertThat(sources.first(name).intervals().get(3).until()).isEqualTo(minute(120));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            other-zone   | is for the zone FR
            other-type   | values of the type direct
            thanos       | partial, so it is not used: store b is away
            victoria     | partial
            no-value     | has no value for the zone DE
            outdated     | too old
            refused      | HTTP 401: the key is refused: Token *** is invalid
            basic        | HTTP 401: the key is refused: Basic *** is wrong
            two-lines    | must hold the key and nothing else
            redirected   | HTTP 302: redirects are not followed
            login-page   | no JSON object
            no-content   | HTTP 204: the service has no data
            other-shape  | not as expected
            huge         | larger than 4 MiB
            no-prices    | HTTP 404: the service has no such data: no content available
            empty-prices | has no values
            uk-error     | HTTP 400: Please enter a valid date
            uk-empty     | has no values
            uk-null      | is empty
            untrusted    | SSLHandshakeException
            stopped      | failed: Connection refused
            """)
    void saysWhyItHasNoValue(String name, String problem) {
        assertThat(sources.first(name).problem()).contains(problem).doesNotContain(KEY);
        assertThat(SERVICE.requests("elsewhere")).isEmpty();
    }

    /**
     * After a failure, a source must retry soon instead of waiting for its next period. The tested sources have a
     * period of 15 minutes.
     */
    @ParameterizedTest
    @ValueSource(strings = {"recovers", "limited-briefly", "undelivered"})
    void triesAgainBeforeTheNextPeriod(String name) {
        assertThat(valuesOf(sources.some(name, reading -> reading.problem() == null)))
                .containsExactly(302.0);
        assertThat(SERVICE.requests(name)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"limited", "limited-until", "refused", "maps"})
    void doesNotAskAgainTooEarly(String name) {
        sources.first(name);
        sources.first("new-key", 5); // waits five periods, which is longer than the first back-off after a failure
        assertThat(SERVICE.requests(name)).hasSize(1);
    }

    @Test
    void takesNewKeyWithoutRestart() throws IOException {
        sources.first("new-key");
        Files.move(
                Files.writeString(folder.resolve("next-key"), "second"),
                folder.resolve("changing-key"),
                StandardCopyOption.ATOMIC_MOVE);
        sources.first("new-key", sources.soFar("new-key").size() + 2);
        assertThat(SERVICE.requests("new-key"))
                .extracting(request -> request.headers().getFirst("auth-token"))
                .startsWith("first")
                .endsWith("second");
    }

    @Test
    void reportsProblemsForTheClustersThatItServed() {
        assertThat(sources.first("shrinks", 5).stream()
                        .map(reading -> reading.subject().cluster() + " " + reading.problem()))
                .containsExactly(
                        "a null",
                        "b null",
                        "a null",
                        "b The source no longer returns this value.",
                        "a HTTP 503: starting");
    }

    @Test
    void sendsTokenAndTenantToPrometheus() {
        assertThat(request("bearer").headers()).containsEntry("Authorization", List.of("Bearer " + KEY));
        assertThat(request("bearer").headers().getFirst("X-Scope-OrgID")).isEqualTo("team");
    }

    @Test
    void takesAnAnswerWithAMereHint() {
        assertThat(valuesOf(sources.first("hint"))).containsExactly(5.0);
    }

    @ParameterizedTest
    @CsvSource({"maps, LifeCycle", "maps-forecast, LifeCycle", "direct, Direct", "uk, Direct", "marginal, Marginal"})
    void saysWhatItsCarbonCounts(String name, CarbonKind kind) {
        assertThat(sources.first(name).kind()).isEqualTo(kind);
    }

    @Test
    void asksForTheEmissionFactorType() {
        assertThat(request("direct").uri()).hasParameter("emissionFactorType", "direct");
    }

    @ParameterizedTest
    @CsvSource({
        "day-absent, 15 15 15 15 15",
        "two-holes, 15 15 15 15 15",
        "hole-first, 15 15 15 15",
        "finer, 60 60 15 15 15",
        "coarser, 15 15 60 60 60 60"
    })
    void letsAPriceHoldForOneStepOnly(String name, String minutes) {
        assertThat(sources.first(name).intervals().stream()
                        .map(one -> String.valueOf(
                                Duration.between(one.from(), one.until()).toMinutes())))
                .containsExactly(minutes.split(" "));
    }

    @Test
    void saysThatNowLiesInAHole() {
        assertThat(sources.first("day-absent", 2).get(1).problem()).startsWith("There is no value for now");
    }

    private static Stream<String> byRegion(String name, int count) {
        return sources.first(name, count).stream()
                .map(reading -> reading.subject().selector() + " "
                        + (reading.isWithdrawal()
                                ? "withdrawn"
                                : Objects.requireNonNullElse(reading.problem(), valuesOf(reading))));
    }

    @Test
    void servesNamedRegionsAlthoughOneIsUnknown() {
        assertThat(byRegion("named", 2))
                .containsExactly(
                        "{region=nowhere-1} HTTP 404: the service has no such data: unknown",
                        "{region=europe-north1} [70.0]");
        assertThat(SERVICE.requests("named").get(1).uri())
                .hasParameter("dataCenterProvider", "gcp")
                .hasParameter("dataCenterRegion", "europe-north1")
                .hasParameter("disableCallerLookup", "true");
    }

    @Test
    void servesAllRegionsWithOneRequestForEachZoneAndTakesItsFirstProblemBack() {
        assertThat(byRegion("listed", 5))
                .containsExactly(
                        "{} HTTP 503: busy",
                        "{region=eu-central-1} [302.0]",
                        "{region=europe-west3} [302.0]",
                        "{region=norwayeast} HTTP 401: the key is refused: not in your plan",
                        "{} withdrawn");
        assertThat(SERVICE.requests("listed")).hasSize(4);
    }

    @Test
    void asksForNoFurtherRegionWhenTheServiceSaysToWait() {
        assertThat(sources.first("throttled").problem()).contains("HTTP 429");
        assertThat(SERVICE.requests("throttled")).hasSize(1);
    }

    /** Returns OpenCost's series of one node. */
    private static Reply costs(String total, String... parts) {
        return ok("{'status':'success','data':{'resultType':'vector','result':[{'metric':{'node':'1'},'value':[1000,'"
                + total + "']}"
                + Arrays.stream(parts)
                        .map(part -> ",{'metric':{'node':'1','qonnect_part':'" + part + "'},'value':[1000,'0.01']}")
                        .collect(Collectors.joining())
                + "]}}");
    }

    @Test
    void withdrawsPartsThatAreGoneButNotWhileTheWholeHasAProblem() {
        assertThat(sources.first("parts", 9).stream()
                        .filter(reading -> reading.metric().equals("cost.core"))
                        .map(reading ->
                                reading.isWithdrawal() ? "withdrawn" : reading.problem() == null ? "value" : "problem"))
                .containsExactly("value", "problem", "withdrawn");
    }

    @Test
    void givesTheWattsOfANodeAlthoughItsPastCannotBeRead() {
        List<Reading> readings = sources.first("no-past", 3);
        assertThat(valuesOf(readings.get(0))).containsExactly(5.0);
        assertThat(readings.get(2).problem()).contains("too many samples");
    }
}
