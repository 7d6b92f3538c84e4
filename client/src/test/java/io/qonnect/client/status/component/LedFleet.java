package io.qonnect.client.status.component;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadFixture;
import io.qonnect.planner.lead.LeadInput;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs a real lead with the edge clusters {@code shop-1} and up, and shows what a reader of the topics sees of it. */
public final class LedFleet {
    public static final AppKey APP = LeadFixture.APP;

    public final LeadFixture lead = new LeadFixture();
    private final FederationView view = new FederationView();
    private final Set<String> online = new TreeSet<>();
    private final Set<String> crashing = new HashSet<>();
    private long now = Instant.parse("2026-01-02T03:04:05Z").toEpochMilli();
    private int decisionsRead;
    private int eventsRead;
    private long offset;
    private long generation;
    private long badGeneration = -1;
    private CopyCondition crashCondition = CopyCondition.Failed;
    private UnaryOperator<ComponentSpec> edit = UnaryOperator.identity();

    public LedFleet(int clusters) {
        for (int i = 1; i <= clusters; i++) {
            String name = "shop-" + i;
            lead.cluster(name);
            online.add(name);
            put(Topics.CLUSTERS, name, ClusterRegistration.open(name, Tier.edge, null, null, Map.of(), Map.of()));
        }
    }

    /** Publishes a version of the component {@code till}. Clusters rank by their numbers. */
    public LedFleet publish(Spread spread, int replicas, @Nullable RolloutSpec rollout) {
        return publish(spread, replicas, rollout, List.copyOf(view.clusters().keySet()));
    }

    /** Publishes a version whose score sheet has these clusters, the best first. */
    public LedFleet publishRanked(Spread spread, String... clusters) {
        return publish(spread, 1, null, List.of(clusters));
    }

    private LedFleet publish(Spread spread, int replicas, @Nullable RolloutSpec rollout, List<String> ranked) {
        ApplicationSpec spec = new SpecBuilder()
                .component(edit.apply(Bookinfo.component("till", Tier.edge))
                        .withSpread(spread)
                        .withReplicas(replicas))
                .build()
                .withRollout(rollout);
        Wish wish = Wish.builder(APP, ++generation, ApplicationSpecHasher.of(spec))
                .spec(spec)
                .build();
        put(Topics.APPLICATIONS, APP.toString(), wish);
        lead.wish(wish);
        lead.sheet("till"
                + IntStream.range(0, ranked.size())
                        .mapToObj(i -> " " + ranked.get(i) + "=" + 1.0 / (i + 1))
                        .collect(Collectors.joining()));
        return this;
    }

    /** Lets every copy crash that gets the version which was published last. */
    public LedFleet breakVersion() {
        badGeneration = generation;
        return this;
    }

    /** Lets crashing copies report that they progress, as agents do while the kubelet restarts a container. */
    public LedFleet retryingCrashes() {
        crashCondition = CopyCondition.Progressing;
        return this;
    }

    /** Changes the component in the versions that are published from now on. */
    public LedFleet editing(UnaryOperator<ComponentSpec> change) {
        edit = change;
        return this;
    }

    /** Gives the lead the labels that all nodes of a cluster have. */
    public LedFleet nodesShare(String cluster, Map<String, String> labels) {
        lead.give(new LeadInput.ProfileRead(ClusterProfile.builder(cluster)
                .registered(true)
                .tier(Tier.edge)
                .labels(labels)
                .ready(true)
                .capacity(Capacity.NONE)
                .incarnation("")
                .sequence(0)
                .build()));
        return this;
    }

    public LedFleet crash(String... clusters) {
        crashing.addAll(List.of(clusters));
        return this;
    }

    public LedFleet silence(String... clusters) {
        List.of(clusters).forEach(online::remove);
        lead.silence(clusters);
        return this;
    }

    /** Lets time pass, in which the agents that are online follow their commands. */
    public LedFleet run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            lead.pass(Duration.ofSeconds(1));
            now += 1000;
            online.forEach(cluster -> put(
                    Topics.reports(cluster),
                    Report.HEARTBEAT_KEY,
                    Report.of("agent", offset, Heartbeat.builder(1000).build())));
            view().decisionState().decision(APP).stream()
                    .flatMap(decision -> decision.copies().stream())
                    .filter(copy -> online.contains(copy.cluster()))
                    .forEach(this::report);
        }
        return this;
    }

    /** Lets enough time pass for a first version to serve everywhere. */
    public LedFleet settle() {
        return run(45);
    }

    private void report(Copy copy) {
        ComponentKey key = APP.component(copy.component());
        ComponentReport report;
        if (copy.state() == CopyState.Retired) {
            report = ComponentReport.builder(key, copy.stamp(), copy.generation(), CopyCondition.Gone)
                    .podsScheduled(true)
                    .build();
        } else if (crashing.contains(copy.cluster()) || copy.generation() == badGeneration) {
            report = ComponentReport.builder(key, copy.stamp(), copy.generation(), crashCondition)
                    .podsScheduled(true)
                    .wantedReplicas(copy.replicas())
                    .reason("CrashLoopBackOff")
                    .message("till ended with exit code 1")
                    .build();
        } else {
            report = ComponentReport.builder(key, copy.stamp(), copy.generation(), CopyCondition.Available)
                    .podsScheduled(true)
                    .readyReplicas(copy.replicas())
                    .wantedReplicas(copy.replicas())
                    .build();
        }
        if (!view.report(copy.cluster(), key).equals(Optional.of(report))) {
            lead.report(copy.cluster(), report);
            put(Topics.reports(copy.cluster()), Report.COMPONENT_KEY + key, Report.of("agent", offset, report));
        }
    }

    /** Returns the view, with all that the lead has written so far. */
    public FederationView view() {
        for (; decisionsRead < lead.log.size(); decisionsRead++) {
            view.accept(TopicRecord.withoutHeaders(
                    Topics.DECISIONS, 0, decisionsRead, now, "", Json.bytes(lead.log.get(decisionsRead))));
        }
        for (; eventsRead < lead.events.size(); eventsRead++) {
            put(Topics.EVENTS, "", lead.events.get(eventsRead));
        }
        return view;
    }

    public AppStatus application() {
        return AppStatus.of(view(), APP);
    }

    public ComponentStatus till() {
        return ComponentStatus.of(view(), APP).get(0);
    }

    /** Returns what {@code publish --wait} sees of the newest version. */
    public OperationProgress progress() {
        return OperationProgress.ofSpec(
                view(),
                APP,
                generation,
                Objects.requireNonNull(view.wishes().get(APP)).hash());
    }

    public List<String> events(String reason) {
        return lead.events.stream()
                .filter(event -> event.reason().equals(reason))
                .map(Event::message)
                .toList();
    }

    public Instant now() {
        return Instant.ofEpochMilli(now);
    }

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, now, key, Json.bytes(value)));
    }

    /** Changes a registration, for the lead and in the view. */
    public LedFleet declare(String cluster, UnaryOperator<ClusterRegistration> change) {
        ClusterRegistration changed = change.apply(view.clusters().get(cluster));
        lead.declare(cluster, old -> changed);
        put(Topics.CLUSTERS, cluster, changed);
        return this;
    }
}
