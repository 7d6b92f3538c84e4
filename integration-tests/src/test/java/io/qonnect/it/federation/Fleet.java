package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.connections.kafka.topics.ProducerOrderingConfig;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.command.federation.ClusterReadinessWaiter;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The federation that all tests of this package share: nine clusters, three leads and two Streams instances. The first
 * test starts it, and it stops with this JVM. Each test uses its own applications. Tests determine what runs where only
 * from the API servers.
 */
final class Fleet {
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static @Nullable Fleet shared;

    private final Federation federation;
    private final KafkaProducer<String, byte[]> producer;
    private final Set<String> dead = new TreeSet<>();
    private final Set<String> ended = new TreeSet<>();

    private Fleet(Federation federation) {
        this.federation = federation;
        this.producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        federation.bootstrapServers(),
                        "linger.ms",
                        "0",
                        "max.in.flight.requests.per.connection",
                        ProducerOrderingConfig.MAX_IN_FLIGHT_REQUESTS,
                        "max.request.size",
                        Integer.toString(32 * 1024 * 1024),
                        "buffer.memory",
                        Integer.toString(64 * 1024 * 1024),
                        "compression.type",
                        "zstd"),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    static synchronized Fleet shared() {
        Fleet fleet = shared;
        if (fleet == null) {
            Path folder = temporary();
            Federation federation = Federation.start(
                    options(folder), Distribution.find(), line -> System.out.println("[fleet] " + line));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(federation, folder), "fleet-end"));
            int members = federation.clusters().size();
            assertThat(ClusterReadinessWaiter.await(federation.bootstrapServers(), members, PATIENCE))
                    .as("ready clusters")
                    .isEqualTo(members);
            fleet = new Fleet(federation);
            shared = fleet;
        }
        return fleet;
    }

    /**
     * Returns the options. With {@code QONNECT_FLEET_MEMBERS}, starts only that many clusters, one lead and one Streams
     * instance.
     */
    private static FederationOptions options(Path folder) {
        FederationOptions paper = FederationOptions.paper(folder);
        String members = System.getenv("QONNECT_FLEET_MEMBERS");
        return members == null
                ? paper
                : paper.withMembers(Integer.parseInt(members)).withLeads(1).withStreams(1);
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("qonnect-fleet");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void end(Federation federation, Path folder) {
        federation.close();
        if (System.getenv("QONNECT_KEEP_LOGS") == null) {
            Folders.delete(folder);
        }
    }

    Federation federation() {
        return federation;
    }

    /** Publishes an application and returns the offset, which becomes its generation when accepted. */
    long publish(App app) {
        return send(Topics.SPECS, app.name(), app.json().getBytes(StandardCharsets.UTF_8));
    }

    void delete(String name) {
        send(Topics.SPECS, name, null);
    }

    /**
     * Deletes an application at the end of a test without waiting. A single check after all tests verifies that the
     * deleted applications are gone.
     */
    void end(App app) {
        delete(app.name());
        ended.add(app.name());
    }

    /** Sends one record and returns its offset. */
    long send(String topic, @Nullable String key, byte @Nullable [] value) {
        try {
            RecordMetadata written =
                    producer.send(new ProducerRecord<>(topic, key, value)).get(60, TimeUnit.SECONDS);
            return written.offset();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        } catch (ExecutionException | TimeoutException failed) {
            throw new IllegalStateException("cannot send to " + topic, failed);
        }
    }

    /** Returns the clusters that are up. */
    List<ClusterApiClient> views() {
        return federation.clusters().stream()
                .map(TestbedClusterSpec::name)
                .filter(name -> !dead.contains(name))
                .map(name -> federation.member(name).view())
                .toList();
    }

    ClusterApiClient view(String cluster) {
        return federation.member(cluster).view();
    }

    /** Returns a Deployment, which must exist. */
    JsonNode deployment(String cluster, String namespace, String name) {
        return view(cluster).get(ApiResource.DEPLOYMENTS, namespace, name).orElseThrow();
    }

    /** Returns the clusters of each available Deployment of a namespace. */
    Map<String, Set<String>> available(String namespace) {
        return deployments(namespace, DeploymentAvailability::isAvailable);
    }

    /** Returns the clusters of each Deployment of a namespace. */
    Map<String, Set<String>> present(String namespace) {
        return deployments(namespace, d -> true);
    }

    private Map<String, Set<String>> deployments(String namespace, Predicate<JsonNode> which) {
        Map<String, Set<String>> where = new TreeMap<>();
        for (ClusterApiClient view : views()) {
            for (JsonNode deployment : view.list(ApiResource.DEPLOYMENTS, namespace, null)) {
                if (which.test(deployment)) {
                    where.computeIfAbsent(deployment.at("/metadata/name").asText(), n -> new TreeSet<>())
                            .add(view.cluster());
                }
            }
        }
        return where;
    }

    /**
     * Publishes an application and waits until all of its copies serve. Call this before injecting a fault, because a
     * copy that is lost before it serves is replaced permanently.
     */
    void publishServing(App app, int copies) {
        try (CopyWatch decisions = new CopyWatch(federation().bootstrapServers())) {
            publish(app);
            decisions.awaitServing(AppKey.parse(app.name()), copies);
        }
    }

    /**
     * Waits until each Deployment is available in exactly the given cluster and exists in no other. The lead learns
     * of that later, so a test that reads the state of a new copy also needs {@link #publishServing}.
     */
    void awaitPlaced(String namespace, Map<String, String> places) {
        Map<String, Set<String>> wanted = new TreeMap<>();
        places.forEach((name, cluster) -> wanted.put(name, Set.of(cluster)));
        await("places of " + namespace)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> available(namespace).equals(wanted)
                        && present(namespace).equals(wanted));
    }

    /**
     * Waits until every running cluster has deleted the namespace or marked it as terminating. This method does not
     * wait for the actual removal, which Kubernetes starts only 5 s later. {@link #awaitNothingLeft()} checks the
     * removal once, after all tests.
     */
    void awaitNothingLeft(String namespace) {
        ended.add(namespace);
        await("end of " + namespace)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> views().stream()
                        .noneMatch(v -> v.get(ApiResource.NAMESPACES, null, namespace)
                                .filter(n -> n.at("/metadata/deletionTimestamp").isMissingNode())
                                .isPresent()));
    }

    /** Waits until no cluster has a namespace of a deleted application. */
    void awaitNothingLeft() {
        await("end of every application")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(left()).isEmpty());
    }

    private List<String> left() {
        return views().stream()
                .flatMap(v -> v.list(ApiResource.NAMESPACES, null, null).stream()
                        .map(n -> n.at("/metadata/name").asText())
                        .filter(ended::contains)
                        .map(name -> name + " in " + v.cluster()))
                .toList();
    }

    /** Records the Deployments of a namespace in all clusters from now on. */
    AvailabilityWatch watch(String namespace) {
        return new AvailabilityWatch(views().stream()
                .map(v -> v.watch(ApiResource.DEPLOYMENTS, namespace, null))
                .toList());
    }

    /** Kills a cluster. The queries of this class skip the cluster until it is restarted. */
    void kill(String cluster) {
        dead.add(cluster);
        federation.killCluster(cluster);
    }

    void restart(String cluster) {
        federation.restartCluster(cluster);
        dead.remove(cluster);
    }

    /** Waits until a cluster's profile is ready again. */
    void awaitReady(String cluster) {
        await(cluster + " is ready")
                .atMost(PATIENCE)
                .until(() -> read(Topics.CLUSTER_PROFILES, 0).stream()
                        .map(value -> Json.tryRead(value, ClusterProfile.class).orElseThrow())
                        .filter(profile -> profile.cluster().equals(cluster))
                        .reduce((older, newer) -> newer)
                        .filter(ClusterProfile::ready)
                        .isPresent());
    }

    /** Returns the lead that wrote the last decision. */
    String lead() {
        String lead = "";
        for (byte[] value : read(Topics.DECISIONS, 0)) {
            lead = Json.tryRead(value, Decision.class).map(Decision::lead).orElse(lead);
        }
        return lead;
    }

    /** Returns all events, oldest first. */
    List<Event> events() {
        return read(Topics.EVENTS, 0).stream()
                .map(value -> Json.tryRead(value, Event.class))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Waits for an event. */
    Event awaitEvent(String what, Predicate<Event> which) {
        return await(what)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> events().stream().filter(which).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    /** Returns the values of partition 0 from an offset to its present end, without null values. */
    List<byte[]> read(String topic, long from) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<byte[]> values = new ArrayList<>();
        try (KafkaConsumer<String, byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", federation.bootstrapServers(), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            consumer.seek(partition, from);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> {
                    if (record.value() != null) {
                        values.add(record.value());
                    }
                });
            }
        }
        return values;
    }
}
