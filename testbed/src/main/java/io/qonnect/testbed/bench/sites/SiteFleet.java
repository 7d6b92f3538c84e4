package io.qonnect.testbed.bench.sites;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.output.NetworkingOutputRecord;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.controlplane.StoredState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Three cloud clusters and many edge sites in one network, with the production cores of Streams and of one lead. The only
 * application has a till at every site, which calls a backend in two zones.
 */
final class SiteFleet implements ModelledControlPlane.Listener {
    private static final AppKey SHOPS = AppKey.parse("shops");
    private static final String BACKEND = "backend";
    private static final int CLOUDS = 3;
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Duration LONGEST_START = Duration.ofSeconds(60);
    private static final int MAX_STEPS = 10_000;
    private static final String DOCUMENT = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: shops}
            spec:
              rollout: {waves: [1, "25%"], soak: 1m}
              components:
            """;
    private static final String COMPONENT = """
              - name: NAME
                tier: TIER
                spread: SPREAD
                manifests:
                - apiVersion: v1
                  kind: Service
                  metadata: {name: NAME}
                  spec: {selector: {app: NAME}, ports: [{name: http, port: 9080}]}
                - apiVersion: apps/v1
                  kind: Deployment
                  metadata: {name: NAME}
                  spec:
                    selector: {matchLabels: {app: NAME}}
                    template:
                      metadata: {labels: {app: NAME}}
                      spec:
                        containers:
                        - name: NAME
                          image: example.org/NAME:VERSION
                          env: [{name: SITE, value: "${cluster.name}"}]
                          resources: {requests: {cpu: 100m, memory: 128Mi}}
            """;

    final ModelledControlPlane plane;
    final List<SiteAgent> sites = new ArrayList<>();
    private final Duration heartbeat;
    private final Duration step;
    private final Map<String, SiteAgent> agents = new LinkedHashMap<>();
    private final Set<SiteAgent> offline = new HashSet<>();
    private final Map<String, Long> bytes = new TreeMap<>();
    private @Nullable Decision decision;
    private long decisions;
    private long steps;

    /** Creates a fleet with the timeouts of production, whose lead looks at its inputs ten times per second. */
    static SiteFleet inSeconds(int sites) {
        return new SiteFleet(
                sites,
                Duration.ofSeconds(1),
                Duration.ofMillis(100),
                fleet -> ModelledControlPlane.withDefaultTimeouts(START, new StoredState(), fleet));
    }

    /** Creates a fleet that can run for days, because heartbeats and their timeouts count in steps of five minutes. */
    static SiteFleet inMinutes(int sites) {
        Duration tick = Duration.ofMinutes(5);
        return new SiteFleet(
                sites, tick, tick, fleet -> new ModelledControlPlane(START, tick, new StoredState(), fleet));
    }

    private SiteFleet(int count, Duration heartbeat, Duration step, Function<SiteFleet, ModelledControlPlane> planes) {
        this.heartbeat = heartbeat;
        this.step = step;
        plane = planes.apply(this);
        plane.lead().routeCalls();
        for (int i = 0; i < CLOUDS; i++) {
            join("cloud-" + i, Tier.cloud, i, Duration.ofSeconds(5));
        }
        for (int i = 0; i < count; i++) {
            sites.add(join(
                    "shop-%04d".formatted(i),
                    Tier.edge,
                    i,
                    Duration.ofSeconds(2).plus(LONGEST_START.multipliedBy(i + 1).dividedBy(count))));
        }
        plane.elect(1);
        runFor(heartbeat.multipliedBy(3));
    }

    private SiteAgent join(String name, Tier tier, int number, Duration startTime) {
        plane.register(ClusterRegistration.open(name, tier, null, null, Map.of("zone", "z" + number % CLOUDS), Map.of())
                .withConnectivity(new Connectivity(null, "flat", null, Map.of(), null)));
        String address = "10.%d.%d.1".formatted(agents.size() / 256, agents.size() % 256);
        SiteAgent agent = new SiteAgent(
                name, PaperTestbed.profile(tier, PaperTestbed.Kind.cost), address, startTime, (key, report) -> {
                    if (report.heartbeat() == null) {
                        count("reports", Json.bytes(report));
                    }
                    plane.report(name, key, report);
                });
        agents.put(name, agent);
        agent.start(plane.now());
        return agent;
    }

    /** Publishes the application with a new image of the till, and runs until that version serves at every site that is online. */
    long rollOut(int version) {
        long before = decision == null ? -1 : decision.generation();
        String document = DOCUMENT
                + component(BACKEND, "cloud", "{clusters: 2, across: zone}", 1)
                + component("till", "edge", "{clusters: All}", version);
        plane.publish(SHOPS, document.getBytes(StandardCharsets.UTF_8));
        runUntil(() -> decision != null && decision.generation() > before && isAtRest(decision));
        return Objects.requireNonNull(decision).generation();
    }

    private static String component(String name, String tier, String spread, int version) {
        return COMPONENT
                .replace("NAME", name)
                .replace("TIER", tier)
                .replace("SPREAD", spread)
                .replace("VERSION", Integer.toString(version));
    }

    private boolean isAtRest(Decision last) {
        Rollout rollout = last.rollout();
        return rollout != null
                && rollout.state() == Rollout.State.Complete
                && last.copies().size() == sites.size() + 2
                && last.copies().stream()
                        .filter(copy -> !offline.contains(agents.get(copy.cluster())))
                        .allMatch(copy -> copy.state() == CopyState.Serving && copy.generation() == last.generation())
                && sites.stream().allMatch(site -> site.reaches(BACKEND));
    }

    void disconnect(List<SiteAgent> some) {
        offline.addAll(some);
    }

    /** Brings all sites back, and runs until they have caught up. */
    void reconnect() {
        offline.clear();
        runFor(step.multipliedBy(10));
        runUntil(() -> decision != null && isAtRest(decision));
    }

    void runFor(Duration time) {
        LongStream.range(0, time.dividedBy(step)).forEach(i -> step());
    }

    private void runUntil(BooleanSupplier done) {
        for (int i = 0; !done.getAsBoolean(); i++) {
            if (i == MAX_STEPS) {
                throw new IllegalStateException("the sites do not come to rest: "
                        + (decision == null ? "nothing is decided" : decision.rollout() + ", " + decision.pending()));
            }
            step();
        }
    }

    private void step() {
        plane.advance(step);
        long turn = steps++;
        for (SiteAgent agent : agents.values()) {
            boolean beats = turn++ % heartbeat.dividedBy(step) == 0;
            if (!offline.contains(agent)) {
                agent.work(plane.now());
                if (beats) {
                    agent.sendHeartbeat(heartbeat);
                }
            }
        }
        plane.settle();
    }

    /** Returns the bytes of JSON by topic that were written since the last call. Heartbeats are left out. */
    Map<String, Long> takeBytes() {
        Map<String, Long> written = new TreeMap<>(bytes);
        bytes.clear();
        return written;
    }

    /** Returns the number of decisions on the application so far, including those that only repeat one. */
    long decisions() {
        return decisions;
    }

    private void count(String topic, byte @Nullable [] value) {
        bytes.merge(topic, value == null ? 0L : value.length, Long::sum);
    }

    @Override
    public void commandRecord(String cluster, byte[] value) {
        count("commands", value);
        Objects.requireNonNull(agents.get(cluster))
                .receive(Json.tryRead(value, Command.class).orElseThrow());
    }

    @Override
    public void networking(NetworkingOutputRecord record) {
        byte[] value = record.value();
        count("commands", value);
        if (value != null && record.recordKey().startsWith(Links.KEY)) {
            Objects.requireNonNull(agents.get(record.cluster()))
                    .receive(Json.tryRead(value, Links.class).orElseThrow());
        }
    }

    @Override
    public void written(Object record) {
        if (record instanceof Decision made && made.application() != null) {
            decision = made;
            decisions++;
        }
        count(topicOf(record), Json.bytes(record));
    }

    private static String topicOf(Object record) {
        if (record instanceof Decision) {
            return "decisions";
        }
        if (record instanceof Placement) {
            return "placements";
        }
        if (record instanceof ScoreSheet) {
            return "score-sheets";
        }
        if (record instanceof ClusterProfile) {
            return "cluster-profiles";
        }
        return record instanceof Event ? "events" : "others";
    }

    @Override
    public void event(String reason, String message) {
        if (reason.equals(EventReasons.DECISION_TOO_LARGE) || reason.equals(EventReasons.DECISIONS_DO_NOT_REST)) {
            throw new IllegalStateException(message);
        }
    }
}
