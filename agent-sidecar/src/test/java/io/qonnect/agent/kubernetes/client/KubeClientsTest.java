package io.qonnect.agent.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import okhttp3.CipherSuite;
import okhttp3.ConnectionSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeClientsTest {
    private static final String NOWHERE = "http://127.0.0.1:1";

    @TempDir
    private Path folder;

    private final List<CipherSuite> asked =
            Objects.requireNonNull(KubeClients.chaChaPreferredTls().cipherSuites());

    @Test
    void prefersChaCha20() {
        assertThat(asked.get(0)).isEqualTo(CipherSuite.TLS_CHACHA20_POLY1305_SHA256);
        assertThat(asked)
                .containsExactlyInAnyOrderElementsOf(Objects.requireNonNull(ConnectionSpec.MODERN_TLS.cipherSuites()));
    }

    @Test
    void offersTheCipherSuitesInOrder() throws Exception {
        try (SSLSocket socket = (SSLSocket) SSLSocketFactory.getDefault().createSocket()) {
            KubeClients.chaChaPreferredTls().apply$okhttp(socket, false);

            assertThat(socket.getEnabledCipherSuites()[0]).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
        }
    }

    /** Without a read timeout, a watch over HTTP/1.1 whose connection was dropped would wait forever. */
    @Test
    void limitsTheSilenceOfAWatch() throws Exception {
        long millis = KubeClients.of(kubeconfig(NOWHERE, "token: one"))
                .watches()
                .client()
                .readTimeoutMillis();

        assertThat(millis).isGreaterThan(KubeClients.WATCH_DURATION.toMillis()).isLessThan(600_000);
    }

    /** A busy server queues a request for up to 15 s before it refuses the request. */
    @Test
    void waitsLongerThanTheQueueOfABusyServer() throws Exception {
        KubeHttpClient calls = KubeClients.of(kubeconfig(NOWHERE, "token: one")).calls();

        assertThat(calls.client().readTimeoutMillis()).isGreaterThan(15_000);
        assertThat(calls.client().pingIntervalMillis())
                .as("a dead connection is noticed sooner")
                .isBetween(1, 5_000);
    }

    @Test
    void usesARenewedToken() throws Exception {
        Path file = folder.resolve("token");
        Files.writeString(file, "one\n");
        AtomicLong nanos = new AtomicLong();
        BlockingQueue<String> tokens = new LinkedBlockingQueue<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            tokens.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try {
            String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
            KubeHttpClient http = KubeClients.of(kubeconfig(address, "tokenFile: " + file), nanos::get)
                    .calls();
            http.get("/version");
            assertThat(tokens.remove()).isEqualTo("Bearer one");

            Files.writeString(file, "two\n");
            nanos.set(TimeUnit.MINUTES.toNanos(5));

            // the first request triggers the renewal, and later requests do not wait for it
            long start = System.nanoTime();
            do {
                http.get("/version");
            } while (!tokens.remove().equals("Bearer two") && System.nanoTime() - start < 20_000_000_000L);
            http.get("/version");
            assertThat(tokens.remove()).isEqualTo("Bearer two");
        } finally {
            server.stop(0);
        }
    }

    private Path kubeconfig(String server, String user) throws IOException {
        return Files.writeString(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: one
                contexts: [{name: one, context: {cluster: one, user: one}}]
                clusters: [{name: one, cluster: {server: "%s"}}]
                users: [{name: one, user: {%s}}]
                """.formatted(server, user));
    }
}
