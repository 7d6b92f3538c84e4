package io.qonnect.client.changes.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.component.LedFleet;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.kb.topic.VersionTopicKeys;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Chooses the version of a rollback after roll-outs of a real lead. Versions differ in their replicas. */
class RollbackTest {
    private static final String FAILED = "its roll-out failed";

    private final LedFleet fleet = new LedFleet(3);
    private final ApplicationVersionCollector versions = new ApplicationVersionCollector();
    private RolloutSpec.OnFailure onFailure = RolloutSpec.OnFailure.Rollback;
    private int slot;

    @ParameterizedTest
    @EnumSource(names = {"Rollback", "Pause"})
    void skipsEveryFailedVersionAndSaysSo(RolloutSpec.OnFailure policy) {
        onFailure = policy;
        works(1);
        fails(2);
        fails(3);
        works(4);

        for (FederationView known : List.of(fleet.view(), onlyEvents())) {
            Rollback rollback = rollback(known, null);
            assertThat(rollback.to().generation()).isEqualTo(1);
            assertThat(rollback.warningsOfChoice())
                    .containsExactly(
                            WarningCode.FAILED_VERSION_SKIPPED.of(3, FAILED),
                            WarningCode.FAILED_VERSION_SKIPPED.of(2, FAILED));
        }
    }

    @Test
    void goesToANamedFailedVersionWithAWarning() {
        works(1);
        fails(2);
        works(3);

        assertThat(rollback(fleet.view(), 2L).warningsOfChoice())
                .containsExactly(WarningCode.FAILED_VERSION_NAMED.of(2, FAILED));
        assertThat(rollback(fleet.view(), 1L).warningsOfChoice()).isEmpty();
    }

    @Test
    void leavesAFailedCurrentVersionForTheOneBefore() {
        works(1);
        works(2);
        fails(3);

        assertThat(rollback(fleet.view(), null).to().generation()).isEqualTo(2);
        assertThat(rollback(fleet.view(), null).warningsOfChoice()).isEmpty();
    }

    @Test
    void skipsFailedContentThatWasPublishedAgain() {
        works(1);
        fails(2);
        works(3);
        publish(2);
        works(4);

        assertThat(rollback(fleet.view(), null).warningsOfChoice())
                .containsExactly(WarningCode.FAILED_VERSION_SKIPPED.of(4, "the same content failed as generation 2"));
    }

    @Test
    void takesAFailedVersionThatWasCompletedLater() {
        List.of(1, 2, 3).forEach(this::publish);

        FederationView known = decisions(
                rollout(Rollout.State.Halted, 1, 2),
                rollout(Rollout.State.Progressing, 1, 2),
                rollout(Rollout.State.Complete, 2, 2),
                rollout(Rollout.State.Complete, 3, 3));

        assertThat(rollback(known, null).to().generation()).isEqualTo(2);
    }

    @Test
    void goesToTheBaselineWhenOnlyTheNewestDecisionIsLeft() {
        List.of(1, 2, 3).forEach(this::publish);

        assertThat(rollback(decisions(rollout(Rollout.State.RolledBack, 1, 3)), null)
                        .warningsOfChoice())
                .containsExactly(WarningCode.FAILED_VERSION_SKIPPED.of(2, "its roll-out was never completed"));
    }

    @Test
    void refusesWhenOnlyFailedVersionsAreKept() {
        works(1);
        slot = 0;
        fails(2);
        works(3);

        assertThatThrownBy(() -> rollback(fleet.view(), null))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContainingAll("No good version", "generation 2, but " + FAILED, "name a generation");
    }

    private Rollback rollback(FederationView known, @Nullable Long generation) {
        return Rollback.of(versions, fleet.view(), known, LedFleet.APP, generation, false);
    }

    private void works(int replicas) {
        publish(replicas);
        fleet.settle();
    }

    private void fails(int replicas) {
        publish(replicas);
        fleet.breakVersion().run(200);
    }

    private void publish(int replicas) {
        RolloutSpec waves = new RolloutSpec(List.of(new RolloutSpec.Wave(1, false, Map.of())), 5, onFailure, null);
        Wish wish = Objects.requireNonNull(fleet.publish(Spread.all(List.of()), replicas, waves)
                .view()
                .wishes()
                .get(LedFleet.APP));
        versions.accept(TopicRecord.withoutHeaders(
                Topics.VERSIONS, 0, 0, 0, VersionTopicKeys.key(LedFleet.APP, slot++), Json.bytes(wish)));
    }

    /** Returns what a reader knows after the lead has trimmed its log. */
    private FederationView onlyEvents() {
        FederationView view = new FederationView();
        fleet.view()
                .events()
                .forEach(event ->
                        view.accept(TopicRecord.withoutHeaders(Topics.EVENTS, 0, 0, 0, "", Json.bytes(event))));
        return view;
    }

    private static Rollout rollout(Rollout.State state, long baseline, long generation) {
        return new Rollout(state, baseline, generation, 1, 2, List.of("till"), null, Map.of(), List.of());
    }

    private static FederationView decisions(Rollout... steps) {
        FederationView view = new FederationView();
        for (int seq = 0; seq <= steps.length; seq++) {
            Stamp stamp = new Stamp(1, seq);
            Decision decision = seq == 0
                    ? Decision.barrier(stamp, "t", "qonnect", Instant.EPOCH, "lead")
                    : Decision.change(stamp, "t", "qonnect", Instant.EPOCH, "lead")
                            .application(LedFleet.APP)
                            .generation(steps[seq - 1].generation())
                            .rollout(steps[seq - 1])
                            .build();
            view.accept(TopicRecord.withoutHeaders(Topics.DECISIONS, 0, seq, 0, "", Json.bytes(decision)));
        }
        return view;
    }
}
