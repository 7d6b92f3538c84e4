package io.qonnect.testbed.bench.sites;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.bench.sites.TroubledSite.Fault;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.controlplane.StoredState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rolls versions out to 500 sites, with the default waves and timeouts. At any time 25 sites are offline and 10 in trouble, and both groups keep changing. */
@Tag("slow")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class TroubledFleetTest implements ModelledControlPlane.Listener {
    private static final int VERSIONS = Integer.getInteger("qonnect.versions", 10);
    private static final Duration STEP = Duration.ofSeconds(5);
    private static final Fault CRASH = new Fault("CrashLoopBackOff", "ended with exit code 1", false);
    private static final Fault NO_ROOM =
            new Fault("Unschedulable", "0/1 nodes are available: 1 Insufficient memory.", false);
    private static final List<Fault> OF_SITES = List.of(
            NO_ROOM,
            new Fault("Unschedulable", "1 node(s) were unschedulable", false),
            new Fault("Unschedulable", "1 node(s) had untolerated taint", true),
            new Fault("ImagePullBackOff", "dial tcp: i/o timeout", false),
            new Fault("FailedCreatePodSandBox", "no IP addresses available", false));
    private static final List<Fault> OF_VERSIONS = List.of(
            CRASH,
            NO_ROOM,
            new Fault("ImagePullBackOff", "not found", false),
            new Fault("Unhealthy", "Readiness probe failed", true));

    private final Random random = new Random(Long.getLong("qonnect.seed", 1));
    private final ModelledControlPlane plane =
            ModelledControlPlane.withDefaultTimeouts(Instant.parse("2030-01-01T00:00:00Z"), new StoredState(), this);
    private final Map<String, TroubledSite> sites = new TreeMap<>();
    private final Set<String> offline = new LinkedHashSet<>();
    private final Map<String, Fault> troubled = new LinkedHashMap<>();
    private final Set<String> reached = new HashSet<>();
    private Function<String, @Nullable Fault> faults = site -> null;
    private @Nullable Rollout rollout;
    private int version;
    private int steps;

    @BeforeEach
    void serve() {
        for (int i = 0; i < 500; i++) {
            sites.put("s" + i, new TroubledSite("s" + i, plane, Duration.ofSeconds(10 + random.nextInt(50))));
        }
        plane.elect(1);
        sites.values().forEach(site -> site.work(null));
        rollOut("0", site -> null);
    }

    @Test
    void goodVersionsFinishWithoutABudget() {
        LongSummaryStatistics minutes = new LongSummaryStatistics();
        for (int i = 0; i < VERSIONS; i++) {
            Instant start = plane.now();
            Rollout end = rollOut("0", site -> null);
            assertThat(end.state()).as("%s", end).isEqualTo(Rollout.State.Complete);
            assertThat(end.wave()).isEqualTo(3);
            minutes.accept(Duration.between(start, plane.now()).toMinutes());
        }
        System.out.println("[sites] minutes of good versions: " + minutes);
    }

    @Test
    void badVersionsEndInTheFirstWave() {
        IntSummaryStatistics tried = new IntSummaryStatistics();
        for (int i = 0; i < VERSIONS; i++) {
            Fault fault = OF_VERSIONS.get(i % OF_VERSIONS.size());
            assertThat(rollOut("2%", site -> fault))
                    .extracting(Rollout::state, Rollout::wave)
                    .containsExactly(Rollout.State.RolledBack, 1);
            tried.accept(reached.size());
        }
        System.out.println("[sites] sites that got a bad version: " + tried);
    }

    @Test
    void aVersionThatFailsAtATenthEndsAtItsBudget() {
        Rollout end = rollOut("2%", site -> site.endsWith("7") ? CRASH : null);

        System.out.println("[sites] " + reached.size() + " sites got it: " + end);
        assertThat(end.state()).isEqualTo(Rollout.State.RolledBack);
        assertThat(end.message()).contains("maxFailures allows 3");
        assertThat(end.wave()).isEqualTo(2);
    }

    private Rollout rollOut(String budget, Function<String, @Nullable Fault> faultAt) {
        IntStream.range(0, 15).forEach(i -> step());
        faults = faultAt;
        reached.clear();
        long before = rollout == null ? -1 : rollout.generation();
        plane.publish(AppKey.parse("shops"), """
        apiVersion: qonnect.io/v1alpha1
        kind: Application
        metadata: {name: shops}
        spec: {rollout: {maxFailures: %s}, components: [{name: till, spread: {clusters: All}, manifests: [
          {apiVersion: apps/v1, kind: Deployment, metadata: {name: till}, spec: {selector: {matchLabels: {app: till}},
            template: {metadata: {labels: {app: till}}, spec: {containers: [{name: till, image: "till:%d.0"}]}}}}]}]}
        """.formatted(budget, ++version).getBytes(StandardCharsets.UTF_8));
        Instant limit = plane.now().plus(Duration.ofHours(3));
        while (rollout == null || rollout.generation() == before || rollout.state() == Rollout.State.Progressing) {
            assertThat(plane.now()).as("%s", rollout).isBefore(limit);
            step();
        }
        return rollout;
    }

    /** Lets a step pass. A site is offline for 50 minutes, and in trouble for 20. */
    private void step() {
        if (++steps % 24 == 0) {
            offline.remove(offline.iterator().next());
            troubled.remove(troubled.keySet().iterator().next());
        }
        while (offline.size() < 25) {
            offline.add("s" + random.nextInt(sites.size()));
        }
        while (troubled.size() < 10) {
            troubled.putIfAbsent("s" + random.nextInt(sites.size()), OF_SITES.get(random.nextInt(OF_SITES.size())));
        }
        plane.advance(STEP);
        sites.values().stream()
                .filter(site -> !offline.contains(site.name))
                .forEach(site -> site.work(troubled.get(site.name)));
        plane.settle();
    }

    @Override
    public void commandRecord(String cluster, byte[] value) {
        Command command = Json.tryRead(value, Command.class).orElseThrow();
        boolean isNewest = command.objects().toString().contains("till:" + version + ".0");
        if (isNewest) {
            reached.add(cluster);
        }
        Objects.requireNonNull(sites.get(cluster)).receive(command, isNewest ? faults.apply(cluster) : null);
    }

    @Override
    public void written(Object record) {
        if (record instanceof Decision decision && decision.application() != null) {
            rollout = decision.rollout();
        }
    }

    @Override
    public void event(String reason, String message) {
        assertThat(reason).as(message).isNotIn(EventReasons.DECISION_TOO_LARGE, EventReasons.DECISIONS_DO_NOT_REST);
    }
}
