package io.qonnect.testbed.command.demo.sensors;

import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.camel.CamelServiceGenerator;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.process.Folders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs the demonstration of the sensors workflow. First, Pipes publish the application, and a price change moves its
 * component {@code scorer}. Then the cluster of that component is killed. Finally, the component scales to zero and
 * back. A step that fails or times out ends the run with a {@link TestbedException}.
 */
public final class SensorsScenario implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String EXAMPLE_KAFKA = "kafka.example.org:9092";
    private static final ComponentKey PIPES = AppKey.parse("pipes").component("pipes");
    private static final ComponentKey SCORER = AppKey.parse("scoring").component("scorer");
    private static final List<ComponentKey> WORKFLOW = List.of(
            AppKey.parse("sensors").component("sensor"),
            AppKey.parse("sensors").component("filter"),
            SCORER,
            AppKey.parse("scoring").component("notifier"));

    private final Federation federation;
    private final Path examples;
    private final Consumer<String> output;
    private final SensorEventCounter topics;
    private final FederationView view = new FederationView();
    private final TopicFollower follower;
    private final List<Step> steps = new ArrayList<>();
    private long stepBegan;

    /** A step that has succeeded, with the event counts at the end of the step. */
    public record Step(String name, long millis, SensorEventCounts events) {}

    /**
     * Creates the scenario.
     *
     * @param output receives a line for each step
     */
    public SensorsScenario(Federation federation, Path examples, Consumer<String> output) throws InterruptedException {
        this.federation = federation;
        this.examples = examples;
        this.output = output;
        this.topics = new SensorEventCounter(federation.broker());
        Set<String> read = Set.of(Topics.DECISIONS, Topics.CLUSTER_PROFILES);
        this.follower = new TopicFollower(
                federation.broker().access(),
                topic -> read.contains(topic) || Topics.clusterOfReports(topic).isPresent(),
                view::accept);
    }

    public List<Step> run() throws InterruptedException {
        String cheap = firstOf(Tier.fog);
        String expensiveCluster = firstOf(Tier.cloud);
        stepBegan = System.nanoTime();
        PipeWebhookClient webhooks = startPipes();
        startWorkflow(webhooks, Map.of(cheap, 0.10, expensiveCluster, 0.20));

        webhooks.price(cheap, 0.30);
        await(
                "the scorer has moved to " + expensiveCluster,
                () -> servesIn(SCORER).equals(Optional.of(expensiveCluster)));
        await(
                "the Pipe has reported the move",
                () -> topics.hasMove("scorer goes from " + cheap + " to " + expensiveCluster));
        await("every reading has its alert", topics.allAlertsArrived());
        end("the price of " + cheap + " rises, and the scorer moves to " + expensiveCluster);
        if (topics.count().doubled() > 0) {
            throw new TestbedException("a planned move has doubled events");
        }

        federation.killCluster(expensiveCluster);
        await(
                "nothing serves in " + expensiveCluster,
                () -> WORKFLOW.stream()
                        .allMatch(component -> servesIn(component)
                                .filter(Predicate.not(expensiveCluster::equals))
                                .isPresent()));
        await("every reading has its alert", topics.allAlertsArrived());
        end(expensiveCluster + " is killed, and the scorer starts in "
                + servesIn(SCORER).orElse("another cluster"));

        webhooks.publish(example("sensors.yaml").replace("replicas: 1", "replicas: 0"));
        await("the scorer sleeps", this::isScorerIdle);
        await("the scorer's last pod has ended", () -> !scorerHasPods());
        await("every reading has its alert", topics.allAlertsArrived());
        end("the sensor is switched off, and the scorer sleeps");

        topics.sendHotReading("by-hand");
        await("the reading has its alert", topics.allAlertsArrived());
        end("one reading wakes the scorer, and has its alert");
        return steps;
    }

    private PipeWebhookClient startPipes() throws InterruptedException {
        await(
                "every cluster is ready",
                () -> view.profiles().values().stream()
                                .filter(ClusterProfile::ready)
                                .count()
                        == federation.clusters().size());
        try (RecordSender sender = new RecordSender(federation.broker().access())) {
            sender.send(
                    Topics.SPECS,
                    "io.qonnect.spec.v1",
                    PIPES.application().toString(),
                    example("pipes.yaml").getBytes(StandardCharsets.UTF_8));
        }
        await("the Pipes serve", () -> servesIn(PIPES).isPresent());
        String cluster = servesIn(PIPES).orElseThrow();
        end("the Pipes for applications, prices and moves start in " + cluster);
        return PipeWebhookClient.of(federation.member(cluster).view());
    }

    private void startWorkflow(PipeWebhookClient webhooks, Map<String, Double> prices) throws InterruptedException {
        for (TestbedClusterSpec cluster : federation.clusters()) {
            double price = prices.getOrDefault(cluster.name(), 0.40);
            webhooks.price(cluster.name(), price);
            await(
                    cluster.name() + " has its price",
                    () -> Optional.ofNullable(view.profiles().get(cluster.name()))
                            .map(profile -> profile.fact(Metric.COST).value())
                            .equals(Optional.of(price)));
        }
        webhooks.publish(example("sensors.yaml"));
        webhooks.publish(example("scoring.yaml"));
        await(
                "the workflow serves",
                () -> WORKFLOW.stream()
                        .allMatch(component -> servesIn(component).isPresent()));
        await("the first alert is there", () -> topics.count().out() > 0);
        end("the workflow is posted to a Pipe; the filter runs in "
                + servesIn(WORKFLOW.get(1)).orElseThrow() + ", the scorer in "
                + servesIn(SCORER).orElseThrow());
    }

    private String firstOf(Tier tier) {
        return federation.clusters().stream()
                .filter(cluster -> cluster.tier() == tier)
                .findFirst()
                .orElseThrow()
                .name();
    }

    private String example(String file) {
        return Folders.read(examples.resolve(file)).replace(EXAMPLE_KAFKA, federation.bootstrapServers());
    }

    /** Returns the cluster in which a component serves; empty = the component does not serve, or is moving. */
    private Optional<String> servesIn(ComponentKey component) {
        List<Copy> running = view.decisionState().decision(component.application()).stream()
                .flatMap(decision -> decision.copiesOf(component.component()).stream())
                .filter(copy -> copy.state().runs() && copy.state() != CopyState.Stranded)
                .toList();
        return running.size() == 1 && running.get(0).state() == CopyState.Serving
                ? Optional.of(running.get(0).cluster())
                : Optional.empty();
    }

    private boolean isScorerIdle() {
        return servesIn(SCORER)
                .flatMap(cluster -> view.report(cluster, SCORER))
                .filter(ComponentReport::idle)
                .isPresent();
    }

    /**
     * Whether the component {@code scorer} still has a pod. It counts as idle as soon as it is scaled to zero, while
     * its last pod may still consume events.
     */
    private boolean scorerHasPods() {
        return !federation
                .member(servesIn(SCORER).orElseThrow())
                .view()
                .list(
                        ApiResource.PODS,
                        SCORER.application().namespace(),
                        CamelServiceGenerator.POD_LABEL + "=" + SCORER.component())
                .isEmpty();
    }

    private void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        follower.readToEnd();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new TestbedException("it is not true after " + DisplayFormatter.span(TIMEOUT) + " that " + what
                        + "; events: " + topics.count().text());
            }
            follower.pollMore(POLL);
        }
    }

    private void end(String name) {
        Duration took = Duration.ofNanos(System.nanoTime() - stepBegan);
        Step step = new Step(name, took.toMillis(), topics.count());
        steps.add(step);
        output.accept(String.format(
                Locale.ROOT,
                "[%6s] %s%n         events: %s",
                DisplayFormatter.span(took),
                name,
                step.events().text()));
        stepBegan = System.nanoTime();
    }

    @Override
    public void close() {
        follower.close();
        topics.close();
    }
}
