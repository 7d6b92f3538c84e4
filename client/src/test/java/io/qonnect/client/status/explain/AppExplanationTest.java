package io.qonnect.client.status.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.LastMove;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AppExplanationTest {
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");
    private static final Stamp STAMP = new Stamp(5, 1);

    private final FederationView view = new FederationView();
    private long offset;

    @Test
    void namesTheJobThatKeepsAComponentFromABetterCluster() {
        assertThat(now("fog-energy", new BatchJobStatus.Run("load", null, "1f", false)))
                .singleElement()
                .asString()
                .containsSubsequence("details", "Job load", "fog-energy");
    }

    @Test
    void saysNothingOfAJobInTheBestCluster() {
        assertThat(now("fog-cost", new BatchJobStatus.Run("load", null, "1f", false)))
                .isEmpty();
    }

    @Test
    void saysNothingOfTheRunOfACronJobWhichHoldsNoMove() {
        assertThat(now("fog-energy", new BatchJobStatus.Run("bill-29454360", "bill", null, false)))
                .isEmpty();
    }

    /** The gateway does not read the {@code placements} topic. */
    @Test
    void takesTheCurrentClusterAndMoveTimeFromTheDecision() {
        Wish wish = Bookinfo.wish(1, Objective.cost);
        put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), wish);
        for (ClusterProfile profile : PaperTestbed.profiles()) {
            Map<String, Fact> facts = new HashMap<>(profile.facts());
            facts.replaceAll((metric, fact) -> reading(fact));
            put(Topics.CLUSTER_PROFILES, profile.cluster(), profile.withFacts(facts));
        }
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
        put(
                Topics.DECISIONS,
                Bookinfo.KEY.toString(),
                Decision.change(STAMP, "t", "s", AT, "lead-1")
                        .application(Bookinfo.KEY)
                        .generation(1)
                        .copies(List.of(Copy.builder("details", "fog-energy", CopyState.Serving, STAMP)
                                .generation(1)
                                .replicas(1)
                                .request(Resources.ZERO)
                                .build()))
                        .moves(Map.of("details", new LastMove(AT, 777L, false, null)))
                        .build());
        ScoreSheet sheet = Scorer.score(new ScoreRequest(
                Bookinfo.KEY,
                1,
                wish.wanted().orElseThrow(),
                view.profiles().values(),
                0,
                Map.of("details", Set.of("fog-energy")),
                Map.of(),
                new ScoringTimeContext(AT, Map.of("details", Duration.ofSeconds(777)), Map.of(), Map.of()),
                Map.of(),
                Map.of()));

        assertThat(CurrentScoreCalculator.of(view, sheet, AT))
                .isNotSameAs(sheet)
                .isEqualTo(sheet);
    }

    private static Fact reading(Fact fact) {
        ValueTrend.Range exact = ValueTrend.Range.of(Objects.requireNonNullElse(fact.value(), 0.0));
        Instant until = AT.plusSeconds(3600);
        ValueTrend trend = new ValueTrend(until, exact, exact, null, ValueTrend.Outlook.Calendar, List.of(), null);
        return Fact.builder(fact.value(), fact.unit(), fact.state(), "feed")
                .observedAt(AT)
                .course(trend)
                .build();
    }

    private List<String> now(String cluster, BatchJobStatus.Run run) {
        Wish wish = Bookinfo.wish(1, Objective.cost);
        put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), wish);
        put(
                Topics.SCORE_SHEETS,
                Bookinfo.KEY.toString(),
                Scorer.score(new ScoreRequest(
                        Bookinfo.KEY,
                        1,
                        wish.wanted().orElseThrow(),
                        PaperTestbed.profiles(),
                        0,
                        Map.of(),
                        Map.of(),
                        ScoringTimeContext.at(Instant.EPOCH),
                        Map.of(),
                        Map.of())));
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
        put(
                Topics.DECISIONS,
                Bookinfo.KEY.toString(),
                Decision.change(STAMP, "t", "s", AT, "lead-1")
                        .application(Bookinfo.KEY)
                        .generation(1)
                        .copies(List.of(Copy.builder("details", cluster, CopyState.Serving, STAMP)
                                .generation(1)
                                .replicas(1)
                                .request(Resources.ZERO)
                                .build()))
                        .choices(List.of(TestRecords.choice("details", cluster, null, 1, List.of())))
                        .build());
        ComponentReport report = ComponentReport.builder(
                        Bookinfo.KEY.component("details"), STAMP, 1, CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .work(new BatchJobStatus(List.of(), List.of(run)))
                .build();
        put(Topics.reports(cluster), "component/" + report.component(), Report.of("i", 1, report));
        return AppExplanation.of(view, Bookinfo.KEY, Optional.of("details"))
                .components()
                .get(0)
                .now();
    }

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, AT.toEpochMilli(), key, Json.bytes(value)));
    }
}
