package io.qonnect.routes.copies;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Choice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Extent;
import io.qonnect.kb.decision.Pending;
import io.qonnect.kb.score.Candidate;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.explain.Explanation;
import io.qonnect.routes.selection.CurrentPlace;
import io.qonnect.routes.selection.EarlierAttempts;
import io.qonnect.routes.selection.Pick;
import io.qonnect.routes.selection.RemainingCapacity;
import io.qonnect.routes.selection.Selector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the cluster of each component. Components are handled in the order of the wish, and each one sees the
 * capacity that is left by those before it. A component keeps its last choice while a copy runs there. If that copy is
 * lost, stopped or failed, the component gets the next best candidate, or the cluster of another copy that still runs.
 * Where the distances between components count, {@link JointRule} chooses for all of them at once.
 */
final class PlaceRule {
    private final DecisionDraft draft;
    private final PlanningInput input;
    private final ScoreSheet sheet;
    private final RemainingCapacity room;

    private PlaceRule(DecisionDraft draft, ScoreSheet sheet) {
        this.draft = draft;
        this.input = draft.input;
        this.sheet = sheet;
        this.room = draft.room;
    }

    static void apply(DecisionDraft draft) {
        ScoreSheet sheet = draft.input.usableSheet();
        if (sheet == null) {
            withoutSheet(draft);
            return;
        }
        PlaceRule rule = new PlaceRule(draft, sheet);
        if (JointRule.apply(draft, sheet, rule)) {
            return;
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            Open open = rule.open(component);
            if (open != null) {
                rule.take(open, rule.pick(open, true, null));
            }
        }
    }

    /**
     * A component that is to be decided on in this step.
     *
     * @param scores the scores to choose from
     * @param present the copy that represents its present place; null = none
     */
    record Open(
            ComponentSpec component,
            ComponentScores scores,
            @Nullable CopyDraft present) {}

    /**
     * Without a sheet no new cluster can be chosen. If the chosen one has no working copy, falls back to a copy that
     * still runs.
     */
    private static void withoutSheet(DecisionDraft draft) {
        for (ComponentSpec component : draft.input.spec().components()) {
            CopyDraft target = draft.targetCopy(component.name());
            boolean serves = target != null && target.state.runs() && !target.is(CopyState.Stranded);
            if (!serves && !draft.isDone(component.name())) {
                CopyDraft fallback = running(draft, component.name(), target);
                if (fallback != null) {
                    draft.choosePlace(component.name(), fallback.cluster, 0, List.of(stillRuns(fallback)));
                }
            }
        }
    }

    /** Prepares the choice for a component; null = nothing is to be chosen now. */
    @Nullable
    Open open(ComponentSpec component) {
        ComponentScores all = sheet.component(component.name()).orElse(null);
        if (all == null || draft.isDone(component.name()) || draft.adopted.contains(component.name())) {
            return null;
        }
        String home = ClaimRule.home(draft, component.name());
        if (home == null && input.spec().isExclusive() && ExclusiveRule.waits(draft, component.name())) {
            return null;
        }
        if (home != null && !home.equals(draft.target(component.name()))) {
            draft.choosePlace(component.name(), home, 0, ClaimRule.why(component.name(), home));
        }
        ComponentScores scores = ClaimRule.scores(home, all);
        CopyDraft present = present(component.name());
        if (present == null && ExclusiveRule.isOnItsWay(draft, component, scores)) {
            draft.pending.remove(component.name());
            return null;
        }
        if (present == null && home != null && input.facts().state(home).heard() && ClaimRule.isUnlisted(home, all)) {
            Set<String> others = new TreeSet<>(input.full().getOrDefault(component.name(), Set.of()));
            all.candidates().forEach(c -> others.add(c.cluster()));
            draft.full.put(component.name(), others);
        }
        return new Open(component, scores, present);
    }

