package io.qonnect.testbed.command.demo.sensors;

import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Posts to the sensors example's Camel K Pipes that accept applications and prices. */
final class PipeWebhookClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int PORT = 80;
    private static final int RETRY_MILLIS = 200;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Function<String, InetSocketAddress> addresses;
    private final Duration timeout;

    /**
     * Creates a client.
     *
     * @param addresses returns the address of a Pipe's Service by the Pipe's name
     */
    PipeWebhookClient(Function<String, InetSocketAddress> addresses, Duration timeout) {
        this.addresses = addresses;
        this.timeout = timeout;
    }

    /** Returns a client for the Pipes that run in a cluster. */
    static PipeWebhookClient of(ClusterApiClient cluster) {
        return new PipeWebhookClient(service -> new InetSocketAddress(clusterIp(cluster, service), PORT), TIMEOUT);
    }

    private static String clusterIp(ClusterApiClient cluster, String service) {
        return cluster.get(ApiResource.SERVICES, "pipes", service)
                .orElseThrow(
                        () -> new TestbedException("the Pipe " + service + " has no Service in " + cluster.cluster()))
                .at("/spec/clusterIP")
                .asText();
    }

    void publish(String application) throws InterruptedException {
        post("publish", "/applications", "application/yaml", application);
    }

    /**
     * Sets the hourly node price of the named cluster for the next 24 hours, by posting it to the {@code prices} Pipe.
     */
    void price(String name, double eurosPerHour) throws InterruptedException {
        Instant now = Instant.now();
        Map<String, Object> interval =
                Map.of("from", now, "until", now.plus(Duration.ofDays(1)), "value", eurosPerHour);
        Map<String, Object> reading = Map.of(
                "cluster",
                name,
                "metric",
                "cost.node",
                "unit",
                "EUR/h",
                "source",
                "market",
                "values",
                List.of(interval));
        post("prices", "/prices", "application/json", Json.text(reading));
    }

    /**
     * Posts once a connection is accepted. A Service refuses connections for a moment after its first pod has become
     * ready, until kube-proxy has written its rules. A request that may have reached the Pipe is not sent again.
     */
    private void post(String service, String path, String type, String body) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
            InetSocketAddress target = addresses.apply(service);
            String address = target.getAddress().getHostAddress() + ":" + target.getPort();
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                    .timeout(timeout)
                    .header("Content-Type", type)
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            try {
                int status = http.send(request, HttpResponse.BodyHandlers.discarding())
                        .statusCode();
                if (status != 200) {
                    throw new TestbedException("the Pipe " + service + " answers with the status " + status);
                }
                return;
            } catch (IOException failed) {
                if (!(failed instanceof ConnectException) || System.nanoTime() - end > 0) {
                    throw new TestbedException("the Pipe " + service + " does not answer at " + address, failed);
                }
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }
}
