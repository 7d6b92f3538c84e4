package io.qonnect.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.qonnect.cli.console.ArgumentFiles;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forwards commands to servers that are no gateway, or that fail. The gateway's own tests cover the other end. */
class CommandForwarderTest {
    private static final String STREAM = "application/x-ndjson";
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Map<String, String> environment = new HashMap<>(Map.of("QONNECT_TOKEN", "hunter2"));
    private final AtomicInteger requests = new AtomicInteger();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private HttpServer server = HttpServer.create();

    @TempDir
    Path folder;

    CommandForwarderTest() throws IOException {}

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void serve(HttpHandler handler) throws IOException {
        server.bind(LOOPBACK, 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                requests.incrementAndGet();
                handler.handle(exchange);
            }
        });
        server.start();
        environment.put(
                "QONNECT_GATEWAY",
                (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                        + server.getAddress().getPort());
    }

    private static void reply(HttpExchange exchange, int status, String type, String body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Location", "/elsewhere");
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }

    private int forward() {
        return CommandForwarder.forward(
                        List.of("rollback", "shop"),
                        environment,
                        new Terminal("qonnect", 0, false, false, false),
                        new PrintWriter(out),
                        new PrintWriter(err))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    302 | text/html | moved | 3 | follows no redirect
    200 | text/html | <html> | 3 | another server answers with status 200
    404 | application/problem+json | {"status": 404, "detail": "x"} | 3 | of a release that runs no commands
    503 | text/html | <html> | 3 | status 503
    504 | text/html | <html> | 4 | A change may have been made
    200 | application/x-ndjson | {"out": "half"} | 4 | before the command ended
    200 | application/x-ndjson | {"out": "ha | 4 | before the command ended
    200 | application/x-ndjson | {} {"later": {"exit": 0}} {"err": "no", "exit": 1} | 1 | no
    """)
    void saysWhetherAChangeMayHaveBeenMade(int status, String type, String body, int exitCode, String message)
            throws IOException {
        serve(exchange -> reply(exchange, status, type, body));
        assertThat(forward()).isEqualTo(exitCode);
        assertThat(err.toString()).contains(message).doesNotContain("hunter2");
        assertThat(requests).hasValue(1);
    }

    @Test
    void sendsACommandOnlyOnceIfItsConnectionBreaks() throws IOException {
        serve(exchange -> {});
        assertThat(forward()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(requests).hasValue(1);
    }

    @Test
    void triesAgainWhileTheGatewayIsBusy() throws IOException {
        serve(exchange -> reply(exchange, requests.get() == 1 ? 429 : 200, STREAM, "{\"exit\": 0}"));
        assertThat(forward()).isZero();
        assertThat(requests).hasValue(2);
    }

    @Test
    void saysThatNothingWasChangedIfNoGatewayListens() throws IOException {
        serve(exchange -> {});
        server.stop(0);
        assertThat(forward()).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(err.toString()).contains("cannot be reached", "--bootstrap-servers");
    }

    @Test
    void sendsTheTokenOnlyToAServerWithATrustedCertificateForItsName() throws Exception {
        char[] password = "changeit".toCharArray();
        Path keys = folder.resolve("keys.p12");
        assertThat(new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/keytool",
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-alias",
                                "gateway",
                                "-dname",
                                "CN=gateway",
                                "-ext",
                                "san=ip:127.0.0.1",
                                "-keystore",
                                keys.toString(),
                                "-storepass",
                                "changeit")
                        .start()
                        .waitFor())
                .isZero();
        KeyStore store = KeyStore.getInstance(keys.toFile(), password);
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(store, password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        HttpsServer secure = HttpsServer.create();
        secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.stop(0);
        server = secure;
        serve(exchange -> reply(exchange, 200, STREAM, "{\"exit\": 0}"));

        assertThat(forward()).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(err.toString()).contains("is not trusted", "--ca-file");
        String pem = "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder()
                        .encodeToString(store.getCertificate("gateway").getEncoded()) + "\n-----END CERTIFICATE-----\n";
        environment.put(
                "QONNECT_CA_FILE",
                Files.writeString(folder.resolve("ca.crt"), pem).toString());
        assertThat(forward()).as(err.toString()).isZero();
        environment.put(
                "QONNECT_GATEWAY", "https://localhost:" + server.getAddress().getPort());
        assertThat(forward()).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(requests).hasValue(1);
    }

    @Test
    void expandsFilesOfArgumentsOnTheUsersMachine() throws IOException {
        Path file = Files.writeString(folder.resolve("options"), "--context prod\n-l 'team in (a, b)'\n");
        assertThat(ArgumentFiles.expand("get", "apps", "@" + file, "--", "@@x").orElseThrow())
                .containsExactly("get", "apps", "--context", "prod", "-l", "team in (a, b)", "--", "@x");
    }
}
