package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.status.progress.PauseProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.MoveCollector;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.LastMove;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.report.ReportPosition;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AppDescriptionGoldenTest {
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");
    private static final SuggestedCommandFormatter COMMANDS = new SuggestedCommandFormatter("./qonnect", "");

    private final FederationView view = new FederationView();
    private long offset;
    private long seq;

    @Test
    void describesWishPlacesMovesAndWaits() {
        put(
                Topics.APPLICATIONS,
                one().weight(Objective.energy, 0.7).weight(Objective.cost, 0.3).cooldownSeconds(60));
        decide(0, "WishChanged", placed("fog-cost"), copy("fog-cost", CopyState.Preparing));
        decide(2, "CopyReported", placed("fog-cost"), copy("fog-cost", CopyState.Serving));
        availableOnFogCost();
        decide(
                60,
                "BetterOffer",
                placed("fog-energy"),
                copy("fog-cost", CopyState.Serving),
                copy("fog-energy", CopyState.Preparing));
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS)).isEqualTo("""
                bookinfo: Moving, 1 of 1 components serve. Generation 7.

                Health
                  Up (Moving).

                Spec
                  Wants the least power (70 %), then the lowest price (30 %); ranked by Borda.
                  Moves for a gain of at least 5 %, not within 60 s of its last move.

                Places
                  COMPONENT   TIER   STATE    CLUSTER      COPY        READY   GENERATION   HEALTH   ACTIVITY
                  details     fog    Moving   fog-cost     Serving     1/1     7            Up       Moving
                  details     fog    Moving   fog-energy   Preparing   -       7            Up       Moving

                Why there
                  details -> fog-energy: it is best.
                    Nearest: another, 0.20 behind.

                Moves
                  DECIDED                COMPONENT   FROM       TO           SERVED AFTER   BECAUSE
                  2026-01-02T03:04:05Z   details     -          fog-cost     2.0 s          it is best.
                  2026-01-02T03:05:05Z   details     fog-cost   fog-energy   -              it is best.

                Waits for
                  details in fog-energy to become Available (no report yet).
                """);
    }

    @Test
    void showsServiceLevelAndItsTrial() {
        ServiceLevel level = new ServiceLevel(Map.of(ServiceReading.LATENCY, 200.0, ServiceReading.ERRORS, 0.01), 300);
        put(
                Topics.APPLICATIONS,
                new SpecBuilder()
                        .component(Bookinfo.component("details", Tier.fog).withServiceLevel(level))
                        .only(Objective.cost));
        List<String> steps = List.of("details missed it.", "details is better.");
        TrialMove trial = new TrialMove(
                TrialMove.Phase.Improved,
                "fog-cost",
                Map.of(ServiceReading.LATENCY, 450.0),
                steps,
                Map.of("fog-cost", AT));
        put(Topics.DECISIONS, Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
        Decision decision = Decision.change(new Stamp(5, 1), "t", "s", AT, "lead-1")
                .application(Bookinfo.KEY)
                .generation(7)
                .copies(List.of(copy("fog-energy", CopyState.Serving)))
                .choices(List.of(placed("fog-energy")))
                .moves(Map.of("details", new LastMove(AT, 25L, false, null)))
                .trials(Map.of("details", trial))
                .build();
        put(Topics.DECISIONS, decision);

        assertThat(view.decisionState().decision(Bookinfo.KEY)).contains(decision);
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains(
                        "Tries details elsewhere when it exceeds an error rate of 1 % or a p95 latency of 200 ms for 5m.")
                .contains("Service levels\n  details missed it.\n  details is better.\n");
        assertThat(PlacementExplanationFormatter.text(AppExplanation.of(view, Bookinfo.KEY, Optional.empty())))
                .contains("details missed it.\ndetails is better.\n");
    }

    @Test
    void onlyLastMoveToClusterArrives() {
        decide(0, "WishChanged", placed("fog-energy"), copy("fog-energy", CopyState.Preparing));
        decide(120, "CopyFailed", placed("fog-cost"), copy("fog-cost", CopyState.Preparing));
        decide(7200, "WishChanged", placed("fog-energy"), copy("fog-energy", CopyState.Preparing));
        decide(7203, "CopyReported", placed("fog-energy"), copy("fog-energy", CopyState.Serving));
        assertThat(view.moves(Bookinfo.KEY))
                .extracting(MoveCollector.Move::to, MoveCollector.Move::arrived)
                .containsExactly(
                        tuple("fog-energy", null), tuple("fog-cost", null), tuple("fog-energy", AT.plusSeconds(7203)));
    }

    @Test
    void placementBeforeTheLogBeginsIsNoMove() {
        decide(0, "WishChanged", PendingComponent.of("other", Map.of("NotReady", 3), "other fits nowhere now."));
        decide(60, "Refresh", placed("fog-cost"), copy("fog-cost", CopyState.Serving));
        assertThat(view.moves(Bookinfo.KEY)).isEmpty();

        decide(90, "BetterOffer", placed("fog-energy"), copy("fog-cost", CopyState.Serving));
        assertThat(view.moves(Bookinfo.KEY))
                .extracting(MoveCollector.Move::from, MoveCollector.Move::to)
                .containsExactly(tuple("fog-cost", "fog-energy"));
    }

    @Test
    void suggestsChangesForPendingComponent() {
        SpecBuilder wish = one().only(Objective.cost).constraint("cost.node", Constraint.Op.lt, 0.001, "0.001 EUR/h");
        Wish accepted = put(Topics.APPLICATIONS, wish);
        put(
                Topics.SCORE_SHEETS,
                Scorer.score(new ScoreRequest(
                        Bookinfo.KEY,
                        7,
                        accepted.wanted().orElseThrow(),
                        PaperTestbed.profiles(),
                        1,
                        Map.of(),
                        Map.of(),
                        ScoringTimeContext.at(Instant.EPOCH),
                        Map.of(),
                        Map.of())));
        decide(
                0,
                "WishChanged",
                PendingComponent.of("details", Map.of("ConstraintViolated", 3), "details fits nowhere now."));
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains("Only where cost.node is below 0.001 EUR/h.")
                .contains("details fits nowhere now.\n    3 clusters break a constraint: fog-cost,")
                .contains("Loosen the constraint.");
    }

    @Test
    void explainsFailedCopy() {
        Wish accepted = put(Topics.APPLICATIONS, one().only(Objective.cost));
        decide(0, "WishChanged", placed("fog-cost"), copy("fog-cost", CopyState.Preparing));
        onFogCost(CopyCondition.Failed, 0, "the cluster does not serve Integration of camel.apache.org/v1");
        String why = "(0/1 ready; Failed: the cluster does not serve Integration of camel.apache.org/v1)";
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains("  details in fog-cost to become Available " + why + ".\n");
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 7, accepted.hash())
                        .sentences())
                .containsExactly("details Preparing on fog-cost " + why);
    }

    /** The page must show a known problem of a starting copy at once, and not only after the start deadline. */
    @Test
    void explainsStartingCopy() {
        Wish accepted = put(Topics.APPLICATIONS, one().only(Objective.cost));
        decide(0, "WishChanged", placed("fog-cost"), copy("fog-cost", CopyState.Preparing));
        onFogCost(CopyCondition.Progressing, 0, "Readiness probe failed: HTTP 503");
        String why = "(0/1 ready; Readiness probe failed: HTTP 503)";
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains("  details in fog-cost to become Available " + why + ".\n");
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 7, accepted.hash())
                        .sentences())
                .containsExactly("details Preparing on fog-cost " + why);
    }

    @Test
    void showsARefusedChangeWithItsField() {
        put(Topics.APPLICATIONS, one().only(Objective.cost));
        DeadLetter letter =
                TestRecords.deadLetter(Topics.SPECS, 0, 9, "TYPE", List.of("spec.x is not known."), null, 3, "", "");
        put(Topics.deadLetters(Topics.SPECS), letter.about(Bookinfo.KEY.toString(), "spec.x"));

        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains("Refused\n  The last change was refused at " + AT, "  spec.x is not known.\n");
        assertThat(AppStatus.of(view, Bookinfo.KEY).reasons()).startsWith("the last change was refused at spec.x");
    }

    @Test
    void showsMessageAboutAvailableCopy() {
        put(Topics.APPLICATIONS, one().only(Objective.cost));
        decide(0, "WishChanged", placed("fog-cost"), copy("fog-cost", CopyState.Serving));
        onFogCost(CopyCondition.Available, 1, "Service web was changed by kubectl-edit; it was put back");
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains("Noted\n  details in fog-cost: Service web was changed by kubectl-edit; it was put back\n")
                .endsWith("Waits for\n  Nothing.\n");
    }

    @Test
    void namesPendingComponentOnce() {
        Wish accepted = put(Topics.APPLICATIONS, one().only(Objective.cost));
        decide(0, "WishChanged", PendingComponent.of("details", Map.of("NotReady", 3), "details fits nowhere now."));
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 7, accepted.hash())
                        .sentences())
                .containsExactly("details fits nowhere now.");
        decide(1, "Refresh", PendingComponent.of("details", Map.of("DataKept", 1), "a is cordoned; its data is there"));
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 7, accepted.hash())
                        .sentences())
                .containsExactly("details: a is cordoned; its data is there");
    }

    @Test
    void suggestsResumeForAbandonedComponent() {
        put(Topics.APPLICATIONS, one().only(Objective.cost));
        decide(0, "Deadline", PendingComponent.of("details", Map.of("RepeatedlyFailed", 3), "details failed 3 times."));
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS)).endsWith("""
                        Waits for
                          details failed 3 times.
                            Publish a corrected version, or try the same again: `./qonnect resume bookinfo`.
                        """);
    }

    @Test
    void waitsForNothingWhenWishIsFulfilled() {
        put(Topics.APPLICATIONS, one().only(Objective.energy));
        decide(0, "WishChanged", placed("fog-cost"), copy("fog-cost", CopyState.Serving));
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .endsWith("  details in fog-cost to be confirmed as Available by its agent (no report yet).\n");
        availableOnFogCost();
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains("Wants the least power, whatever else it takes; ranked by Borda.")
                .endsWith("Waits for\n  Nothing.\n");
    }

    @Test
    void describesFencingOfExclusiveApplication() {
        put(Topics.APPLICATIONS, one().only(Objective.cost).exclusive());
        Copy copy = Copy.builder("details", "fog-cost", CopyState.Serving, new Stamp(5, 1))
                .generation(7)
                .replicas(1)
                .request(Resources.ZERO)
                .reason("as decided")
                .graceSeconds(30)
                .lastReport(new ReportPosition("i", 1))
                .build();
        decide(0, "WishChanged", placed("fog-cost"), copy);
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains(
                        "Never runs twice: a component starts elsewhere only when it has surely stopped where it was.")
                .contains("details starts nowhere else by itself, should fog-cost be lost: it is not known that a");

        put(
                Topics.reports("fog-cost"),
                Report.of("i", 2, Heartbeat.builder(1000).fenceMillis(40_000L).build()));
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS)).contains("""
                Exclusive
                  Assumed of every cluster: its kubelets reach their API server, its watchdog runs, and clocks run at one rate.
                  details starts elsewhere 75 s after the last heartbeat, should fog-cost be lost.
                """);
    }

    @Test
    void showsUndoneWorkWhileTheStateIsServing() {
        put(Topics.APPLICATIONS, one().only(Objective.cost));
        decide(0, "WishChanged", placed("fog-cost"), copy("fog-cost", CopyState.Serving));
        ComponentReport body = ComponentReport.builder(
                        Bookinfo.KEY.component("details"), new Stamp(5, 1), 7, CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .claims(List.of("db-1"))
                .notes(List.of(
                        new ObjectNote(ObjectNote.Kind.NoAddress, "Service/web", "Service web has no address."),
                        new ObjectNote(ObjectNote.Kind.StillInUse, "ConfigMap/old", "ConfigMap old stays."),
                        new ObjectNote(
                                ObjectNote.Kind.PartialRollout,
                                "StatefulSet/db",
                                "StatefulSet db runs two revisions.")))
                .build();
        put(Topics.reports("fog-cost"), Report.of("i", 1, body));

        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .startsWith("bookinfo: Serving, 1 of 1 components serve, but work is not done.")
                .contains("""
        PVCs
          APPLICATION   CLAIM   CLUSTER    STATE      USED BY   POLICY   EXPIRES
          bookinfo      db-1    fog-cost   Unlisted   details   Pinned   -

        Noted
          details in fog-cost: ConfigMap old stays.
          details in fog-cost: a planned move waits: StatefulSet db runs two revisions.
        """)
                .endsWith("Waits for\n  details in fog-cost does not do its work: Service web has no address.\n");
        assertThat(ResourceListings.APPS.table(AppStatus.all(view), false).text())
                .contains("Serving", "details in fog-cost: Service web has no address.");
        assertThat(ResourceListings.COMPONENTS
                        .table(ComponentStatus.of(view, Bookinfo.KEY), false)
                        .text())
                .contains("Service web has no address.")
                .doesNotContain("ConfigMap old");
        assertThat(Json.mapper()
                        .valueToTree(AppStatus.of(view, Bookinfo.KEY))
                        .at("/undoneWork/0/kind")
                        .asText())
                .isEqualTo("NoAddress");
    }

    @Test
    void showsAPauseOnceLeadAndAgentHaveIt() {
        put(Topics.APPLICATIONS, one().only(Objective.cost));
        decide(0, "WishChanged", placed("fog-cost"), copy("fog-cost", CopyState.Serving));
        assertThat(PauseProgress.of(view, Bookinfo.KEY, true).help()).contains("earlier release");

        put(
                Topics.DECISIONS,
                Decision.change(new Stamp(5, 2), "t", "s", AT, "lead-1")
                        .application(Bookinfo.KEY)
                        .generation(7)
                        .copies(List.of(copy("fog-cost", CopyState.Serving)))
                        .pause(new Pause(AT, "ada"))
                        .build());
        assertThat(PauseProgress.of(view, Bookinfo.KEY, true).sentences())
                .containsExactly("waiting for the agent of fog-cost to confirm");

        availableOnFogCost();
        String paused = "paused by ada since 2026-01-02T03:04:05Z";
        assertThat(PauseProgress.of(view, Bookinfo.KEY, true))
                .isEqualTo(OperationProgress.of(OperationProgress.Outcome.Done, List.of("bookinfo is " + paused)));
        assertThat(ResourceListings.APPS.table(AppStatus.all(view), false).text())
                .contains("Serving", paused);
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, COMMANDS))
                .contains("Generation 7. It is " + paused + ".")
                .endsWith("Waits for\n  The end of its pause: ./qonnect unpause bookinfo\n");
    }

    private static SpecBuilder one() {
        return new SpecBuilder().component(Bookinfo.component("details", Tier.fog));
    }

    private static ClusterChoice placed(String cluster) {
        return TestRecords.choice(
                "details",
                cluster,
                null,
                1,
                List.of("details -> " + cluster + ": it is best.", "Nearest: another, 0.20 behind."));
    }

    private static Copy copy(String cluster, CopyState state) {
        return Copy.builder("details", cluster, state, new Stamp(5, 1))
                .generation(7)
                .replicas(1)
                .request(Resources.ZERO)
                .reason("as decided")
                .build();
    }

    private void decide(int second, String trigger, ClusterChoice choice, Copy... copies) {
        decide(second, trigger, List.of(copies), List.of(), List.of(choice));
    }

    private void decide(int second, String trigger, PendingComponent pending) {
        decide(second, trigger, List.of(), List.of(pending), List.of());
    }

    private void decide(
            int second,
            String trigger,
            List<Copy> copies,
            List<PendingComponent> pending,
            List<ClusterChoice> choices) {
        if (seq == 0) {
            put(Topics.DECISIONS, Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
        }
        put(
                Topics.DECISIONS,
                Decision.change(new Stamp(5, ++seq), "t", "s", AT.plusSeconds(second), "lead-1")
                        .application(Bookinfo.KEY)
                        .generation(7)
                        .copies(copies)
                        .pending(pending)
                        .trigger(new DecisionTrigger(trigger, "it is so"))
                        .cited(new DecisionInputs(7, 1, Map.of()))
                        .choices(choices)
                        .build());
    }

    private void availableOnFogCost() {
        onFogCost(CopyCondition.Available, 1, null);
    }

    private void onFogCost(CopyCondition condition, int ready, @Nullable String message) {
        ComponentReport body = ComponentReport.builder(Bookinfo.KEY.component("details"), new Stamp(5, 1), 7, condition)
                .podsScheduled(true)
                .readyReplicas(ready)
                .wantedReplicas(1)
                .message(message)
                .build();
        put(Topics.reports("fog-cost"), Report.of("i", 1, body));
    }

    private Wish put(String topic, SpecBuilder spec) {
        Wish wish = spec.wish(Bookinfo.KEY, 7);
        put(topic, wish);
        return wish;
    }

    private void put(String topic, Object value) {
        view.accept(TopicRecord.withoutHeaders(
                topic, 0, offset++, AT.toEpochMilli(), Bookinfo.KEY.toString(), Json.bytes(value)));
    }
}
