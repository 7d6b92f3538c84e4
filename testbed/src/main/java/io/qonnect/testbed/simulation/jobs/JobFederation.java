package io.qonnect.testbed.simulation.jobs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.controlplane.StoredState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** The production control plane with clusters that run Jobs, on a clock that counts minutes. */
final class JobFederation implements ModelledControlPlane.Listener {
    static final Instant START = Instant.parse("2026-05-04T00:00:00Z");

    final ModelledControlPlane plane = new ModelledControlPlane(START, Duration.ofMinutes(1), new StoredState(), this);
    final Map<String, JobCluster> clusters = new TreeMap<>();
    final Set<String> silent = new HashSet<>();
    final List<JobCluster.Run> runs = new ArrayList<>();
    final Map<AppKey, Decision> decisions = new HashMap<>();
    final Map<String, Long> counts = new TreeMap<>();
    final List<String> trace = new ArrayList<>();
    private long offset;

    /** Creates the clusters {@code c0}, {@code c1} and so on, with these numbers of cores. */
    JobFederation(int... cores) {
        plane.keepRecords();
        for (int i = 0; i < cores.length; i++) {
            clusters.put("c" + i, new JobCluster("c" + i, cores[i]));
            plane.register(ClusterRegistration.open(
                    "c" + i, Tier.cloud, null, null, Map.of(), Map.of(Metric.POWER.id(), 10 * cores[i] + " W")));
        }
        plane.elect(1);
        settle();
    }

    int minute() {
        return minuteOf(plane.now());
    }

    static int minuteOf(Instant time) {
        return (int) Duration.between(START, time).toMinutes();
    }

    /** Publishes a cluster's carbon intensities from now on, each for the same number of minutes. */
    void announce(String cluster, int minutes, int... grams) {
        ObjectNode reading = Json.mapper()
                .createObjectNode()
                .put("cluster", cluster)
                .put("metric", Metric.CARBON.id())
                .put("unit", "g/kWh")
                .put("source", "grid");
        for (int i = 0; i < grams.length; i++) {
            long from = plane.now().getEpochSecond() + 60L * minutes * i;
            reading.withArray("values")
                    .addObject()
                    .put("from", from)
                    .put("until", from + 60L * minutes)
                    .put("value", grams[i]);
        }
        log(cluster + " announces for " + minutes + " minutes each " + Arrays.toString(grams));
        plane.reading(plane.now(), Json.bytes(reading));
        plane.settle();
    }

    /** Returns an application with one Job. Times are in minutes. */
    static String document(String name, int cores, int takes, int finishBy) {
        return """
    apiVersion: qonnect.io/v1alpha1
    kind: Application
    metadata: {name: %s}
    spec:
      qos: {algorithm: Proportional, weights: {carbon: 1}}
      components:
      - name: job
        run: {finishBy: %dm, takes: %dm}
        manifests:
        - {apiVersion: batch/v1, kind: Job, metadata: {name: job}, spec: {activeDeadlineSeconds: %d, template: {spec: {
            restartPolicy: Never, containers: [{name: job, image: "job:1", resources: {requests: {cpu: "%d"}}}]}}}}
    """.formatted(name, finishBy, takes, 60 * takes, cores);
    }

    void publish(String name, String document) {
        plane.publish(AppKey.parse(name), document.getBytes(StandardCharsets.UTF_8), offset++);
        settle();
    }

    void runUntil(int minute) {
        while (minute() < minute) {
            plane.advance();
            settle();
        }
    }

    private void settle() {
        clusters.values().stream()
                .filter(cluster -> !silent.contains(cluster.name))
                .forEach(cluster -> cluster.report(plane));
        plane.settle();
    }

    @Override
    public void commandRecord(String cluster, byte[] value) {
        Command command = Json.tryRead(value, Command.class).orElseThrow();
        plane.lead()
                .copy(command.component(), cluster)
                .filter(copy -> !silent.contains(cluster))
                .flatMap(copy -> Objects.requireNonNull(clusters.get(cluster)).command(command, copy, plane.now()))
                .ifPresent(run -> {
                    log(run.component() + " runs in " + cluster);
                    runs.add(run);
                });
    }

    @Override
    public void written(Object record) {
        if (record instanceof Decision decision && decision.application() != null) {
            decisions.put(decision.application(), decision);
        }
    }

    @Override
    public void event(String reason, String message) {
        log(reason + ": " + message);
        counts.merge(reason, 1L, Long::sum);
        InvariantViolation.unless(
                !reason.equals(EventReasons.DECISIONS_DO_NOT_REST) && !reason.equals(EventReasons.READING_REFUSED),
                Invariant.Liveness,
                "%s",
                message);
    }

    private void log(String text) {
        trace.add(String.format(Locale.ROOT, "%4d min  %s", minute(), text));
    }
}
