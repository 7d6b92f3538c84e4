package io.qonnect.testbed.bench.moves;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Publishes the application that is moved, and inspects it in the clusters. Closing deletes the application. */
final class SampleApplicationDriver implements AutoCloseable {
    private static final ApiResource CRON_JOBS = new ApiResource("batch/v1", "cronjobs");
    private static final String STORE = "store";

    /**
     * How long the old and the new Ingress both stay in service during a move. The value is 2 x (DNS time-to-live +
     * sync interval of external-dns), as set in {@link IngressAndDnsServers}.
     */
    private static final String OVERLAP = "20s";

    private final Map<String, ClusterApiClient> clusters = new TreeMap<>();
    private final RecordSender sender;
    private final AppKey key;
    private final EntrySpec.Policy policy;

    SampleApplicationDriver(BenchmarkTarget target, AppKey key, EntrySpec.Policy policy) {
        target.kubeconfigs().forEach((name, file) -> clusters.put(name, ClusterApiClient.of(file)));
        this.sender = new RecordSender(KafkaConnectionSettings.open(target.bootstrapServers()));
        this.key = key;
        this.policy = policy;
    }

    /**
     * Returns the sorted cluster names. The first cluster hosts the server that logs CronJob runs and, with the policy
     * {@code Stays}, the users' entry point.
     */
    List<String> clusters() {
        return List.copyOf(clusters.keySet());
    }

    void publishIn(String cluster) {
        byte[] document = Json.bytes(document(key, policy, clusters().get(0), cluster));
        sender.send(Topics.SPECS, "io.qonnect.spec.v1", key.toString(), document);
    }

    static JsonNode document(AppKey key, EntrySpec.Policy policy, String first, String cluster) {
        ObjectNode document;
        try (InputStream in =
                Objects.requireNonNull(SampleApplicationDriver.class.getResourceAsStream("application.yaml"))) {
            document = (ObjectNode)
                    StrictDocumentParser.read(in.readAllBytes()).orElseThrow().value();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        document.withObject("/metadata").put("name", key.name());
        ObjectNode store = document.withObject("/spec/components/0");
        store.withObject("/placement/clusterAffinity").putArray("clusterNames").add(cluster);
        ObjectNode entry = store.putObject("entry").put("policy", policy.name());
        if (policy == EntrySpec.Policy.Stays) {
            entry.put("cluster", first);
        } else {
            entry.put("overlap", OVERLAP);
        }
        document.withObject("/spec/components/1/placement/clusterAffinity")
                .putArray("clusterNames")
                .add(first);
        return document;
    }

    /**
     * Whether the sample's store component has completely moved to a cluster, that is, whether only that cluster's
     * CronJob is active. Switching the CronJob is the last step of a move.
     */
    boolean hasArrivedIn(String cluster) {
        return clusters.keySet().stream()
                .filter(this::hasActiveCronJob)
                .toList()
                .equals(List.of(cluster));
    }

    private boolean hasActiveCronJob(String cluster) {
        return get(cluster, CRON_JOBS, "bill")
                .filter(cronJob -> !cronJob.at("/spec/suspend").asBoolean())
                .isPresent();
    }

    /**
     * Whether the sample's store component is gone from a cluster, so that a move to that cluster starts a new copy.
     */
    boolean hasLeft(String cluster) {
        return get(cluster, ApiResource.DEPLOYMENTS, STORE).isEmpty()
                && view(cluster)
                        .list(ApiResource.PODS, key.namespace(), "app=" + STORE)
                        .isEmpty();
    }

    /** Returns the ledger: the lines in which the CronJob's runs have logged their start and end. */
    String readLedger() throws InterruptedException {
        String address = get(clusters().get(0), ApiResource.SERVICES, "ledger")
                .orElseThrow(() -> new MeasurementFailedException("the Service ledger is gone"))
                .at("/spec/clusterIP")
                .asText();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/runs.txt"))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Duration.ofSeconds(30))
                .build();
        try {
            HttpResponse<String> response =
                    HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new MeasurementFailedException("the ledger of the runs answered " + response.statusCode());
            }
            return response.body();
        } catch (IOException failed) {
            throw new MeasurementFailedException("the ledger of the runs could not be read at " + address, failed);
        }
    }

    private Optional<JsonNode> get(String cluster, ApiResource resource, String name) {
        return view(cluster).get(resource, key.namespace(), name);
    }

    private ClusterApiClient view(String cluster) {
        return Objects.requireNonNull(clusters.get(cluster));
    }

    @Override
    public void close() {
        try (sender) {
            sender.send(Topics.SPECS, "io.qonnect.spec.v1", key.toString(), null);
        }
    }
}
