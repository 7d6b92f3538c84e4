package io.qonnect.it.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.awaitility.Awaitility;

/** Writes to the web server of {@code examples/chart}, one request after another, and records each answer. */
final class GuestbookClient implements AutoCloseable {
    private static final int NO_STATUS = 0;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int WRITES_IN_A_ROW = 6;

    /** An HTTP answer. Without one, the status is 0 and the text has the reason. */
    record Answer(int status, String text) {
        boolean isOk() {
            return status == HttpURLConnection.HTTP_OK;
        }
    }

    record Write(String id, Instant sent, Instant answered, Answer answer) {}

    private final Function<String, Answer> server;
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger lastId = new AtomicInteger();
    private final Future<?> writing;

    private GuestbookClient(Function<String, Answer> server) {
        this.server = server;
        writing = writer.scheduleWithFixedDelay(this::write, 0, 200, TimeUnit.MILLISECONDS);
    }

    /** Starts a client that tries the pods of all clusters until one answers. */
    static GuestbookClient toAnyPod(Federation federation) {
        return new GuestbookClient(request -> federation.clusterNames().stream()
                .flatMap(cluster ->
                        federation.member(cluster).view().list(ApiResource.PODS, "guestbook", "app=web").stream())
                .filter(pod ->
                        pod.path("status").has("podIP") && !pod.path("metadata").has("deletionTimestamp"))
                .map(pod -> get(pod.at("/status/podIP").asText() + ":8080", Proxy.NO_PROXY, request))
                .filter(Answer::isOk)
                .findFirst()
                .orElse(new Answer(NO_STATUS, "no pod answers")));
    }

    /** Starts a client that sends each request once to an ingress gateway, and returns when the gateway has its route. */
    static GuestbookClient throughGateway(String address, String host) {
        Proxy gateway = new Proxy(Proxy.Type.HTTP, new InetSocketAddress(address, 80));
        Function<String, Answer> server = request -> get(host, gateway, request);
        Awaitility.await()
                .atMost(RealFederation.PATIENCE)
                .untilAsserted(() -> assertThat(server.apply("schema")).matches(Answer::isOk));
        return new GuestbookClient(server);
    }

    private static Answer get(String host, Proxy proxy, String request) {
        try {
            HttpURLConnection call = (HttpURLConnection) URI.create("http://" + host + "/cgi-bin/notes/" + request)
                    .toURL()
                    .openConnection(proxy);
            call.setConnectTimeout(TIMEOUT_MILLIS);
            call.setReadTimeout(TIMEOUT_MILLIS);
            int status = call.getResponseCode();
            try (InputStream body =
                    status == HttpURLConnection.HTTP_OK ? call.getInputStream() : call.getErrorStream()) {
                return new Answer(status, body == null ? "" : new String(body.readAllBytes(), UTF_8));
            }
        } catch (IOException failed) {
            return new Answer(NO_STATUS, failed.toString());
        }
    }

    private void write() {
        String id = Integer.toString(lastId.incrementAndGet());
        Instant sent = Instant.now();
        Answer answer = server.apply("write?" + id);
        writes.add(new Write(id, sent, Instant.now(), answer));
    }

    /** Returns the writes that were answered after a time, or have failed since. */
    List<Write> writesSince(Instant time) {
        assertThat(writing).isNotDone();
        return writes.stream().filter(write -> write.answered().isAfter(time)).toList();
    }

    /** Waits until writes succeed, and asserts that the database has all acknowledged ones and exactly these migrations. */
    void assertServes(String... migrations) {
        Instant begun = Instant.now();
        Awaitility.await().atMost(RealFederation.PATIENCE).untilAsserted(() -> {
            List<Write> recent = writesSince(begun);
            assertThat(recent.stream().skip(Math.max(0, recent.size() - WRITES_IN_A_ROW)))
                    .hasSize(WRITES_IN_A_ROW)
                    .allMatch(write -> write.answer().isOk());
        });
        List<String> acknowledged = acknowledged();
        assertThat(server.apply("rows").text().lines()).containsAll(acknowledged);
        assertThat(server.apply("migrations").text().lines()).containsExactly(migrations);
        assertThat(server.apply("schema").text()).isEqualTo(migrations[migrations.length - 1]);
    }

    private List<String> acknowledged() {
        return writes.stream()
                .filter(write -> write.answer().isOk())
                .map(Write::id)
                .toList();
    }

    @Override
    public void close() {
        writer.shutdownNow();
        UserShell.print(acknowledged().size() + " of " + writes.size() + " writes were acknowledged");
    }
}
