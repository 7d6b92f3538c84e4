package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.LeadStatus;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.status.progress.StartFailureHints;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ViewGoldenTest {
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");

    private final FederationView view = new FederationView();
    private long offset;
    private long seq;

    @Test
    void showsAMoveCopyByCopy() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", Bookinfo.wish(7, Objective.cost));
        barrier();
        decide(
                7,
                List.of(
                        copy("details", "fog-cost", CopyState.Serving, 7, 1),
                        copy("ratings", "edge-cost", CopyState.Serving, 7, 1),
                        copy("reviews", "fog-cost", CopyState.Preparing, 7, 1),
                        copy("reviews", "fog-energy", CopyState.Serving, 3, 0)),
                List.of(PendingComponent.of("productpage", Map.of("NotReady", 9), "No cluster is ready.")));
        available("fog-cost", "details", 1);
        available("edge-cost", "ratings", 1);
        assertThat(table(ResourceListings.COMPONENTS, false)).isEqualTo("""
                        APPLICATION   COMPONENT     STATE     CLUSTER      COPY        READY   GENERATION   HEALTH     ACTIVITY   REASON
                        bookinfo      productpage   Pending   -            -           -       -            NeverRan   Waiting    No cluster is ready.
                        bookinfo      details       Serving   fog-cost     Serving     1/1     7            Up         -          -
                        bookinfo      reviews       Moving    fog-cost     Preparing   -       7            Up         Moving     -
                        bookinfo      reviews       Moving    fog-energy   Serving     -       3            Up         Moving     -
                        bookinfo      ratings       Serving   edge-cost    Serving     1/1     7            Up         -          -
                        """);
        assertThat(table(ResourceListings.APPS, false)).isEqualTo("""
                        APPLICATION   GENERATION   STATE     SERVING   WISH     HEALTH     ACTIVITY   REASON
                        bookinfo      7            Pending   3/4       cost 1   Degraded   Moving     productpage is Pending: No cluster is ready.
                        """);
    }

    @Test
    void ignoresReportBelowTheStampOfTheCopy() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", Bookinfo.spec().wish(Bookinfo.KEY, 1));
        barrier();
        decide(1, List.of(copy("details", "fog-cost", CopyState.Serving, 1, 1)), List.of());
        available("fog-cost", "details", 0);
        assertThat(component("details").state()).isEqualTo(AppState.Moving);
        available("fog-cost", "details", 1);
        assertThat(component("details").state()).isEqualTo(AppState.Serving);
    }

    @Test
    void crashedComponentDoesNotServe() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wishOfDetails());
        barrier();
        Copy serving = copy("details", "fog-cost", CopyState.Serving, 1, 1);
        decide(1, List.of(serving), List.of());
        report("fog-cost", "details", 1, CopyCondition.Failed, 0);
        assertThat(table(ResourceListings.APPS, false)).isEqualTo("""
                        APPLICATION   GENERATION   STATE          SERVING   WISH     HEALTH   ACTIVITY   REASON
                        bookinfo      1            NotAvailable   0/1       cost 1   Down     -          details in fog-cost: Failed: as decided
                        """);
        assertThat(component("details").state()).isEqualTo(AppState.NotAvailable);

        decide(1, List.of(serving, copy("details", "fog-energy", CopyState.Preparing, 1, 2)), List.of());
        assertThat(component("details").state()).isEqualTo(AppState.Moving);
    }

    @ParameterizedTest
    @CsvSource({
        "CrashLoopBackOff, Stalled, only once that cause is removed",
        "ImagePullBackOff, Stalled, only once that cause is removed",
        "DeploymentPaused, Stalled, without spec.paused",
        "Pulling, Moving,"
    })
    void rollOutThatNeedsHelpIsStalled(String reason, AppState state, @Nullable String advice) {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wishOfDetails());
        barrier();
        decide(1, List.of(copy("details", "fog-cost", CopyState.Serving, 1, 1)), List.of());
        reportReason("fog-cost", CopyCondition.Progressing, reason);

        assertThat(component("details").state()).isEqualTo(state);
        String said = StartFailureHints.advice(List.of(component("details")));
        if (advice == null) {
            assertThat(said).isNull();
        } else {
            assertThat(said).contains(advice);
        }
    }

    @ParameterizedTest
    @CsvSource({"NamespaceNotAllowed, must allow the namespace", "AlreadyExists, publish --adopt"})
    void blockedCopyDoesNotGoOnByItself(String reason, String advice) {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wishOfDetails());
        barrier();
        decide(1, List.of(copy("details", "fog-cost", CopyState.Preparing, 1, 1)), List.of());
        reportReason("fog-cost", CopyCondition.Blocked, reason);

        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 0, "").help())
                .startsWith("It does not go on by itself")
                .contains(advice);
    }

    private void reportReason(String cluster, CopyCondition condition, String reason) {
        ComponentReport body = ComponentReport.builder(Bookinfo.KEY.component("details"), new Stamp(5, 1), 1, condition)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .reason(reason)
                .build();
        put(Topics.reports(cluster), "component/" + body.component(), Report.of("i", 1, body));
    }

    /**
     * The listings must show the problem that the agent reports at once, and not only after the lead has given up on
     * the copy.
     */
    @Test
    void componentWithoutReadyPodsDoesNotServe() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wishOfDetails());
        barrier();
        decide(1, List.of(copy("details", "fog-cost", CopyState.Serving, 1, 1)), List.of());
        reports("fog-cost", CopyCondition.Progressing, 0, 1, "web: exit code 3, started again 4 times");
        assertThat(table(ResourceListings.APPS, false)).isEqualTo("""
                        APPLICATION   GENERATION   STATE          SERVING   WISH     HEALTH   ACTIVITY   REASON
                        bookinfo      1            NotAvailable   0/1       cost 1   Down     -          details in fog-cost: web: exit code 3, started again 4 times
                        """);
        assertThat(table(ResourceListings.COMPONENTS, false)).isEqualTo("""
                        APPLICATION   COMPONENT   STATE          CLUSTER    COPY      READY   GENERATION   HEALTH   ACTIVITY   REASON
                        bookinfo      details     NotAvailable   fog-cost   Serving   0/1     1            Down     -          web: exit code 3, started again 4 times
                        """);
        assertThat(PlacementExplanationFormatter.text(AppExplanation.of(view, Bookinfo.KEY, Optional.of("details"))))
                .isEqualTo("""
                        details -> fog-cost: cost decides.
                        details in fog-cost now: web: exit code 3, started again 4 times
                        """);
    }

    @Test
    void showsComponentWithTooFewPods() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wishOfDetails());
        barrier();
        decide(1, List.of(copy("details", "fog-cost", CopyState.Serving, 1, 1)), List.of());
        reports("fog-cost", CopyCondition.Progressing, 1, 3, null);
        assertThat(table(ResourceListings.APPS, false)).isEqualTo("""
                        APPLICATION   GENERATION   STATE    SERVING   WISH     HEALTH     ACTIVITY     REASON
                        bookinfo      1            Moving   1/1       cost 1   Degraded   RollingOut   details in fog-cost: 1/3 ready
                        """);
        assertThat(AppDescriptionFormatter.text(view, Bookinfo.KEY, new SuggestedCommandFormatter("./qonnect", "")))
                .startsWith("bookinfo: Moving, 1 of 1 components serve, 1 with fewer pods than wanted. Generation 1.");
        reports("fog-cost", CopyCondition.Available, 3, 3, null);
        assertThat(table(ResourceListings.APPS, false)).doesNotContain("REASON");
    }

    /** The JSON fields of a copy must stay the same, because users' scripts read them. */
    @Test
    void keepsJsonFieldsOfCopies() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wishOfDetails());
        barrier();
        decide(1, List.of(copy("details", "fog-cost", CopyState.Serving, 1, 1)), List.of());
        reports("fog-cost", CopyCondition.Available, 1, 1, null);
        assertThat(Json.text(component("details").copies().get(0)))
                .isEqualTo("{\"cluster\":\"fog-cost\",\"state\":\"Serving\",\"seen\":\"Available\",\"ready\":\"1/1\","
                        + "\"generation\":1,\"stamp\":\"5.1\",\"replicas\":1,\"reason\":\"as decided\"}");
    }

    private void reports(String cluster, CopyCondition condition, int ready, int wanted, @Nullable String message) {
        ComponentReport body = ComponentReport.builder(Bookinfo.KEY.component("details"), new Stamp(5, 1), 1, condition)
                .podsScheduled(true)
                .readyReplicas(ready)
                .wantedReplicas(wanted)
                .message(message)
                .build();
        put(Topics.reports(cluster), "component/" + body.component(), Report.of("i", 1, body));
    }

    /** An exclusive component stops before it starts elsewhere. */
    @Test
    void exclusiveComponentIsMovingWhileStopped() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wishOfDetails());
        barrier();
        decide(0, List.of(copy("details", "fog-energy", CopyState.Retired, 0, 1)), List.of());
        assertThat(component("details").state()).isEqualTo(AppState.Accepted);

        decide(1, List.of(copy("details", "fog-energy", CopyState.Retired, 0, 1)), List.of());
        assertThat(component("details").state()).isEqualTo(AppState.Moving);
        assertThat(WaitReasonFormatter.lines(view, Bookinfo.KEY, new SuggestedCommandFormatter("./qonnect", "")))
                .containsExactly("details in fog-energy to be removed there, as soon as its agent can.");
    }

    private static Wish wishOfDetails() {
        return new SpecBuilder()
                .component(Bookinfo.component("details", Tier.fog))
                .only(Objective.cost)
                .wish(Bookinfo.KEY, 1);
    }

    @Test
    void ignoresIneffectiveDecisions() {
        barrier();
        decide(1, List.of(copy("details", "fog-cost", CopyState.Serving, 1, 1)), List.of());
        Decision stale = decision(0, 9, 1, List.of(), List.of());
        put(Topics.DECISIONS, "bookinfo/bookinfo", stale);
        assertThat(view.decisionState().decision(Bookinfo.KEY).orElseThrow().copies())
                .hasSize(1);
        assertThat(table(ResourceListings.leads(v -> 5L), false)).isEqualTo("""
                        LEAD     STATE     EPOCH   SINCE                  DECISIONS
                        lead-1   Leading   5       2026-01-02T03:04:05Z   1
                        """);
    }

    /**
     * Only the lease shows whether a lead still leads: in the log of decisions, a dead lead looks the same as an idle
     * lead.
     */
    @Test
    void onlyHolderOfTheLeaseLeads() {
        barrier();
        assertThat(LeadStatus.all(view, 5L)).extracting(LeadStatus::state).containsExactly(LeadStatus.State.Leading);
        assertThat(LeadStatus.all(view, 7L)).extracting(LeadStatus::state).containsExactly(LeadStatus.State.Led);
        assertThat(LeadStatus.all(view, 0L)).extracting(LeadStatus::state).containsExactly(LeadStatus.State.Led);
        assertThat(LeadStatus.all(view, null)).extracting(LeadStatus::state).containsExactly(LeadStatus.State.LedLast);
    }

    @Test
    void listsClustersWithFacts() {
        PaperTestbed.registrations().stream()
                .filter(r -> r.name().startsWith("fog"))
                .forEach(r -> put(Topics.CLUSTERS, r.name(), r));
        PaperTestbed.profiles().stream()
                .filter(p -> p.cluster().equals("fog-cost"))
                .forEach(p -> put(Topics.CLUSTER_PROFILES, p.cluster(), p));
        assertThat(table(ResourceListings.CLUSTERS, false)).isEqualTo("""
                        CLUSTER           TIER   STATE    COPIES   FREE CPU   POWER     PRICE          HEALTH   REASON
                        fog-cost          fog    Ready    0        6 of 6     2.57 W    0.0042 EUR/h   Up       -
                        fog-energy        fog    Silent   0        0 of 0     unknown   unknown        Silent   Its agent has reported nothing yet.
                        fog-performance   fog    Silent   0        0 of 0     unknown   unknown        Silent   Its agent has reported nothing yet.
                        """);
    }

    @Test
    void explainsRefusedSpec() {
        DeadLetter letter = TestRecords.deadLetter(
                Topics.SPECS, 0, 12, "UNKNOWN_FIELD", List.of("spec.x is not known."), null, 3, "00", "AAAA");
        put(Topics.deadLetters(Topics.SPECS), "x", letter);
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 12, "h"))
                .isEqualTo(OperationProgress.of(OperationProgress.Outcome.Refused, List.of("spec.x is not known.")));
    }

    @Test
    void waitsForAllComponentsOfTheGeneration() {
        Wish wish = Bookinfo.wish(3, Objective.cost);
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 3, wish.hash()).sentences())
                .containsExactly("waiting for the spec at offset 3 to be accepted");
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wish);
        barrier();
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 3, wish.hash()).sentences())
                .containsExactly("accepted as generation 3; waiting for the lead to decide");
        List<String> names = List.of("details", "productpage", "ratings", "reviews");
        decide(
                3,
                names.stream()
                        .map(n -> copy(n, "fog-cost", CopyState.Serving, 3, 1))
                        .toList(),
                List.of());
        names.subList(1, 4).forEach(n -> available("fog-cost", n, 1));
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 3, wish.hash()).sentences())
                .containsExactly("details Serving on fog-cost (no report yet)");
        available("fog-cost", "details", 1);
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 3, wish.hash()).outcome())
                .isEqualTo(OperationProgress.Outcome.Done);
    }

    /**
     * A component that is no longer retried must not be shown as Pending, or the user would wait forever for a cluster
     * that fits.
     */
    @Test
    void abandonedComponentDoesNotWaitForACluster() {
        Wish wish = Bookinfo.wish(3, Objective.cost);
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wish);
        barrier();
        decide(
                3,
                List.of(),
                List.of(PendingComponent.of("details", Map.of("RepeatedlyFailed", 3), "details failed 3 times.")));
        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 3, wish.hash()).outcome())
                .isEqualTo(OperationProgress.Outcome.LeftAlone);
    }

    @Test
    void showsCopiesThatADeleteCannotRemove() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", SpecBuilder.deleted(Bookinfo.KEY, 9));
        barrier();
        put(
                Topics.DECISIONS,
                "bookinfo/bookinfo",
                Decision.change(new Stamp(5, 1), "t", "s", AT, "lead-1")
                        .application(Bookinfo.KEY)
                        .generation(9)
                        .deleted(true)
                        .copies(List.of(copy("details", "fog-cost", CopyState.Retired, 3, 1)))
                        .trigger(new DecisionTrigger("Deleted", "deleted"))
                        .cited(new DecisionInputs(9, -1, Map.of()))
                        .build());
        assertThat(OperationProgress.ofDelete(view, Bookinfo.KEY, 9))
                .isEqualTo(OperationProgress.of(
                        OperationProgress.Outcome.OpenOnLostCluster,
                        List.of(
                                "details on fog-cost stays open: the cluster is not ready; it is removed there as soon as"
                                        + " its agent can.")));
        assertThat(AppStatus.of(view, Bookinfo.KEY).state()).isEqualTo(AppState.Deleting);
    }

    @Test
    void explainsBlockedDeletion() {
        PaperTestbed.profiles().stream()
                .filter(p -> p.cluster().equals("fog-cost"))
                .forEach(p -> put(Topics.CLUSTER_PROFILES, p.cluster(), p));
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", SpecBuilder.deleted(Bookinfo.KEY, 9));
        barrier();
        decide(9, List.of(copy("details", "fog-cost", CopyState.Retired, 3, 1)), List.of());
        assertThat(OperationProgress.ofDelete(view, Bookinfo.KEY, 9).help()).isNull();

        String held = "ConfigMap web is held by the finalizer example.com/hold";
        ComponentReport body = ComponentReport.builder(
                        Bookinfo.KEY.component("details"), new Stamp(5, 1), 3, CopyCondition.Progressing)
                .reason("Terminating")
                .message(held)
                .build();
        put(Topics.reports("fog-cost"), "component/" + body.component(), Report.of("i", 1, body));
        OperationProgress progress = OperationProgress.ofDelete(view, Bookinfo.KEY, 9);
        assertThat(progress.sentences()).containsExactly("details Retired on fog-cost (no pods; " + held + ")");
        assertThat(progress.help()).contains("start the controller that the finalizer belongs to");
        assertThat(WaitReasonFormatter.lines(view, Bookinfo.KEY, new SuggestedCommandFormatter("./qonnect", "")))
                .containsExactly("details in fog-cost to be removed there: " + held + ".", "  " + progress.help());
        assertThat(ClusterDrainStatus.of(view, "fog-cost").drainProgress().help())
                .isEqualTo(progress.help());
    }

    @Test
    void predictsCopiesThatADeleteCannotRemove() {
        PaperTestbed.profiles().stream()
                .filter(p -> p.cluster().equals("fog-energy"))
                .forEach(p -> put(Topics.CLUSTER_PROFILES, p.cluster(), p));
        barrier();
        decide(
                3,
                List.of(
                        copy("details", "fog-cost", CopyState.Stranded, 3, 1),
                        copy("details", "fog-energy", CopyState.Serving, 3, 1)),
                List.of());
        assertThat(OperationProgress.blockedRemovals(view, Bookinfo.KEY))
                .containsExactly(
                        "details on fog-cost stays open: the cluster is not ready; it is removed there as soon as"
                                + " its agent can.");
    }

    @Test
    void wideListSaysWhyTheClusterWasChosen() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", Bookinfo.wish(7, Objective.cost));
        barrier();
        decide(7, List.of(copy("details", "fog-cost", CopyState.Serving, 7, 1)), List.of());
        available("fog-cost", "details", 1);

        assertThat(table(ResourceListings.COMPONENTS, true))
                .contains("cost decides.")
                .doesNotContain("as decided", "->");
    }

    @Test
    void explainsWithSentencesOfTheDecision() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", Bookinfo.wish(7, Objective.cost));
        barrier();
        decide(7, List.of(copy("details", "fog-cost", CopyState.Serving, 7, 1)), List.of());
        AppExplanation explanation = AppExplanation.of(view, Bookinfo.KEY, Optional.of("details"));
        assertThat(PlacementExplanationFormatter.text(explanation)).isEqualTo("details -> fog-cost: cost decides.\n");
        assertThat(PlacementExplanationFormatter.text(AppExplanation.of(view, Bookinfo.KEY, Optional.of("ratings"))))
                .isEqualTo("ratings: no decision yet.\n");
    }

    @Test
    void explainsConversion() {
        Wish wish = new Application(
                        Bookinfo.KEY,
                        Bookinfo.spec()
                                .build()
                                .convertedBy(new FormatConversion("other/v1", List.of("a became b"), List.of())))
                .wish(7);
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wish);
        barrier();
        decide(7, List.of(copy("details", "fog-cost", CopyState.Serving, 7, 1)), List.of());
        assertThat(PlacementExplanationFormatter.text(AppExplanation.of(view, Bookinfo.KEY, Optional.of("details"))))
                .isEqualTo("""
                        details -> fog-cost: cost decides.

                        Converted from other/v1 to qonnect.io/v1alpha1:
                          a became b
                        """);
    }

    private void scored(List<ClusterProfile> profiles) {
        Wish wish = Bookinfo.wish(7, Objective.cost);
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", wish);
        put(
                Topics.SCORE_SHEETS,
                "bookinfo/bookinfo",
                Scorer.score(new ScoreRequest(
                        Bookinfo.KEY,
                        7,
                        wish.wanted().orElseThrow(),
                        profiles,
                        1,
                        Map.of("details", Set.of("fog-cost")),
                        Map.of(),
                        ScoringTimeContext.at(Instant.EPOCH),
                        Map.of(),
                        Map.of())));
    }

    @Test
    void explainsThatThereIsNoDecisionYet() {
        scored(PaperTestbed.profiles());
        assertThat(PlacementExplanationFormatter.text(AppExplanation.of(view, Bookinfo.KEY, Optional.of("details"))))
                .startsWith("""
                        details: no decision yet.
                          CLUSTER             TOTAL   COST
                            fog-cost          1.000   0.0042 EUR/h (1.00 x 1.00 = 1.000)
                        """);
    }

    @Test
    void explainsPendingComponentOnce() {
        scored(List.of(PaperTestbed.profile(Tier.cloud, PaperTestbed.Kind.cost)));
        barrier();
        decide(
                7,
                List.of(),
                List.of(PendingComponent.of("ratings", Map.of("TierMismatch", 1), "ratings fits nowhere now.")));
        assertThat(PlacementExplanationFormatter.text(AppExplanation.of(view, Bookinfo.KEY, Optional.of("ratings"))))
                .containsOnlyOnce("ratings fits nowhere now")
                .containsOnlyOnce("in another tier: cloud-cost");
    }

    @Test
    void showsAllTermsOfTheSheet() {
        scored(PaperTestbed.profiles());
        barrier();
        decide(7, List.of(copy("details", "fog-cost", CopyState.Serving, 7, 1)), List.of());
        assertThat(PlacementExplanationFormatter.text(AppExplanation.of(view, Bookinfo.KEY, Optional.of("details"))))
                .startsWith("""
                        details -> fog-cost: cost decides.
                          CLUSTER             TOTAL   COST
                          * fog-cost          1.000   0.0042 EUR/h (1.00 x 1.00 = 1.000)
                            fog-energy        0.500   16.39 EUR/h (0.50 x 1.00 = 0.500)
                            fog-performance   0.000   32.77 EUR/h (0.00 x 1.00 = 0.000)
                          6 clusters are in another tier: cloud-cost, cloud-energy, cloud-performance, edge-cost, edge-energy, edge-performance.
                        """);
    }

    @Test
    void namesAllListedItems() {
        put(Topics.APPLICATIONS, "bookinfo/bookinfo", Bookinfo.wish(7, Objective.cost));
        put(Topics.APPLICATIONS, "team-a/bookinfo", Bookinfo.spec().wish(new AppKey("team-a", "bookinfo"), 8));
        PaperTestbed.registrations().stream()
                .filter(r -> r.name().equals("fog-cost"))
                .forEach(r -> put(Topics.CLUSTERS, r.name(), r));
        barrier();
        assertThat(names(ResourceListings.APPS))
                .containsExactly("application/bookinfo/bookinfo", "application/team-a/bookinfo");
        assertThat(names(ResourceListings.COMPONENTS))
                .contains("component/bookinfo/bookinfo/reviews", "component/team-a/bookinfo/reviews");
        assertThat(names(ResourceListings.CLUSTERS)).containsExactly("cluster/fog-cost");
        assertThat(names(ResourceListings.leads(v -> 5L))).containsExactly("lead/lead-1");
    }

    private <T> List<String> names(ResourceListing<T> listing) {
        return listing.items().apply(view).stream().map(listing.name()).toList();
    }

    private ComponentStatus component(String name) {
        return ComponentStatus.of(view, Bookinfo.KEY).stream()
                .filter(c -> c.component().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private <T> String table(ResourceListing<T> listing, boolean wide) {
        return listing.table(listing.items().apply(view), wide).text();
    }

    private void barrier() {
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
    }

    private void decide(long generation, List<Copy> copies, List<PendingComponent> pending) {
        seq++;
        put(Topics.DECISIONS, "bookinfo/bookinfo", decision(5, seq, generation, copies, pending));
    }

    private static Decision decision(
            long epoch, long seq, long generation, List<Copy> copies, List<PendingComponent> pending) {
        return Decision.change(new Stamp(epoch, seq), "t", "s", AT, "lead-1")
                .application(Bookinfo.KEY)
                .generation(generation)
                .copies(copies)
                .pending(pending)
                .trigger(new DecisionTrigger("WishChanged", "generation " + generation))
                .cited(new DecisionInputs(generation, 1, Map.of()))
                .choices(List.of(TestRecords.choice(
                        "details", "fog-cost", null, 1, List.of("details -> fog-cost: cost decides."))))
                .build();
    }

    private static Copy copy(String component, String cluster, CopyState state, long generation, long seq) {
        return Copy.builder(component, cluster, state, new Stamp(5, seq))
                .generation(generation)
                .replicas(1)
                .request(Resources.ZERO)
                .reason("as decided")
                .build();
    }

    private void available(String cluster, String component, long seq) {
        report(cluster, component, seq, CopyCondition.Available, 1);
    }

    private void report(String cluster, String component, long seq, CopyCondition condition, int ready) {
        ComponentReport body = ComponentReport.builder(
                        Bookinfo.KEY.component(component), new Stamp(5, seq), 1, condition)
                .podsScheduled(true)
                .readyReplicas(ready)
                .wantedReplicas(1)
                .build();
        put(Topics.reports(cluster), "component/" + body.component(), Report.of("i", 1, body));
    }

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, AT.toEpochMilli(), key, Json.bytes(value)));
    }
}
