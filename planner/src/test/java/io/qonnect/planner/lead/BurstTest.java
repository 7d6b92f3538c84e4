package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests bursts in which more wishes arrive than the decision log accepts at once. */
class BurstTest {
    private static final int APPLICATIONS = 600;
    private static final int AT_ONCE = 256;

    private final LeadFixture lead = new LeadFixture();

    @Test
    void decidesAllWishesAtSpeedOfLog() {
        lead.cluster("a");
        for (int i = 0; i < APPLICATIONS; i++) {
            AppKey key = AppKey.parse("shop-" + i);
            lead.give(new LeadInput.WishRead(0, ShopWishes.one().wish(key, 1)));
            lead.give(new LeadInput.SheetRead(sheet(key, "a")));
        }
        List<Decision> appended = new ArrayList<>(drain());
        assertThat(appended).hasSize(AT_ONCE);
        assertThat(drain()).isEmpty();

        for (int i = 0; i < appended.size(); i++) {
            lead.core.handle(now(), new LeadInput.AppendAcked(appended.get(i).stamp(), i + 1L));
            List<Decision> next = drain();
            assertThat(next).hasSizeLessThanOrEqualTo(1);
            appended.addAll(next);
        }
        assertThat(appended)
                .extracting(Decision::application)
                .doesNotHaveDuplicates()
                .hasSize(APPLICATIONS);
    }

    /**
     * All applications wait to leave a draining cluster, and then the only other cluster becomes too full for them. The
     * lead must still plan every waiting application.
     */
    @Test
    void plansAllWaitingMovesDespiteSlowLog() {
        lead.cluster("a", new Resources(100_000, 1L << 40, 0, 1_000));
        Resources small = new Resources(1_000, 1L << 40, 0, 1_000);
        lead.cluster("b", small);
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 1));
        for (int i = 0; i < APPLICATIONS; i++) {
            AppKey key = AppKey.parse("shop-" + i);
            lead.give(new LeadInput.WishRead(0, ShopWishes.one().wish(key, 1)));
            lead.give(new LeadInput.SheetRead(sheet(key, "a", "b")));
        }
        lead.drain();
        newest().forEach(this::available);
        lead.declare("a", ClusterRegistration::asDraining);
        List<Decision> moving =
                newest().stream().filter(d -> d.copies().size() == 2).toList();
        assertThat(moving).hasSize(5);
        lead.node("b", small, small);
        Decision first = moving.get(0);
        ComponentReport started = ComponentReport.builder(
                        Objects.requireNonNull(first.application()).component("front"),
                        first.stamp(),
                        1,
                        CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .build();
        lead.report("b", Report.of(lead.incarnation("b"), lead.next("b"), started));

        InputArrival later = InputArrival.untraced(lead.nanos(), Instant.EPOCH);
        List<Decision> appended = new ArrayList<>(drain(later));
        assertThat(appended).hasSize(AT_ONCE);

        for (int i = 0; i < appended.size(); i++) {
            lead.core.handle(later, new LeadInput.AppendAcked(appended.get(i).stamp(), i));
            appended.addAll(drain(later));
        }
        assertThat(appended.stream().filter(d -> !d.pending().isEmpty()))
                .extracting(Decision::application)
                .doesNotHaveDuplicates()
                .hasSize(APPLICATIONS - moving.size());
    }

    /** Returns the newest decision of every application. */
    private Collection<Decision> newest() {
        Map<AppKey, Decision> newest = new LinkedHashMap<>();
        for (Decision decision : lead.log) {
            AppKey key = decision.application();
            if (key != null) {
                newest.put(key, decision);
            }
        }
        return newest.values();
    }

    private void available(Decision decision) {
        AppKey key = decision.application();
        if (key != null) {
            decision.copies().stream()
                    .filter(c -> c.state() == CopyState.Preparing)
                    .forEach(c -> lead.saysAt(key.component("front"), c.cluster(), c.stamp(), CopyCondition.Available));
        }
    }

    private static ScoreSheet sheet(AppKey key, String... clusters) {
        List<CandidateCluster> candidates = Arrays.stream(clusters)
                .map(cluster -> TestRecords.candidate(cluster, 0.9, 0, List.of()))
                .toList();
        ComponentScores scores =
                ComponentScores.withoutOffers("front", candidates, candidates.size(), Map.of(), List.of());
        return TestRecords.sheet(key, 1, 1, RankingAlgorithm.Borda, false, List.of(scores));
    }

    private List<Decision> drain() {
        return drain(now());
    }

    private List<Decision> drain(InputArrival arrival) {
        return lead.core.handle(arrival, new LeadInput.EndOfBatch()).stream()
                .filter(LeadEffect.Append.class::isInstance)
                .map(effect -> ((LeadEffect.Append) effect).decision())
                .toList();
    }

    private static InputArrival now() {
        return InputArrival.untraced(1_100_000_000L, Instant.EPOCH);
    }
}
