package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.kafka.Follower;
import io.qonnect.cli.kafka.Sender;
import io.qonnect.cli.view.View;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.Progress;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.ProductProcess;
import io.qonnect.testbed.kubernetes.Resource;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rolls every process from a release to the present version and back, in a random order, while wishes arrive. {@code
 * -Dqonnect.seed=N} repeats an order.
 */
@NeedsTools
@Tag("slow")
class UpgradeIT {
    private static final int APPLICATIONS = 100;
    private static final int WISHES_PER_SECOND = 20;

    @TempDir
    Path folder;

    /** The image of the last acknowledged wish, by application. */
    private final Map<String, String> wished = new ConcurrentHashMap<>();

    private final AtomicInteger published = new AtomicInteger();

    @ParameterizedTest
    @MethodSource("io.qonnect.it.operations.Release#all")
    void losesNothingAndMovesNothing(Release release) throws Exception {
        long seed = Long.getLong("qonnect.seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        Distribution old = release.build();
        ScheduledExecutorService publisher = Executors.newSingleThreadScheduledExecutor();
        try (Federation federation = Federation.start(
                        Operator.simulated(folder, 3).withLeads(2).withStreams(2), old, Progress.SILENT);
                Sender sender = new Sender(federation.broker().access())) {
            Operator operator = new Operator(federation.bootstrapServers());
            operator.awaitClusters(3);
            operator.run("publish", "-f", "../examples/hello.yaml", "--wait");
            List<String> untouched = Operator.pods(federation, "hello");
            // every wish may move its application, so one cluster is clearly the best
            String template = Operator.application("NAME")
                    .replace("{energy: 3, cost: 1}", "{energy: 1}")
                    .replace("cpu: 100m, memory: 64Mi", "cpu: 1m, memory: 1Mi");
            ScheduledFuture<?> load = publisher.scheduleAtFixedRate(
                    () -> publishNext(sender, template), 0, 1000 / WISHES_PER_SECOND, TimeUnit.MILLISECONDS);

            roll(federation, Distribution.find(), random);
            roll(federation, old, random);
            assertThat(load.cancel(false)).as("the publisher has not failed").isTrue();
            publisher.shutdown();
            assertThat(publisher.awaitTermination(1, TimeUnit.MINUTES)).isTrue();

            eventually(() -> assertThat(images(federation)).containsExactlyInAnyOrderElementsOf(wished.values()));
            List<Event> events = events(federation);
            assertThat(events)
                    .filteredOn(event -> event.reason().equals("SpecAccepted"))
                    .map(Event::message)
                    .filteredOn(message -> message.startsWith("load-"))
                    .satisfies(messages -> assertThat(Set.copyOf(messages)).hasSize(published.get()));
            assertThat(events)
                    .map(Event::reason)
                    .contains("LeaderChanged")
                    .doesNotContain("MoveStarted", "FailoverStarted", "ClusterLost", "RecordUnreadable");
            assertThat(Operator.pods(federation, "hello")).hasSize(1).isEqualTo(untouched);
            System.out.println(published.get() + " wishes: none lost, nothing moved");
        } finally {
            publisher.shutdownNow();
        }
    }

    private void publishNext(Sender sender, String template) {
        int number = published.get();
        String name = "load-" + number % APPLICATIONS;
        String image = name + ":" + number;
        Operator.publish(sender, name, template.replace("NAME", name).replace("nginx:1.29", image));
        wished.put(name, image);
        published.incrementAndGet();
    }

    private static void roll(Federation federation, Distribution to, Random random) {
        List<String> names = new ArrayList<>(federation.productNames());
        Collections.shuffle(names, random);
        for (String name : names) {
            ProductProcess before = federation.product(name);
            federation.startSuccessor(name, to, Map.of()).awaitReady();
            before.terminate();
            System.out.println(Instant.now() + " " + name + " runs from " + to.home());
        }
    }

    private static List<String> images(Federation federation) {
        return federation.clusters().stream()
                .flatMap(cluster ->
                        federation.member(cluster.name()).view().list(Resource.DEPLOYMENTS, null, null).stream())
                .map(deployment ->
                        deployment.at("/spec/template/spec/containers/0/image").asText())
                .filter(image -> image.startsWith("load-"))
                .toList();
    }

    private static List<Event> events(Federation federation) {
        View view = new View();
        try (Follower follower = new Follower(federation.broker().access(), Topics.EVENTS::equals, view::accept)) {
            follower.toEnd();
        }
        return view.events();
    }
}
