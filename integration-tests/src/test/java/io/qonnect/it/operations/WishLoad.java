package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Publishes wishes at a steady rate, rotating over enough applications that each gets a wish every five seconds. */
public final class WishLoad implements AutoCloseable {
    private static final int SECONDS_PER_ROUND = 5;
    private static final String PREFIX = "load-";

    /**
     * The template of the applications. Any wish may trigger a move, so the template has a single objective, for which
     * one cluster is clearly the best.
     */
    private static final String APPLICATION = """
            {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: %s},
             spec: {components: [{name: web, tier: cloud, manifests: [%s]}], qos: {weights: {energy: 1}}}}
            """;

    /** The only object of each application. Every wish gives one of its fields a new value. */
    public enum Manifest {
        DEPLOYMENT(ApiResource.DEPLOYMENTS, "/spec/template/spec/containers/0/image", """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
                 spec: {selector: {matchLabels: {app: web}},
                        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "VALUE"}]}}}}
                """),
        CONFIG_MAP(ApiResource.CONFIG_MAPS, "/data/value", """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {value: "VALUE"}}
                """);

        @SuppressWarnings("ImmutableEnumChecker") // the field is a record of two strings, and so immutable
        private final ApiResource resource;

        private final String field;
        private final String text;

        Manifest(ApiResource resource, String field, String text) {
            this.resource = resource;
            this.field = field;
            this.text = text;
        }
    }

    private final Federation federation;
    private final Manifest manifest;
    private final int applications;
    private final RecordSender sender;
    private final ScheduledExecutorService publisher = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger published = new AtomicInteger();
    private final Instant begun = Instant.now();
    private final ScheduledFuture<?> schedule;

    /** The value of the last acknowledged wish, by application. */
    private final Map<String, String> wished = new ConcurrentHashMap<>();

    /** Starts to publish. */
    public WishLoad(Federation federation, Manifest manifest, int perSecond) {
        this.applications = perSecond * SECONDS_PER_ROUND;
        this.federation = federation;
        this.manifest = manifest;
        this.sender = new RecordSender(federation.broker().access());
        this.schedule = publisher.scheduleAtFixedRate(this::publishNext, 0, 1000 / perSecond, TimeUnit.MILLISECONDS);
    }

    private void publishNext() {
        int number = published.get();
        String name = PREFIX + number % applications;
        String value = name + ":" + number;
        Operator.publish(sender, name, APPLICATION.formatted(name, manifest.text.replace("VALUE", value)));
        wished.put(name, value);
        published.incrementAndGet();
    }

    /** Stops publishing, and checks that every wish was accepted, the newest ones are applied, and nothing moved. */
    public void assertNothingLostOrMoved() throws InterruptedException {
        assertThat(schedule.cancel(false)).as("the publisher has not failed").isTrue();
        publisher.shutdown();
        assertThat(publisher.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        System.out.println(published + " wishes in "
                + Duration.between(begun, Instant.now()).toSeconds() + " s");

        eventually(() -> assertThat(applied()).containsExactlyInAnyOrderElementsOf(wished.values()));
        List<Event> events = events();
        assertThat(events.stream()
                        .filter(event -> event.reason().equals("SpecAccepted"))
                        .map(Event::message)
                        .filter(message -> message.startsWith(PREFIX))
                        .distinct()
                        .count())
                .as("accepted wishes")
                .isEqualTo(published.get());
        assertThat(events.stream().map(Event::reason).distinct())
                .contains("LeaderChanged")
                .doesNotContain("MoveStarted", "FailoverStarted", "ClusterLost", "RecordUnreadable", "ReportRefused");
    }

    private List<String> applied() {
        return federation.clusters().stream()
                .flatMap(cluster ->
                        federation.member(cluster.name()).view().list(manifest.resource, null, null).stream())
                .map(object -> object.at(manifest.field).asText())
                .filter(value -> value.startsWith(PREFIX))
                .toList();
    }

    /**
     * Returns the events since the load began. Earlier events are left out, because a cluster whose agent started late
     * may have been reported as lost.
     */
    private List<Event> events() {
        FederationView view = new FederationView();
        try (TopicFollower follower =
                new TopicFollower(federation.broker().access(), Topics.EVENTS::equals, view::accept)) {
            follower.readToEnd();
        }
        return view.events().stream().filter(event -> event.at().isAfter(begun)).toList();
    }

    @Override
    public void close() {
        publisher.shutdownNow();
        sender.close();
    }
}
