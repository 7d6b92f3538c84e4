package io.qonnect.client.status.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Silence;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.LastMove;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.qos.explain.RejectionKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthAssessorTest {
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    private static final Stamp STAMP = new Stamp(5, 1);
    private static final ComponentKey WEB = Bookinfo.KEY.component("web");

    private final List<TopicRecord> records = new ArrayList<>();
    private Instant now = START;
    private long seq;

    @BeforeEach
    void publish() {
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", now, "lead-1"));
        publish(1, "web");
    }

    @ParameterizedTest
    @CsvSource({
        "Available,   2, 2,                 , Serves,",
        "Progressing, 2, 2,                 , Serves,",
        "Progressing, 1, 2,                 , PodsMissing, 1 of 2 pods are ready in fog",
        "Progressing, 2, 2, ImagePullBackOff, PodsFail,    2 of 2 pods are ready in fog: ImagePullBackOff",
        "Failed,      1, 1, Deadline,         PodsFail,    1 of 1 pod is ready in fog: Deadline",
        "Progressing, 0, 2, CrashLoopBackOff, NoReadyPod,  no pod is ready in fog: CrashLoopBackOff",
        "Fenced,      0, 0,                 , NoReadyPod,  no pod is ready in fog",
        "Available,   0, 0,                 , Serves,"
    })
    void followsTheReportOfTheServingCopy(
            CopyCondition condition,
            int ready,
            int wanted,
            @Nullable String code,
            HealthCause cause,
            @Nullable String reason) {
        decide(with -> with.copies(List.of(copy("web", "fog", CopyState.Serving))));
        report("fog", report(condition, ready, wanted, code));

        assertThat(component().health())
                .extracting(Health::cause, Health::reason)
                .containsExactly(cause, reason);
    }

    @Test
    void countsASleepingComponentAsUp() {
        decide(with -> with.copies(List.of(copy("web", "fog", CopyState.Serving))));
        report("fog", report(CopyCondition.Available, 0, 0, null).withIdle(true));

        assertThat(application().health())
                .extracting(Health::label, Health::cause)
                .containsExactly("Up", HealthCause.ScaledToZero);
    }

    @Test
    void tellsNeverRanFromHeld() {
        PendingComponent nowhere = PendingComponent.of("web", Map.of("Cordoned", 1), "web fits nowhere");
        decide(with -> with.pending(List.of(nowhere)));
        assertThat(component().health())
                .isEqualTo(Health.of(HealthCause.NeverRan, START, "no cluster fits: 1 cluster is cordoned"));

        decide(with -> with.pending(List.of(nowhere)).copies(List.of(copy("web", "fog", CopyState.Serving))));
        assertThat(component())
                .extracting(ComponentStatus::state, one -> one.health().label(), ComponentStatus::activity)
                .containsExactly(AppState.Pending, "Up", Activity.Held);
    }

    @Test
    void findsTheSameTimeAfterCompaction() {
        decide(with -> with.copies(List.of(copy("web", "fog", CopyState.Serving))));
        Instant crashed = START.plusSeconds(60);
        now = crashed;
        report("fog", report(CopyCondition.Progressing, 0, 1, "Error").withTroubledSince(crashed));
        now = now.plusSeconds(3600);
        report(
                "fog",
                report(CopyCondition.Progressing, 0, 1, "CrashLoopBackOff").withTroubledSince(crashed));
        Health whole = component().health();

        records.remove(records.size() - 2);

        assertThat(component().health())
                .isEqualTo(whole)
                .extracting(Health::since)
                .isEqualTo(crashed);
    }

    @Test
    void findsTheSilenceOfTheOnlyClusterFromTheLeadsEvent() {
        decide(with -> with.copies(List.of(copy("web", "fog", CopyState.Serving))));
        beat(true);
        now = now.plusSeconds(10);
        put(
                Topics.EVENTS,
                "fog",
                Event.of(now, Event.Severity.Warning, EventReasons.CLUSTER_LOST, "lead-1", null, null, "fog", ""));

        assertThat(component().health())
                .returns(HealthCause.ClusterSilent, Health::cause)
                .returns(START, Health::since)
                .extracting(Health::reason)
                .asString()
                .containsSubsequence("fog", "lost");
    }

    @Test
    void doubtsThePodsBehindAnApiServerThatDoesNotAnswer() {
        decide(with -> with.copies(List.of(copy("web", "fog", CopyState.Serving))));
        beat(true);
        now = now.plusSeconds(5);
        beat(false);

        assertThat(component().health().since()).isEqualTo(START);
        assertThat(component().health().reason()).containsSubsequence("API server", "fog");
    }

    @Test
    void knowsFromTheNewestHeartbeatAloneSinceWhenTheApiServerIsAway() {
        decide(with -> with.copies(List.of(copy("web", "fog", CopyState.Stranded)))
                .outages(List.of(new Outage("web", "fog", true, START, null, null))));
        now = now.plusSeconds(3600);
        put(
                Topics.reports("fog"),
                Report.HEARTBEAT_KEY,
                Report.of(
                        "agent",
                        1,
                        Heartbeat.builder(1000)
                                .apiServerReachable(false)
                                .takesLinks(true)
                                .unansweredSince(START)
                                .build()));

        assertThat(view().silences().of("fog")).contains(new Silence(START, true));
        assertThat(component().health().reason()).startsWith("fog is lost");
    }

    @Test
    void callsAnEmptyClusterLostWithoutReadingEvents() {
        beat(true);
        assertThat(view().silences().isLost("fog")).isFalse();

        now = now.plusSeconds(30);
        put(
                Topics.CLUSTER_PROFILES,
                "fog",
                ClusterProfile.builder("fog")
                        .registered(true)
                        .tier(Tier.fog)
                        .ready(false)
                        .notReadyReason(ClusterProfile.NO_HEARTBEATS)
                        .capacity(Capacity.NONE)
                        .incarnation("agent")
                        .sequence(1)
                        .build());
        assertThat(ClusterStatus.all(view()).get(0))
                .extracting(ClusterStatus::label, ClusterStatus::silentSince)
                .containsExactly("Lost", START);
    }

    @Test
    void countsAReplacementWithSomePodsAsServing() {
        decide(with -> with.copies(
                        List.of(copy("web", "cloud", CopyState.Preparing), copy("web", "fog", CopyState.Stranded)))
                .outages(List.of(new Outage("web", "fog", true, START, null, null))));
        assertThat(component().health())
                .returns(HealthCause.ClusterLost, Health::cause)
                .returns(START, Health::since)
                .extracting(Health::reason)
                .asString()
                .containsSubsequence("fog", "cloud");

        now = now.plusSeconds(20);
        report("cloud", report(CopyCondition.Progressing, 1, 3, null));
        assertThat(component())
                .extracting(one -> one.health().cause(), ComponentStatus::activity)
                .containsExactly(HealthCause.PodsMissing, Activity.Moving);
    }

    @Test
    void staysUpWhileAnAddedComponentStarts() {
        List<Copy> copies = List.of(copy("db", "fog", CopyState.Preparing), copy("web", "fog", CopyState.Serving));
        publish(2, "web", "db");
        decide(with -> with.copies(copies));
        assertThat(application().health().label()).as("at the first start").isEqualTo("NotUpYet");

        now = now.plusSeconds(60);
        publish(3, "web", "db");
        decide(with -> with.copies(copies).moves(Map.of("web", new LastMove(START, null, false, null))));
        assertThat(application().health()).isEqualTo(Health.UP);

        decide(with -> with.copies(copies.subList(1, 2))
                .pending(List.of(PendingComponent.of("db", Map.of("TierMismatch", 2), ""))));
        assertThat(application().health())
                .returns(HealthCause.Incomplete, Health::cause)
                .returns(now, Health::since)
                .extracting(Health::reason)
                .asString()
                .containsSubsequence("db", RejectionKind.TIER_MISMATCH.predicate(2));
    }

    private FederationView view() {
        FederationView view = new FederationView();
        records.forEach(view::accept);
        return view;
    }

    private ComponentStatus component() {
        return ComponentStatus.of(view(), Bookinfo.KEY).get(0);
    }

    private AppStatus application() {
        return AppStatus.of(view(), Bookinfo.KEY);
    }

    private void publish(long generation, String... components) {
        SpecBuilder spec = new SpecBuilder().only(Objective.cost);
        for (String name : components) {
            spec = spec.component(Bookinfo.component(name, Tier.fog));
        }
        put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), spec.wish(Bookinfo.KEY, generation));
    }

    private static Copy copy(String component, String cluster, CopyState state) {
        return Copy.builder(component, cluster, state, STAMP)
                .generation(1)
                .replicas(1)
                .build();
    }

    private static ComponentReport report(CopyCondition condition, int ready, int wanted, @Nullable String code) {
        return ComponentReport.builder(WEB, STAMP, 1, condition)
                .podsScheduled(true)
                .readyReplicas(ready)
                .wantedReplicas(wanted)
                .reason(code)
                .build();
    }

    private void report(String cluster, ComponentReport report) {
        put(Topics.reports(cluster), Report.COMPONENT_KEY + WEB, Report.of("agent", records.size(), report));
    }

    private void beat(boolean apiServerAnswers) {
        put(
                Topics.reports("fog"),
                Report.HEARTBEAT_KEY,
                Report.of(
                        "agent",
                        records.size(),
                        Heartbeat.builder(1000)
                                .apiServerReachable(apiServerAnswers)
                                .build()));
    }

    private void decide(UnaryOperator<DecisionBuilder> content) {
        DecisionBuilder next = Decision.change(new Stamp(5, ++seq), "t", "s", now, "lead-1")
                .application(Bookinfo.KEY)
                .generation(1);
        put(Topics.DECISIONS, Bookinfo.KEY.toString(), content.apply(next).build());
    }

    private void put(String topic, String key, Object value) {
        records.add(TopicRecord.withoutHeaders(topic, 0, records.size(), now.toEpochMilli(), key, Json.bytes(value)));
    }
}
