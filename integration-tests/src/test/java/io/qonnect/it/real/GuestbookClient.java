package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Writes to the web server of {@code examples/chart}, wherever that runs, and remembers the writes that were acknowledged. */
final class GuestbookClient implements AutoCloseable {
    private final Federation federation;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger sent = new AtomicInteger();
    private final Future<?> writing;

    GuestbookClient(Federation federation) {
        this.federation = federation;
        writing = writer.scheduleWithFixedDelay(this::write, 0, 200, TimeUnit.MILLISECONDS);
    }

    private void write() {
        String id = Integer.toString(sent.incrementAndGet());
        get("write?" + id).ifPresent(answer -> acknowledged.add(id));
    }

    /** Returns the answer of the first web server that gives one; empty = none does, as while the database moves. */
    Optional<String> get(String request) {
        return federation.clusterNames().stream()
                .flatMap(cluster ->
                        federation.member(cluster).view().list(ApiResource.PODS, "guestbook", "app=web").stream())
                .filter(pod ->
                        pod.path("status").has("podIP") && !pod.path("metadata").has("deletionTimestamp"))
                .map(pod -> HttpRequest.newBuilder(URI.create(
                                "http://" + pod.at("/status/podIP").asText() + ":8080/cgi-bin/notes/" + request))
                        .timeout(Duration.ofSeconds(10))
                        .build())
                .flatMap(call -> http.sendAsync(call, HttpResponse.BodyHandlers.ofString())
                        .handle((response, failure) -> Stream.ofNullable(response))
                        .join())
                .filter(response -> response.statusCode() == 200)
                .map(HttpResponse::body)
                .findFirst();
    }

    Set<String> acknowledged() {
        assertThat(writing).isNotDone();
        return Set.copyOf(acknowledged);
    }

    @Override
    public void close() {
        writer.shutdownNow();
        UserShell.print(acknowledged.size() + " of " + sent + " writes were acknowledged");
    }
}
