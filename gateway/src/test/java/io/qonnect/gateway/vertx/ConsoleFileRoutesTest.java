package io.qonnect.gateway.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.console.ConsoleBundle;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleFileRoutesTest {
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String prefix = ConsoleBundle.read().prefix();
    private final int port;

    ConsoleFileRoutesTest() {
        Router router = Router.router(vertx);
        ConsoleFileRoutes.mount(router);
        port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    @AfterAll
    void stop() {
        vertx.close().await();
    }

    @Test
    void servesThePageAtEveryAddressOfAView() throws Exception {
        HttpResponse<byte[]> page = get("/applications/shop/web/why/db?not=edge-1");

        assertThat(page.body()).isEqualTo(get("/").body());
        assertThat(header(page, "Content-Type")).startsWith("text/html");
        assertThat(header(page, "Cache-Control")).isEqualTo("no-cache");
        assertThat(header(page, "Content-Security-Policy"))
                .contains("default-src 'none'", "frame-ancestors 'none'", "require-trusted-types-for 'script'")
                .doesNotContain("unsafe");
        assertThat(get("/", "If-None-Match", header(page, "ETag")).statusCode()).isEqualTo(304);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/api", "/api/v1/none", "/auth/none", "/assets/", "/assets/1/none.js", "/assets/1/types.d.ts"})
    void leavesOtherPathsToTheRouter(String path) throws Exception {
        assertThat(get(path).statusCode()).isEqualTo(404);
    }

    @Test
    void letsBrowsersKeepOnlyFilesOfItsOwnVersion() throws Exception {
        HttpResponse<byte[]> ofOtherReplica = get("/assets/0123/main.js");

        assertThat(header(get(prefix + "main.js"), "Cache-Control")).contains("immutable");
        assertThat(ofOtherReplica.statusCode()).isEqualTo(200);
        assertThat(header(ofOtherReplica, "Cache-Control")).isEqualTo("no-store");
    }

    @Test
    void compressesForThoseWhoAsk() throws Exception {
        byte[] plain =
                get(prefix + "main.js", "Accept-Encoding", "br, gzip;q=0").body();
        byte[] zipped =
                get(prefix + "main.js", "Accept-Encoding", "gzip;q=0.5, br").body();

        assertThat(new GZIPInputStream(new ByteArrayInputStream(zipped)).readAllBytes())
                .isEqualTo(plain);
    }

    @Test
    void everyFileIsServedAndTheFirstPageStaysLight() throws Exception {
        List<String> named = Pattern.compile("(?:href|src)=\"([^\"]+)\"")
                .matcher(new String(get("/").body(), StandardCharsets.UTF_8))
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        Path sources = Path.of("src/main/resources/console");
        try (Stream<Path> files = Files.walk(sources)) {
            assertThat(files.map(file -> prefix + sources.relativize(file))
                            .filter(name -> name.matches(".*\\.(js|css)")))
                    .isNotEmpty()
                    .allSatisfy(
                            path -> assertThat(get(path).statusCode()).as(path).isEqualTo(200));
        }
        assertThat(named).contains(prefix + "overview/page.js").doesNotContain(prefix + "tenants/list.js");
        int bytes = 0;
        for (String path : named) {
            HttpResponse<byte[]> file = get(path, "Accept-Encoding", "gzip");
            assertThat(file.statusCode()).as(path).isEqualTo(200);
            bytes += file.body().length;
        }
        // The first page may transfer 150 kB in total. Its files may take 90 kB, which leaves the rest for headers and
        // API data.
        assertThat(bytes).isLessThan(90_000);
    }

    private HttpResponse<byte[]> get(String path, String... header) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        return client.send(
                (header.length == 0 ? request : request.headers(header)).build(),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }
}
