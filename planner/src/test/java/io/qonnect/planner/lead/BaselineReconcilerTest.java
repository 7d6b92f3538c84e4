package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.planner.lead.events.DecisionEventFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BaselineReconcilerTest {
    private static final AppKey APP = LeadFixture.APP;
    private static final long SECOND = 1_000_000_000L;

    private final ApplicationStore applications = new ApplicationStore();
    private final DecisionLogReducer log = new DecisionLogReducer();
    private final BaselineReconciler reconciler =
            new BaselineReconciler(applications, log, new DecisionEventFactory("lead-1"));
    private final List<Event> events = new ArrayList<>();
    private long now;

    @BeforeEach
    void startTerm() {
        log.accept(0, Decision.barrier(new Stamp(1, 0), "term", "qonnect", Instant.EPOCH, "lead-1"));
    }

    private static Wish spread(long generation) {
        ApplicationSpec spec =
                ShopWishes.wish(ShopWishes.one(), generation).wanted().orElseThrow();
        return new Application(
                        APP,
                        spec.withComponents(List.of(spec.components().get(0).withSpread(Spread.all(List.of())))))
                .wish(generation);
    }

    private AppState state() {
        return applications.state(APP, now);
    }

    private void wish(Wish wish) {
        state().wish = wish;
        reconciler.onWish(state(), wish);
    }

    private void decide(long generation, @Nullable Long baseline) {
        Rollout.State state = Objects.equals(baseline, generation) ? Rollout.State.Complete : Rollout.State.Progressing;
        decide(next().generation(generation)
                .rollout(new Rollout(state, baseline, generation, 1, 2, List.of(), null, Map.of(), List.of())));
    }

    private DecisionBuilder next() {
        return Decision.change(new Stamp(1, log.nextOffset()), "term", "qonnect", Instant.EPOCH, "lead-1")
                .application(APP);
    }

    private void decide(DecisionBuilder builder) {
        Decision decision = builder.build();
        log.accept(log.nextOffset(), decision);
        reconciler.onEffective(state(), decision);
    }

    /** Returns the generations that are written now. */
    private List<String> writes() {
        List<String> written = new ArrayList<>();
        for (LeadEffect effect : reconciler.next(InputArrival.untraced(now, Instant.EPOCH))) {
            if (effect instanceof LeadEffect.WriteBaseline write) {
                written.add(
                        write.baseline() == null
                                ? "tombstone"
                                : Long.toString(write.baseline().generation()));
            } else if (effect instanceof LeadEffect.EmitEvent emit) {
                events.add(emit.event());
            }
        }
        return written;
    }

    private void completes(long generation) {
        wish(spread(generation));
        decide(generation, generation);
        assertThat(writes()).containsExactly(Long.toString(generation));
        reconciler.onStored(state(), spread(generation));
    }

    @Test
    void writesOnlyTheWishThatADecisionNames() {
        completes(1);
        wish(spread(2));
        decide(2, 1L);
        now += 100 * SECOND;
        assertThat(writes()).isEmpty();
    }

    @Test
    void writesABaselineThatNewerWishesHaveReplaced() {
        completes(1);
        wish(spread(2));
        decide(2, 1L);
        LongStream.rangeClosed(3, 20).forEach(generation -> wish(spread(generation)));
        decide(2, 2L);
        decide(20, 2L);

        assertThat(writes()).containsExactly("2");
        assertThat(state().rolloutWishes.find(10))
                .as("a wish that nothing names")
                .isNull();
    }

    @Test
    void repeatsAWriteLessAndLessOftenAndWarnsOnce() {
        wish(spread(1));
        decide(1, 1L);
        List<Long> seconds = new ArrayList<>();
        for (; now < 200 * SECOND; now += SECOND) {
            writes().forEach(write -> seconds.add(now / SECOND));
        }

        assertThat(seconds).containsExactly(0L, 2L, 6L, 14L, 30L, 62L, 122L, 182L);
        assertThat(events).extracting(Event::reason).containsExactly(EventReasons.BASELINE_NOT_STORED);
    }

    @Test
    void repeatsAnUnreadWriteAtOnceInANewTerm() {
        wish(spread(1));
        decide(1, 1L);
        assertThat(writes()).containsExactly("1");
        reconciler.startTerm();
        assertThat(writes()).containsExactly("1");
    }

    @Test
    void repairsALateWriteAndALateTombstone() {
        completes(1);
        completes(2);
        wish(spread(3));
        decide(3, 2L);

        reconciler.onStored(state(), spread(1));
        assertThat(writes()).containsExactly("2");
        reconciler.onStored(state(), null);
        assertThat(writes()).containsExactly("2");
    }

    @Test
    void repairsALateWriteThatItReadsBeforeTheDecisions() {
        reconciler.onStored(state(), spread(2));
        reconciler.onStored(state(), spread(1));
        LongStream.rangeClosed(5, 20).forEach(generation -> wish(spread(generation)));
        decide(20, 2L);

        assertThat(writes()).containsExactly("2");
    }

    @Test
    void deletesTheBaselineOnceTheLastSpreadIsDecidedAway() {
        completes(1);
        wish(ShopWishes.wish(ShopWishes.one(), 2));
        assertThat(writes()).isEmpty();

        decide(next().generation(2));
        assertThat(writes()).containsExactly("tombstone");
    }

    @Test
    void deletesTheBaselineOfADeletedApplicationBeforeForgettingIt() {
        completes(1);
        wish(Wish.builder(APP, 2, ApplicationSpecHasher.DELETED).deleted(true).build());
        decide(next().generation(2).deleted(true));
        applications.archive();
        assertThat(writes()).containsExactly("tombstone");

        reconciler.onStored(state(), null);
        applications.archive();
        assertThat(applications.find(APP)).isNull();
    }

    @Test
    void keepsTheBaselineOfARestoreUntilADecisionTakesItUp() {
        reconciler.onStored(state(), spread(0));
        assertThat(writes()).isEmpty();
        wish(spread(1));
        assertThat(writes()).isEmpty();
        decide(next().generation(1));
        assertThat(writes()).isEmpty();
        assertThat(state().baseline()).isEqualTo(spread(0));
    }
}