    /**
     * Chooses for one component by itself.
     *
     * @param offers whether better offers count
     * @param tooFar why it must leave because of a distance; null = it need not
     */
    Pick pick(Open open, boolean offers, @Nullable String tooFar) {
        ComponentSpec component = open.component();
        CopyDraft present = open.present();
        if (present == null) {
            return selector(component, open.scores()).place(!keepsLastResort(component.name()));
        }
        CurrentPlace place = place(component, present, offers, tooFar);
        return cooled(component, present, keep(component, open.scores(), present, place));
    }

    /** Returns the present place of a component. The last two parameters are those of {@link #pick}. */
    CurrentPlace place(ComponentSpec component, CopyDraft present, boolean offers, @Nullable String tooFar) {
        String relapse = relapse(present);
        String leave = relapse == null ? leave(present) : relapse;
        Extent holds = draft.holds(present);
        return new CurrentPlace(
                present.cluster,
                holds.request(),
                holds.replicas(),
                offers && mayMove(component, present),
                newWish(present),
                leave == null ? tooFar : leave);
    }

    /** Returns why a copy broke on the cluster where it serves; null = it did not. */
    @Nullable
    String relapse(CopyDraft present) {
        return draft.isTarget(present) ? draft.relapses.get(present.component) : null;
    }

    private Pick keep(ComponentSpec component, ComponentScores scores, CopyDraft present, CurrentPlace place) {
        String relapse = relapse(present);
        Pick pick = selector(component, relapse == null ? scores : previousFirst(component.name(), scores))
                .keep(place);
        if (relapse != null) {
            if (pick.kind() == Pick.Kind.Stuck) {
                return selector(component, scores).keep(place.staying());
            }
            draft.addFailure(present.component, present.cluster, relapse);
            return pick;
        }
        if (RetryExhaustedRule.staysWhereItServes(draft, present)) {
            return pick.kind() == Pick.Kind.Stay ? pick : stuck(present, pick);
        }
        boolean tied = ClaimRule.isTied(draft, component.name());
        if ((place.leave() != null || tied) && pick.kind() == Pick.Kind.Stuck) {
            ComponentScores counted = tied ? ClaimRule.withoutRejections(scores) : scores;
            Pick otherwise = selector(component, counted).keep(place.staying());
            if (otherwise.kind() != Pick.Kind.Stuck) {
                draft.allowStay(component.name());
            }
        }
        return pick;
    }

    /** Moves the cluster on which the component worked before to the front, if it is a candidate. */
    private ComponentScores previousFirst(String component, ComponentScores scores) {
        Choice choice = draft.choices.get(component);
        String previous = choice == null ? null : choice.previous();
        List<Candidate> candidates = new ArrayList<>(scores.candidates());
        candidates.sort(Comparator.comparing(c -> !c.cluster().equals(previous)));
        return new ComponentScores(
                scores.component(), candidates, scores.feasible(), scores.reasons(), scores.rejections());
    }

    /** Returns why a copy has to leave although its scores allow the cluster; null = it may stay, or not leave yet. */
    private @Nullable String leave(CopyDraft present) {
        String leaving = input.facts().leaving(present.cluster);
        return leaving != null
                        && (RetryExhaustedRule.staysWhereItServes(draft, present)
                                || ClaimRule.isTied(draft, present.component)
                                || draft.hasTurn(MoveReason.Drain))
                ? leaving
                : null;
    }

    Selector selector(ComponentSpec component, ComponentScores scores) {
        return new Selector(
                component,
                scores,
                room,
                new EarlierAttempts(
                        draft.failuresOf(component.name()), input.full().getOrDefault(component.name(), Set.of())),
                input.spec().minImprovementPercent());
    }

    /** Returns the copy that represents the present place of the component; null = none. */
    private @Nullable CopyDraft present(String component) {
        CopyDraft target = draft.targetCopy(component);
        boolean runs = target != null && (target.is(CopyState.Serving) || target.is(CopyState.Preparing));
        boolean failed = target != null
                && target.is(CopyState.Preparing)
                && draft.failuresOf(component).containsKey(target.cluster);
        if (runs && !failed) {
            return target;
        }
        CopyDraft fallback = running(draft, component, target);
        if (fallback != null) {
            return fallback;
        }
        return runs && draft.exhausted(component) ? target : null;
    }

