package io.qonnect.testbed.command.demo.sensors;

import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Posts to the sensors example's Camel K Pipes that accept applications and prices. */
final class PipeWebhookClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ClusterApiClient cluster;

    /**
     * Creates a client for the Pipes of one cluster.
     *
     * @param cluster the cluster in which the Pipes run
     */
    PipeWebhookClient(ClusterApiClient cluster) {
        this.cluster = cluster;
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

    private void post(String service, String path, String type, String body) throws InterruptedException {
        String address = cluster.get(ApiResource.SERVICES, "pipes", service)
                .orElseThrow(
                        () -> new TestbedException("the Pipe " + service + " has no Service in " + cluster.cluster()))
                .at("/spec/clusterIP")
                .asText();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .timeout(TIMEOUT)
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            int status =
                    http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
            if (status != 200) {
                throw new TestbedException("the Pipe " + service + " answers with the status " + status);
            }
        } catch (IOException failed) {
            throw new TestbedException("the Pipe " + service + " does not answer at " + address, failed);
        }
    }
}
