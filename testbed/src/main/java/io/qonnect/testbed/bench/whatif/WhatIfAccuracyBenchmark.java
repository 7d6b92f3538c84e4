package io.qonnect.testbed.bench.whatif;

import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.liveness.LivenessTimeouts;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.load.BenchmarkProducerFactory;
import io.qonnect.testbed.bench.load.SpecSender;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Tests what-if predictions against a running federation. For each random question, applies the change, waits until the
 * federation has settled, and compares the result with the prediction. Changed values and weights are kept; losses,
 * drains and cordons are reverted before the next question. One cluster is kept unregistered, so that a question can
 * add a cluster.
 */
public final class WhatIfAccuracyBenchmark implements AutoCloseable {
    private static final List<String> KINDS = List.of(
            "lost",
            "drained",
            "drained",
            "cordoned",
            "factor",
            "factor",
            "value",
            "value",
            "added",
            "weights",
            "weights");

    private final MemberClusterControl members;
    private final Consumer<String> progressLog;
    private final RandomWorkload workload;
    private final LivenessTimeouts times;
    private final Map<String, Integer> losses = new TreeMap<>();
    private final FederationTopicWatcher federation;
    private final SpecSender specs;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Map<String, NodeSpec> nodes;
    private final WhatIfAccuracyReport report = new WhatIfAccuracyReport();

    public WhatIfAccuracyBenchmark(
            BenchmarkTarget target,
            MemberClusterControl members,
            LivenessTimeouts times,
            long seed,
            Consumer<String> progressLog) {
        this.members = members;
        this.times = times;
        this.progressLog = progressLog;
        workload = new RandomWorkload(new Random(seed));
        nodes = new TreeMap<>(members.nodes());
        federation = new FederationTopicWatcher(target.bootstrapServers());
        specs = new SpecSender(target.bootstrapServers());
        producer = BenchmarkProducerFactory.bytes(target.bootstrapServers());
    }

    /**
     * Tests the predictions for a number of random questions, and returns the report.
     *
     * @param fill CPU that the applications request, in per cent of the CPU of all clusters except the unregistered
     *     spare
     */
    public Map<String, Object> run(int questions, int fill) throws InterruptedException {
        for (String cluster : nodes.keySet()) {
            Map<String, String> values = new TreeMap<>();
            RandomWorkload.METRICS.forEach(metric -> values.put(metric, workload.value(metric)));
            change(cluster, old -> ClusterRegistrationEditor.apply(old, values));
        }
        spare();
        long cores = clusters().stream()
                .mapToLong(name -> Long.parseLong(node(name).cpu()))
                .sum();
        for (Map.Entry<AppKey, byte[]> application :
                workload.applications(cores * 10 * fill).entrySet()) {
            publish(application.getKey(), application.getValue());
        }
        for (int i = 1; i <= questions; i++) {
            WhatIfQuestion question = question();
            federation.awaitSettled(List.of());
            progressLog.accept("question " + i + ": " + attempt(question));
            revertChange(question);
        }
        return report.figures(federation.view());
    }

    private String attempt(WhatIfQuestion question) throws InterruptedException {
        DryRunSnapshot state = DryRunSnapshot.of(federation.view());
        WhatIfAnswer answer = WhatIfEvaluator.answer(state, question, Instant.now());
        federation.startObservation();
        applyChange(question);
        federation.awaitSettled(question.lost());
        WhatIfOutcome seen = WhatIfOutcome.observed(state.situation().decisions(), federation.view(), question);
        return report.add(question, answer, seen, federation.unplannedEvents(question.lost()), federation.decisions());
    }

    private WhatIfQuestion question() {
        String kind = workload.pickRandom(KINDS);
        Optional<String> spare = kind.equals("added") ? spare() : Optional.empty();
        String cluster = workload.pickRandom(clusters());
        String metric = workload.pickRandom(RandomWorkload.METRICS);
        return switch (kind) {
            case "lost" -> WhatIfQuestion.ofLostClusters(cluster);
            case "drained" -> WhatIfQuestion.draining(cluster);
            case "cordoned" -> WhatIfQuestion.cordoning(cluster);
            case "factor" ->
                WhatIfQuestion.of(new WhatIfQuestion.Value(
                        cluster, metric, workload.pickRandom(List.of(0.5, 0.8, 1.25, 2.0)), null));
            case "value" -> WhatIfQuestion.of(new WhatIfQuestion.Value(cluster, metric, null, workload.value(metric)));
            case "added" ->
                spare.map(name -> WhatIfQuestion.of(new WhatIfQuestion.AddedCluster(name, cluster)))
                        .orElseGet(this::question);
            default ->
                WhatIfQuestion.of(new WhatIfQuestion.Weights(
                        workload.pickRandom(federation.view().wishes().keySet()).toString(), workload.weights()));
        };
    }