    /**
     * Returns the best other copy on a reachable cluster: preferably one that does not fail, then a Serving one, then
     * the newest generation.
     */
    private static @Nullable CopyDraft running(DecisionDraft draft, String component, @Nullable CopyDraft not) {
        Optional<CopyDraft> best = draft.copiesOf(component).stream()
                .filter(c -> c != not && draft.reachable(c) && ClaimRule.hasData(draft, c))
                .filter(c -> c.is(CopyState.Serving) || c.is(CopyState.Draining))
                .max(Comparator.comparing((CopyDraft c) -> !draft.failing(c))
                        .thenComparing(c -> c.is(CopyState.Serving))
                        .thenComparing(c -> c.generation)
                        .thenComparing(c -> c.cluster, Comparator.reverseOrder()));
        return best.orElse(null);
    }

    /**
     * Whether the component may move. A new wish may move any component, and a failed move is retried on a few other
     * clusters. Otherwise only a serving component without unfinished moves may move.
     */
    private boolean mayMove(ComponentSpec component, CopyDraft present) {
        if (draft.exhausted(component.name())) {
            return false;
        }
        return newWish(present) || failedMove(component.name(), present) || settled(component.name(), present);
    }

    private boolean newWish(CopyDraft present) {
        return input.newGeneration() || present.generation < input.wish().generation();
    }

    private boolean failedMove(String component, CopyDraft present) {
        String target = draft.target(component);
        return present.is(CopyState.Serving)
                && target != null
                && !draft.isTarget(present)
                && draft.failuresOf(component).containsKey(target);
    }

    private boolean settled(String component, CopyDraft present) {
        return present.is(CopyState.Serving)
                && draft.confirmed(present)
                && draft.copiesOf(component).stream().allMatch(c -> c == present || c.is(CopyState.Retired));
    }

    /**
     * Delays a better offer within a generation until the component's cooldown is over and few other applications move.
     * A single price change may produce offers for all of them.
     */
    private Pick cooled(ComponentSpec component, CopyDraft present, Pick pick) {
        boolean waits = pick.kind() == Pick.Kind.Offer && !newWish(present) && draft.isTarget(present);
        if (!waits) {
            return pick;
        }
        long until = cooldownEnd(component.name());
        if (input.facts().nanos() >= until) {
            return draft.hasTurn(MoveReason.Offer) ? pick : stay(present, pick, "others move first");
        }
        draft.wakeAt(until);
        return stay(present, pick, "its cooldown is not over");
    }

    long cooldownEnd(String component) {
        return input.clocks().placedSince(component) + input.spec().cooldownSeconds() * 1_000_000_000L;
    }

    private static Pick stay(CopyDraft present, Pick offer, String why) {
        return new Pick(Pick.Kind.Stay, present.cluster, 0, why, Map.of(), offer.refused(), null);
    }

    /** Returns a pick for a component that should leave but is tried nowhere else. */
    private static Pick stuck(CopyDraft present, Pick pick) {
        return new Pick(Pick.Kind.Stuck, present.cluster, 0, pick.text(), Map.of(), pick.refused(), null);
    }

    /** Enters a pick into the decision. */
    void take(Open open, Pick pick) {
        ComponentSpec component = open.component();
        ComponentScores scores = open.scores();
        CopyDraft present = open.present();
        String name = component.name();
        String cluster = pick.cluster();
        draft.waitFor(pick.refused().keySet());
        switch (pick.kind()) {
            case Nowhere, Stuck -> stuck(scores, pick, present);
            case Place, Offer, Leave -> {
                draft.pending.remove(name);
                if (cluster != null) {
                    draft.choosePlace(name, cluster, pick.total(), why(component, scores, pick));
                    draft.addCause(cause(pick, name, present), pick.text());
                    room.take(cluster, component.totalRequest());
                }
            }
            case Stay -> {
                draft.pending.remove(name);
                if (present != null && (!draft.isTarget(present) || input.newGeneration())) {
                    List<String> why =
                            draft.isTarget(present) ? why(component, scores, pick) : List.of(stillRuns(present));
                    draft.choosePlace(name, present.cluster, pick.total(), why);
                }
            }
        }
        boolean follows = pick.kind() == Pick.Kind.Stay ? !draft.exhausted(name) : draft.staysForNow(name);
        if (present != null && follows) {
            room.grow(present.cluster, draft.holds(present).request(), component);
        }
        RetryExhaustedRule.explain(draft, name, pick);
        ClaimRule.explain(draft, scores, pick);
    }

