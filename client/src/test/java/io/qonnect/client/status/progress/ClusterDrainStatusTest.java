package io.qonnect.client.status.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.progress.DrainStep.Stage;
import io.qonnect.client.status.progress.OperationProgress.Outcome;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.explain.RejectionKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterDrainStatusTest {
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");

    private final FederationView view = new FederationView();
    private long offset;
    private long seq;

    @Test
    void emptyClusterIsDone() {
        barrier();
        assertDrain(Outcome.Done);
    }

    @Test
    void showsTargetOfEachCopy() {
        profile();
        barrier();
        decide(
                "shop",
                List.of(
                        copy("api", "fog-cost", CopyState.Draining),
                        copy("api", "fog-energy", CopyState.Serving),
                        copy("web", "fog-cost", CopyState.Serving)),
                List.of(choice("api", "fog-energy"), choice("web", "fog-cost")),
                List.of());
        decide("zoo", List.of(copy("web", "fog-cost", CopyState.Retired)), List.of(), List.of());

        assertDrain(Outcome.Waiting, Stage.Moving, Stage.Queued, Stage.Removing);
        assertThat(leaving().sentences().get(0)).containsSubsequence("shop api", "fog-energy", "Serving", "Draining");
    }

    /**
     * The Jobs must be named even if the report is older than the copy's command, as in the case of epoch 1. Such a
     * report exists for a moment when a CronJob is suspended.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void namesTheJobsThatItWaitsFor(int reportedEpoch) {
        profile();
        barrier();
        decide(
                "shop",
                List.of(
                        copy("batch", "fog-cost", CopyState.Serving),
                        copy("bill", "fog-cost", CopyState.Draining),
                        copy("bill", "fog-energy", CopyState.Serving)),
                List.of(choice("batch", "fog-cost"), choice("bill", "fog-energy")),
                List.of(PendingComponent.of(
                        "batch",
                        Map.of(PendingReason.JOB_RUNS.code(), 1),
                        "batch stays in fog-cost until its Job load has finished")));
        ComponentReport report = ComponentReport.builder(
                        AppKey.parse("shop").component("bill"), new Stamp(reportedEpoch, 1), 1, CopyCondition.Available)
                .podsScheduled(true)
                .work(new BatchJobStatus(
                        List.of(), List.of(new BatchJobStatus.Run("bill-29454360", "bill", null, false))))
                .build();
        put(Topics.reports("fog-cost"), "component/" + report.component(), Report.of("i", 1, report));

        assertDrain(Outcome.Waiting, Stage.AwaitsJob, Stage.AwaitsJob);
        assertThat(leaving().sentences())
                .asString()
                .containsSubsequence("shop batch", "load", "shop bill", "bill-29454360");
        assertThat(leaving().help()).contains("drain fog-cost --force");
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "IN_FORCE"})
    void doesNotWaitForAHoldThatSomebodyMustEnd(PendingReason hold) {
        barrier();
        decide(
                "shop",
                List.of(copy("web", "fog-cost", CopyState.Serving)),
                List.of(choice("web", "fog-cost")),
                List.of(PendingComponent.of("web", Map.of(hold.code(), 1), "web stays in fog-cost")));

        assertDrain(Outcome.Pending, Stage.Held);
    }

    @Test
    void isPendingWhenNoCopyCanMove() {
        barrier();
        decide(
                "shop",
                List.of(copy("web", "fog-cost", CopyState.Serving)),
                List.of(choice("web", "fog-cost")),
                List.of(PendingComponent.of(
                        "web",
                        Map.of("TierMismatch", 6, "InsufficientCapacity", 2),
                        "fog-cost is being drained; no other cluster can take it now")));

        assertDrain(Outcome.Pending, Stage.Stuck);
        assertThat(leaving().sentences().get(0))
                .contains(RejectionKind.NO_ROOM.predicate(2), RejectionKind.TIER_MISMATCH.predicate(6));
    }

    @Test
    void retiredCopyOnLostClusterStaysOpen() {
        barrier();
        decide("shop", List.of(copy("web", "fog-cost", CopyState.Retired)), List.of(), List.of());

        assertDrain(Outcome.OpenOnLostCluster, Stage.NotReady);
        assertThat(ClusterDrainStatus.of(view, "fog-cost").canAllBeForgotten()).isTrue();
        assertThat(ClusterDrainStatus.of(view, "fog-cost").lines()).containsExactly("shop web: Retired");
    }

    /**
     * A drained cluster that still holds data must not be reported as empty, because shutting down its machines would
     * lose the data.
     */
    @Test
    void clusterWithDataIsNotEmpty() {
        barrier();
        decide("shop", List.of(), List.of(), List.of(), List.of(new RetainedVolumeClaims("store", "fog-cost", "data")));

        String left = "shop store left its data there, in its PVCs data";
        assertDrain(Outcome.DataLeft);
        assertThat(leaving().sentences()).hasSize(2).endsWith(left);
        assertThat(ClusterDrainStatus.of(view, "fog-cost").isEmpty()).isFalse();
        assertThat(ClusterDrainStatus.of(view, "fog-cost").onlyData()).isTrue();
        assertThat(ClusterDrainStatus.of(view, "fog-cost").lines()).containsExactly(left);
    }

    @Test
    void showsDataBesideLeavingCopies() {
        profile();
        barrier();
        decide("shop", List.of(), List.of(), List.of(), List.of(new RetainedVolumeClaims("store", "fog-cost", "data")));
        decide("zoo", List.of(copy("web", "fog-cost", CopyState.Retired)), List.of(), List.of());

        assertDrain(Outcome.Waiting, Stage.Removing);
        assertThat(leaving().sentences()).hasSize(2).last().asString().contains("shop store");
    }

    /** If a copy with data on a lost cluster could not be forgotten, the cluster could never be removed. */
    @Test
    void copyWithDataOnLostClusterCanBeForgotten() {
        barrier();
        decide(
                "shop",
                List.of(copy("store", "fog-cost", CopyState.Stranded)),
                List.of(choice("store", "fog-cost")),
                List.of(PendingComponent.of("store", Map.of("DataKept", 1), "fog-cost is lost")));

        assertThat(ClusterDrainStatus.of(view, "fog-cost").canAllBeForgotten()).isTrue();
    }

    private OperationProgress leaving() {
        return ClusterDrainStatus.of(view, "fog-cost").drainProgress();
    }

    private void profile() {
        ClusterProfile profile = PaperTestbed.profile(Tier.fog, PaperTestbed.Kind.cost);
        put(Topics.CLUSTER_PROFILES, profile.cluster(), profile);
    }

    private void barrier() {
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
    }

    private static ClusterChoice choice(String component, String cluster) {
        return TestRecords.choice(component, cluster, null, 1, List.of());
    }

    private static Copy copy(String component, String cluster, CopyState state) {
        return Copy.builder(component, cluster, state, new Stamp(5, 1))
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .wasAvailable(true)
                .build();
    }

    private void decide(String app, List<Copy> copies, List<ClusterChoice> choices, List<PendingComponent> pending) {
        decide(app, copies, choices, pending, List.of());
    }

    private void decide(
            String app,
            List<Copy> copies,
            List<ClusterChoice> choices,
            List<PendingComponent> pending,
            List<RetainedVolumeClaims> kept) {
        seq++;
        AppKey key = AppKey.parse(app);
        Decision decision = Decision.change(new Stamp(5, seq), "t", "s", AT, "lead-1")
                .application(key)
                .generation(1)
                .copies(copies)
                .pending(pending)
                .choices(choices)
                .kept(kept)
                .build();
        put(Topics.DECISIONS, key.toString(), decision);
    }

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, AT.toEpochMilli(), key, Json.bytes(value)));
    }

    private void assertDrain(Outcome outcome, Stage... stages) {
        assertThat(leaving().outcome()).isEqualTo(outcome);
        assertThat(ClusterDrainStatus.of(view, "fog-cost").steps())
                .extracting(DrainStep::stage)
                .containsExactly(stages);
    }
}