    /**
     * Returns a cluster that is not registered. If all clusters are registered, tries to drain and unregister a random
     * cluster; empty = the drain did not finish.
     */
    private Optional<String> spare() {
        Optional<String> spare = nodes.keySet().stream()
                .filter(name -> !clusters().contains(name))
                .findFirst();
        if (spare.isPresent()) {
            return spare;
        }
        String leaving = workload.pickRandom(clusters());
        change(leaving, ClusterRegistration::asDraining);
        federation.awaitSettled(List.of());
        if (!ClusterDrainStatus.of(federation.view(), leaving).isEmpty()) {
            change(leaving, ClusterRegistration::asOpen);
            return Optional.empty();
        }
        register(leaving, null);
        federation.await(
                "the removal of " + leaving,
                () -> Optional.ofNullable(federation.view().profiles().get(leaving))
                        .filter(ClusterProfile::registered)
                        .isEmpty());
        return Optional.of(leaving);
    }

    private void applyChange(WhatIfQuestion question) throws InterruptedException {
        question.lost().forEach(members::silence);
        question.drained().forEach(cluster -> change(cluster, ClusterRegistration::asDraining));
        question.cordoned().forEach(cluster -> change(cluster, ClusterRegistration::asCordoned));
        question.values()
                .forEach(value -> change(
                        value.cluster(),
                        old -> ClusterRegistrationEditor.apply(old, Map.of(value.metric(), text(value)))));
        question.added().forEach(this::add);
        for (WhatIfQuestion.Weights weights : question.weights()) {
            AppKey key = AppKey.parse(weights.application());
            Map<Objective, Double> wanted = new TreeMap<>();
            weights.weights().forEach((objective, weight) -> wanted.put(new Objective(objective), weight));
            ApplicationSpec spec =
                    CurrentSpec.of(key, federation.view().wishes()).orElseThrow();
            publish(key, Json.bytes(ApplicationExporter.document(key, spec, wanted)));
        }
    }

    private String text(WhatIfQuestion.Value value) {
        if (value.value() != null) {
            return value.value();
        }
        Fact fact = Objects.requireNonNull(federation.view().profiles().get(value.cluster()))
                .fact(Metric.named(value.metric()).orElseThrow());
        return new Amount(Objects.requireNonNull(fact.value()) * Objects.requireNonNull(value.factor()), fact.unit())
                .text();
    }

    private void add(WhatIfQuestion.AddedCluster added) {
        NodeSpec node = node(added.like());
        nodes.put(added.name(), node);
        members.setNode(added.name(), node);
        federation.await(
                "the new node of " + added.name(),
                () -> federation.nodeLabels(added.name()).equals(federation.nodeLabels(added.like())));
        ClusterRegistration template = registration(added.like());
        register(
                added.name(),
                ClusterRegistration.open(
                        added.name(),
                        template.tier(),
                        template.region(),
                        "gateway." + added.name() + ".internal",
                        template.labels(),
                        template.facts()));
    }

    private void revertChange(WhatIfQuestion question) throws InterruptedException {
        for (String cluster : question.lost()) {
            members.revive(cluster);
            federation.awaitSettled(List.of());
            // components return only after the lead's quiet time, and those moves are no effect of the next question
            TimeUnit.NANOSECONDS.sleep(times.quietAfter(losses.merge(cluster, 1, Integer::sum)));
        }
        Stream.concat(question.drained().stream(), question.cordoned().stream())
                .forEach(cluster -> change(cluster, ClusterRegistration::asOpen));
    }

    private void publish(AppKey key, byte[] document) throws InterruptedException {
        String hash = ApplicationSpecHasher.of(
                ApplicationReader.read(document).orElseThrow().spec());
        specs.put(key, document);
        federation.await(
                "the wish of " + key,
                () -> Optional.ofNullable(federation.view().wishes().get(key))
                        .filter(wish -> wish.hash().equals(hash))
                        .isPresent());
    }

    private void change(String cluster, UnaryOperator<ClusterRegistration> change) {
        register(cluster, change.apply(registration(cluster)));
    }

    private void register(String cluster, @Nullable ClusterRegistration registration) {
        byte[] value = registration == null ? null : Json.bytes(registration);
        Future<RecordMetadata> sent =
                producer.send(new ProducerRecord<>(Topics.CLUSTERS, cluster.getBytes(StandardCharsets.UTF_8), value));
        try {
            sent.get();
        } catch (ExecutionException failed) {
            throw new TestbedException("the registration of " + cluster + " could not be written", failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while " + cluster + " was registered", interrupted);
        }
        federation.await(
                "the registration of " + cluster,
                () -> Objects.equals(federation.view().clusters().get(cluster), registration));
    }

    private ClusterRegistration registration(String cluster) {
        return Objects.requireNonNull(federation.view().clusters().get(cluster));
    }

    private NodeSpec node(String cluster) {
        return Objects.requireNonNull(nodes.get(cluster));
    }

    private Set<String> clusters() {
        return federation.view().clusters().keySet();
    }

    @Override
    public void close() {
        producer.close();
        specs.close();
        federation.close();
    }
}