    private void stuck(ComponentScores scores, Pick pick, @Nullable CopyDraft present) {
        String name = scores.component();
        boolean tied = ClaimRule.isTied(draft, name);
        boolean rejected = pick.kind() == Pick.Kind.Stuck
                && present != null
                && present.is(CopyState.Preparing)
                && !draft.staysForNow(name);
        if (rejected && present != null && !tied && TakeoverRule.mustGoOn(draft, present)) {
            TakeoverRule.goOn(draft, present);
            rejected = false;
        }
        boolean lastResort = present == null && keepsLastResort(name);
        if (!tied && (rejected || (present == null && !lastResort && !strandedThere(name)))) {
            draft.choices.remove(name);
        } else if (present != null && !draft.isTarget(present)) {
            draft.choosePlace(name, present.cluster, pick.total(), List.of(stillRuns(present)));
        }
        if (!lastResort) {
            String message = pick.kind() == Pick.Kind.Stuck
                    ? pick.text()
                    : Explanation.pending(refused(scores, pick)).get(0);
            draft.pending.put(name, new Pending(name, pick.reasons(), message));
        }
        Set<String> full = pick.full();
        if (full != null && !tied) {
            draft.full.put(name, full);
        }
    }

    /** Returns the scores with each listed candidate counted by its present reason for rejection. */
    private static ComponentScores refused(ComponentScores scores, Pick pick) {
        int unlisted = scores.feasible() - scores.candidates().size();
        return new ComponentScores(scores.component(), List.of(), unlisted, pick.reasons(), scores.rejections());
    }

    /**
     * Whether a failed first placement without alternative keeps running: it may recover, and operators can inspect it.
     */
    private boolean keepsLastResort(String component) {
        CopyDraft target = draft.targetCopy(component);
        return target != null && target.is(CopyState.Preparing) && draft.reachable(target);
    }

    /** Whether the chosen cluster holds a stranded copy, which may return. Any other choice must be made again. */
    private boolean strandedThere(String component) {
        CopyDraft target = draft.targetCopy(component);
        return target != null && target.is(CopyState.Stranded);
    }

    private Cause cause(Pick pick, String component, @Nullable CopyDraft present) {
        if (input.newGeneration()) {
            return Cause.WishChanged;
        }
        return switch (pick.kind()) {
            case Offer -> Cause.BetterOffer;
            case Leave ->
                draft.relapses.containsKey(component)
                        ? Cause.Deadline
                        : present != null && input.facts().leaving(present.cluster) != null
                                ? Cause.ClusterDrained
                                : Cause.ConstraintBroken;
            default -> draft.failuresOf(component).isEmpty() ? Cause.CapacityFreed : Cause.Deadline;
        };
    }

    private List<String> why(ComponentSpec component, ComponentScores scores, Pick pick) {
        String cluster = pick.cluster();
        if (cluster != null && ClaimRule.isTied(draft, component.name())) {
            return ClaimRule.why(component.name(), cluster);
        }
        return ChoiceReasons.of(
                scores, pick, draft.failuresOf(scores.component()), other -> isRival(other, component, pick));
    }

    /**
     * Whether another cluster could have been chosen. For a better offer, this includes the present cluster, even if it
     * is full.
     */
    private boolean isRival(String other, ComponentSpec component, Pick pick) {
        CopyDraft target = draft.targetCopy(component.name());
        boolean left = pick.kind() == Pick.Kind.Offer && target != null && target.cluster.equals(other);
        return left
                || (!draft.failuresOf(component.name()).containsKey(other) && room.refuses(other, component) == null);
    }

    private static String stillRuns(CopyDraft copy) {
        return copy.component + " -> " + copy.cluster
                + ": it still runs there, and its other place failed or was lost.";
    }
}
