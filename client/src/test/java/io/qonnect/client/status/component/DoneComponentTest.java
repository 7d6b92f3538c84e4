package io.qonnect.client.status.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.status.progress.DrainStep;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the status of a component whose Jobs are complete. Such a component has no copy after its cluster was drained,
 * and is not replaced when its cluster is lost.
 */
class DoneComponentTest {
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");

    private final FederationView view = new FederationView();
    private long offset;

    @Test
    void servesWithoutACopy() {
        put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), Bookinfo.wish(1, Objective.cost));
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));

        decide(1, List.of(copy(CopyState.Retired)));
        assertThat(state()).isEqualTo(AppState.Retiring);

        decide(2, List.of());
        assertThat(state()).isEqualTo(AppState.Serving);
    }

    @Test
    void isNotReplacedWhenItsClusterIsLost() {
        put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), Bookinfo.wish(1, Objective.cost));
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
        decide(1, List.of(copy(CopyState.Stranded)));

        assertThat(state()).isEqualTo(AppState.Serving);
        ClusterDrainStatus there = ClusterDrainStatus.of(view, "fog-cost");
        assertThat(there.canAllBeForgotten()).isTrue();
        assertThat(there.drainProgress())
                .returns(OperationProgress.Outcome.OpenOnLostCluster, OperationProgress::outcome);
        assertThat(there.steps()).extracting(DrainStep::stage).containsExactly(DrainStep.Stage.Done);
    }

    @Test
    void countsAsServing() {
        Wish wish = new SpecBuilder()
                .component(Bookinfo.component("details", Tier.fog))
                .only(Objective.cost)
                .wish(Bookinfo.KEY, 1);
        put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), wish);
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
        decide(1, List.of());

        assertThat(OperationProgress.ofSpec(view, Bookinfo.KEY, 1, wish.hash()))
                .returns(OperationProgress.Outcome.Done, OperationProgress::outcome);
        assertThat(ComponentStatus.of(view, Bookinfo.KEY)).singleElement().matches(ComponentStatus::finished);
        assertThat(AppStatus.of(view, Bookinfo.KEY).serving()).isEqualTo(1);
    }

    private static Copy copy(CopyState state) {
        return Copy.builder("details", "fog-cost", state, new Stamp(5, 1))
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .wasAvailable(true)
                .build();
    }

    private AppState state() {
        return ComponentStatus.of(view, Bookinfo.KEY).stream()
                .filter(c -> c.component().equals("details"))
                .findFirst()
                .orElseThrow()
                .state();
    }

    private void decide(long seq, List<Copy> copies) {
        ClusterChoice done =
                TestRecords.choice("details", "fog-cost", null, 1, List.of()).withDone("1f.20");
        Decision decision = Decision.change(new Stamp(5, seq), "t", "s", AT, "lead-1")
                .application(Bookinfo.KEY)
                .generation(1)
                .copies(copies)
                .choices(List.of(done))
                .build();
        put(Topics.DECISIONS, Bookinfo.KEY.toString(), decision);
    }

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, AT.toEpochMilli(), key, Json.bytes(value)));
    }
}
