package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Sorts the copies that wait for a version, so that those come first which say most about it. */
final class WaveOrder {
    private WaveOrder() {}

    /**
     * The reasons for which a copy comes later, the weightiest first.
     *
     * @param untouched whether the version changes no pod of the copy
     * @param atBaseline false for a copy that an earlier roll-out has left with its version
     */
    private record Rank(CopyDraft copy, boolean untouched, boolean atBaseline, boolean broken, boolean lacksRoom) {}

    static List<CopyDraft> of(DecisionDraft draft, ComponentSpec newest, List<CopyDraft> copies) {
        Long baseline = Baselines.generation(draft);
        Optional<ApplicationSpec> old =
                Optional.ofNullable(baseline).flatMap(generation -> Baselines.read(draft, generation));
        return copies.stream()
                .map(copy -> new Rank(
                        copy,
                        old.filter(spec -> !Baselines.changesPodsIn(draft, spec, newest, copy.cluster))
                                .isPresent(),
                        draft.rollout() == null || Objects.equals(baseline, copy.generation()),
                        isBroken(draft, copy),
                        copy.slot().isSite()
                                && !draft.remainingCapacity
                                        .fit(copy.cluster, newest)
                                        .isPossible()))
                .sorted(Comparator.comparing(Rank::untouched)
                        .thenComparing(Rank::atBaseline)
                        .thenComparing(Rank::broken)
                        .thenComparing(Rank::lacksRoom))
                .map(Rank::copy)
                .toList();
    }

    private static boolean isBroken(DecisionDraft draft, CopyDraft copy) {
        return copy.before != null
                && !draft.isConfirmed(copy)
                && (draft.input.seen(copy.before) != null || draft.isFailing(copy));
    }
}
