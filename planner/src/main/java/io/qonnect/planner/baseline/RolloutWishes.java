package io.qonnect.planner.baseline;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the wishes of one application that are or may become the baseline of its roll-outs. A wish is held for as
 * long as the newest decision names it, whatever the topic {@code baselines} has. So the lead can still write the
 * baseline after a newer wish has arrived, or after a former lead has overwritten the record.
 */
public final class RolloutWishes {
    /** The number of wishes that are held although the decisions on them have not been read yet. */
    private static final int MAX_UNDECIDED = 3;

    private final TreeMap<Long, Wish> byGeneration = new TreeMap<>();
    private @Nullable Wish stored;

    /** The last wish with spread components or hooks that was read from the topic {@code applications}. */
    private @Nullable Wish newest;

    /** The highest generation that was read from the topic. A starting replica may read it before the decision that names it. */
    private long highestStored = Long.MIN_VALUE;

    private long decidedGeneration = Long.MIN_VALUE;
    private @Nullable Rollout rollout;
    private @Nullable Long baseline;
    private boolean hasHooks;

    /** Takes a record of the topic {@code applications}. */
    public void onWish(Wish wish) {
        if (mayBeBaseline(wish)) {
            byGeneration.put(wish.generation(), wish);
            forgetUnneeded();
        }
        newest = mayBeBaseline(wish) ? wish : null;
    }

    /** Takes a record of the topic {@code baselines}; null = a tombstone. */
    public void onStored(@Nullable Wish baseline) {
        stored = baseline;
        if (baseline != null) {
            highestStored = Math.max(highestStored, baseline.generation());
            byGeneration.putIfAbsent(baseline.generation(), baseline);
            forgetUnneeded();
        }
    }

    /** Takes the application's newest effective decision. */
    public void onDecision(Decision effective) {
        decidedGeneration = effective.generation();
        rollout = effective.rollout();
        baseline = effective.baseline();
        hasHooks = effective.hooks() != null;
        forgetUnneeded();
    }

    private void forgetUnneeded() {
        if (!byGeneration.isEmpty()) {
            List<Long> undecided = byGeneration.tailMap(decidedGeneration, false).descendingKeySet().stream()
                    .filter(generation -> generation != highestStored)
                    .skip(MAX_UNDECIDED)
                    .toList();
            undecided.forEach(byGeneration::remove);
            byGeneration.headMap(decidedGeneration, true).keySet().removeIf(generation -> !isNamed(generation));
        }
    }

    private boolean isNamed(Long generation) {
        return generation.equals(baseline)
                || (hasHooks && generation == decidedGeneration)
                || (rollout != null && generation == rollout.generation());
    }

    /** Returns the record of the topic {@code baselines}; null = there is none. */
    public @Nullable Wish stored() {
        return stored;
    }

    /** Returns the wish of a generation; null = it is not held. */
    public @Nullable Wish find(long generation) {
        if (stored == null || stored.generation() != generation) {
            return byGeneration.get(generation);
        }
        return newest != null && newest.restates(stored) ? newest : stored;
    }

    /** Returns the wish that a decision names as its baseline; null = it names none, or that wish is not held. */
    public @Nullable Wish namedBy(@Nullable Decision decision) {
        Long named = decision == null ? null : decision.baseline();
        return named == null ? null : find(named);
    }

    /** Returns the baseline to plan with: the one that the decision names, or else the stored one; null = there is none. */
    public @Nullable Wish baselineAfter(@Nullable Decision decision) {
        Wish named = namedBy(decision);
        return named == null ? stored : named;
    }

    /**
     * Whether the stored baseline must be deleted, because the application was deleted or has lost its last spread
     * component since. A restore stores a baseline ahead of its wish, and that baseline is not obsolete.
     *
     * @param wish the newest wish; null = none was read
     * @param effective the newest effective decision; null = there is none
     */
    public boolean isStoredObsolete(@Nullable Wish wish, @Nullable Decision effective) {
        if (stored == null
                || (effective != null
                        && (effective.rollout() != null || effective.hooks() != null)
                        && !effective.deleted())) {
            return false;
        }
        return (effective != null && effective.deleted() && stored.generation() < effective.generation())
                || (wish != null && !mayBeBaseline(wish) && stored.generation() < wish.generation());
    }

    private static boolean mayBeBaseline(Wish wish) {
        return wish.wanted()
                .filter(spec -> spec.hasSpread() || spec.ordersHooks())
                .isPresent();
    }
}
