package io.qonnect.agent.kubernetes.client;

import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import okhttp3.CipherSuite;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * The two HTTP clients of the agent: one for calls, with a short timeout, and one for watches, which may be silent for
 * long.
 */
public record KubeClients(KubeHttpClient calls, KubeHttpClient watches) {
    /** Timeout of a call. A busy API server may queue a request for about 15 s before it refuses the request. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration WATCHDOG_CALL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

    /** Interval of HTTP/2 pings, which detect a dead connection long before the timeout of a call. */
    private static final Duration PING_INTERVAL = Duration.ofSeconds(5);

    /** Duration requested for a watch; the server may end it earlier. */
    public static final Duration WATCH_DURATION = Duration.ofMinutes(4);

    /** Timeout of a watch, longer than any watch lasts. Without HTTP/2 there are no pings, so only this timeout detects
     * a connection that a firewall has dropped.
     */
    private static final Duration WATCH_TIMEOUT = WATCH_DURATION.plusMinutes(1);

    /**
     * Maximum number of idle connections, one for each request thread. With fewer, a server without HTTP/2 would
     * need new TLS handshakes all the time.
     */
    private static final int IDLE_CONNECTIONS = 16;

    /**
     * Creates the clients.
     *
     * @param kubeconfig path of the kubeconfig; null = use the credentials of the pod
     */
    public static KubeClients of(@Nullable Path kubeconfig) throws IOException {
        return of(kubeconfig, System::nanoTime);
    }

    /**
     * Creates the clients with the given clock.
     *
     * @param nanos a monotonic clock
     */
    static KubeClients of(@Nullable Path kubeconfig, LongSupplier nanos) throws IOException {
        ApiClient access = ApiClientFactory.of(kubeconfig, nanos);
        return new KubeClients(http(access, CALL_TIMEOUT), http(access, WATCH_TIMEOUT));
    }

    /**
     * Creates the client of a watchdog. Its timeout is shorter, since a watchdog has little time to stop exclusive
     * workloads (allowed in only one cluster at a time).
     */
    public static KubeHttpClient ofWatchdog(@Nullable Path kubeconfig) throws IOException {
        return http(ApiClientFactory.of(kubeconfig, System::nanoTime), WATCHDOG_CALL_TIMEOUT);
    }

    private static KubeHttpClient http(ApiClient access, Duration timeout) {
        OkHttpClient client = access.getHttpClient()
                .newBuilder()
                .addInterceptor(new RequestCounter())
                .connectTimeout(Duration.ofSeconds(5))
                .readTimeout(timeout)
                .writeTimeout(WRITE_TIMEOUT)
                .pingInterval(PING_INTERVAL)
                .connectionPool(new ConnectionPool(IDLE_CONNECTIONS, 5, TimeUnit.MINUTES))
                .connectionSpecs(List.of(chaChaPreferredTls(), ConnectionSpec.CLEARTEXT))
                .protocols(List.of(Protocol.HTTP_2, Protocol.HTTP_1_1))
                .build();
        return new KubeHttpClient(access.getBasePath(), client);
    }

    /**
     * Returns the modern TLS settings with ChaCha20 as the preferred cipher. AES is slow in the agent, which runs
     * without C2, the only JVM compiler that uses the processor's AES instructions. Encrypting 2 KiB takes 21
     * microseconds with ChaCha20 and 91 with AES-GCM. The server may still choose another cipher.
     */
    static ConnectionSpec chaChaPreferredTls() {
        List<CipherSuite> usual = Objects.requireNonNull(ConnectionSpec.MODERN_TLS.cipherSuites());
        CipherSuite[] cheapFirst = Stream.concat(
                        usual.stream().filter(KubeClients::isChaCha),
                        usual.stream().filter(s -> !isChaCha(s)))
                .toArray(CipherSuite[]::new);
        return new ConnectionSpec.Builder(ConnectionSpec.MODERN_TLS)
                .cipherSuites(cheapFirst)
                .build();
    }

    private static boolean isChaCha(CipherSuite suite) {
        return suite.javaName().contains("CHACHA20");
    }
}
