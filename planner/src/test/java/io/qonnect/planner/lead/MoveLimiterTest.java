package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Choice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.planner.copies.MoveReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MoveLimiterTest {
    private static final AppKey ONE = AppKey.parse("one");
    private static final AppKey TWO = AppKey.parse("two");
    private static final AppKey THREE = AppKey.parse("three");

    private final MoveLimiter limiter = new MoveLimiter(2);

    @Test
    void limitsSimultaneousMoves() {
        update(ONE, CopyState.Serving, "b");
        assertThat(limiter.mayMove(TWO, MoveReason.Drain)).isTrue();
        update(TWO, CopyState.Draining, "b");

        assertThat(limiter.mayMove(THREE, MoveReason.Drain)).isFalse();
        assertThat(limiter.mayMove(ONE, MoveReason.Drain))
                .as("one that is on its way goes on")
                .isTrue();
    }

    @Test
    void startsNextMoveWhenOneEnds() {
        update(ONE, CopyState.Serving, "b");
        update(TWO, CopyState.Serving, "b");
        limiter.setWaiting(THREE, Set.of(MoveReason.Drain));
        assertThat(limiter.takeNext()).isNull();

        update(ONE, CopyState.Retired, "b");

        assertThat(limiter.takeNext()).isEqualTo(THREE);
        assertThat(limiter.takeNext()).isNull();
    }

    @Test
    void doesNotCountPausedMoves() {
        update(ONE, CopyState.Serving, "b");
        update(TWO, CopyState.Serving, "b");
        limiter.setWaiting(THREE, Set.of(MoveReason.Drain));
        limiter.setPaused(ONE.component("front"), "b", true);
        assertThat(limiter.takeNext()).isEqualTo(THREE);

        limiter.setPaused(ONE.component("front"), "b", false);
        assertThat(limiter.mayMove(THREE, MoveReason.Drain)).isFalse();
    }

    @Test
    void doesNotCountAnOldEntryThatPassesCallsOn() {
        Copy old = Copy.builder("web", "a", CopyState.Draining, new Stamp(1, 1))
                .generation(1)
                .size(1, Resources.ZERO)
                .unannounced(true)
                .build();
        update(ONE, CopyState.Serving, "b");

        limiter.update(TWO, decision(TWO, List.of(old), "a", "b"), Map.of(), "a"::equals);

        assertThat(limiter.mayMove(THREE, MoveReason.Offer)).isTrue();
    }

    @Test
    void ignoresStayingAndStrandedCopies() {
        update(ONE, CopyState.Serving, "a");
        update(TWO, CopyState.Stranded, "b");
        update(THREE, CopyState.Serving, "b");

        assertThat(limiter.mayMove(AppKey.parse("four"), MoveReason.Drain)).isTrue();
    }

    @Test
    void skipsApplicationsThatNoLongerWait() {
        limiter.setWaiting(ONE, Set.of(MoveReason.Drain));
        limiter.setWaiting(ONE, Set.of());

        assertThat(limiter.takeNext()).isNull();
    }

    /** The applications leave cluster c, which is not draining. This delays better offers, but not drains. */
    @Test
    void countsAllMovesForBetterOffers() {
        limiter.update(ONE, decision(ONE, List.of(copy("c", CopyState.Serving)), "c", "b"), Map.of(), "a"::equals);
        limiter.update(TWO, decision(TWO, List.of(copy("c", CopyState.Draining)), "c", "b"), Map.of(), "a"::equals);

        assertThat(limiter.mayMove(THREE, MoveReason.Drain)).isTrue();
        assertThat(limiter.mayMove(THREE, MoveReason.Offer)).isFalse();
        limiter.setWaiting(THREE, Set.of(MoveReason.Offer));
        assertThat(limiter.takeNext()).isNull();

        limiter.update(ONE, null, Map.of(), "a"::equals);
        assertThat(limiter.takeNext()).isEqualTo(THREE);
    }

    /** An exclusive component stops first. The choice made once it is gone names the cluster of the previous choice. */
    @Test
    void countsExclusiveMoveUntilNewCopyServes() {
        limiter.update(ONE, decision(ONE, List.of(exclusive("a", CopyState.Serving)), "a", "b"), Map.of(), "a"::equals);
        List<Decision> steps = List.of(
                decision(TWO, List.of(exclusive("a", CopyState.Retired)), "a", "b"),
                decision(TWO, List.of(exclusive("b", CopyState.Preparing)), "b", "b"));
        for (Decision step : steps) {
            limiter.update(TWO, step, Map.of(), "a"::equals);
            assertThat(limiter.mayMove(THREE, MoveReason.Offer)).isFalse();
        }
        assertThat(limiter.mayMove(THREE, MoveReason.Drain)).as("it has left a").isTrue();

        limiter.update(TWO, decision(TWO, List.of(exclusive("b", CopyState.Serving)), "b", "b"), Map.of(), "a"::equals);
        assertThat(limiter.mayMove(THREE, MoveReason.Offer)).isTrue();
    }

    /** With two clusters only, the component keeps failing where it is, because no other cluster is left. */
    @Test
    void ignoresCopyThatFailsOnLastCluster() {
        for (AppKey key : List.of(ONE, TWO)) {
            limiter.update(
                    key, decision(key, List.of(copy("b", CopyState.Preparing)), "a", "b"), Map.of(), "a"::equals);
        }
        assertThat(limiter.mayMove(THREE, MoveReason.Drain)).isTrue();
        assertThat(limiter.mayMove(THREE, MoveReason.Offer)).isTrue();

        for (AppKey key : List.of(ONE, TWO)) {
            Decision decision = decision(key, List.of(exclusive("b", CopyState.Preparing)), "a", "b");
            limiter.update(key, decision, Map.of(), "a"::equals);
            assertThat(limiter.mayMove(THREE, MoveReason.Offer)).isEqualTo(key.equals(ONE));
        }
        Decision failed = decision(TWO, List.of(exclusive("b", CopyState.Preparing)), "a", "b");
        limiter.update(TWO, failed, Map.of("web", Map.of("b", "it crashes")), "a"::equals);
        assertThat(limiter.mayMove(THREE, MoveReason.Offer)).isTrue();
    }

    private void update(AppKey key, CopyState state, String chosen) {
        limiter.update(key, decision(key, List.of(copy("a", state)), null, chosen), Map.of(), "a"::equals);
    }

    private static Copy copy(String cluster, CopyState state) {
        return Copy.builder("web", cluster, state, new Stamp(1, 1))
                .generation(1)
                .size(1, Resources.ZERO)
                .wasAvailable(true)
                .build();
    }

    private static Copy exclusive(String cluster, CopyState state) {
        Stamp stamp = new Stamp(1, 1);
        return Copy.builder("web", cluster, state, stamp)
                .generation(1)
                .size(1, Resources.ZERO)
                .wasAvailable(true)
                .exclusive(30, null)
                .build();
    }

    private static Decision decision(AppKey key, List<Copy> copies, @Nullable String previous, String chosen) {
        return Decision.change(new Stamp(1, 1), "term", "qonnect", Instant.EPOCH, "lead-1")
                .application(key, 1)
                .copies(copies)
                .choices(List.of(new Choice("web", chosen, previous, 1, List.of())))
                .build();
    }
}
