package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.facts.SlotSet;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningInput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The copies of one component in the present wave of a roll-out, and what their reports say about the new version.
 *
 * <p>A copy that did not work with its earlier version says nothing about the new one, unless no other copy has it.
 */
final class Wave {
    private final DecisionDraft draft;
    private final RolloutSpec spec;
    private final String component;
    private final List<CopyDraft> updated;
    private final List<CopyDraft> waiting;

    Wave(DecisionDraft draft, RolloutSpec spec, String component) {
        this.draft = draft;
        this.spec = spec;
        this.component = component;
        Map<Boolean, List<CopyDraft>> byVersion = draft.slots.of(component).stream()
                .filter(slot -> !draft.slots.isLeaving(slot))
                .flatMap(slot -> Stream.ofNullable(draft.targetCopy(slot)))
                .filter(copy -> copy.is(CopyState.Serving) || copy.is(CopyState.Preparing))
                .collect(Collectors.partitioningBy(
                        copy -> copy.generation() == draft.input.wish().generation()));
        updated = byVersion.getOrDefault(true, List.of());
        waiting = byVersion.getOrDefault(false, List.of());
    }

    /** Returns the copies that have the new version. */
    List<CopyDraft> updated() {
        return updated;
    }

    /** Returns why the version has failed; empty = no copy shows that. */
    Optional<String> failure() {
        return witnesses().stream()
                .filter(draft::hasHeartbeats)
                .flatMap(copy -> failureOf(copy).stream())
                .findFirst()
                .map(failure -> component + ": " + failure.message());
    }

    private List<CopyDraft> witnesses() {
        List<CopyDraft> reachable = updated.stream().filter(draft::isReachable).toList();
        List<CopyDraft> worked = reachable.stream()
                .filter(copy -> draft.wasAvailable(copy) || draft.isConfirmed(copy))
                .toList();
        return worked.isEmpty() ? reachable : worked;
    }

    private Optional<Failure> failureOf(CopyDraft copy) {
        Copy before = copy.before;
        PlanningInput input = draft.input;
        ObservedCopy observed = before == null ? null : input.seen(before);
        if (before == null || copy.changed() || draft.isConfirmed(copy) || (observed != null && !observed.present())) {
            return Optional.empty();
        }
        // check again soon, because the deadline changes with the number of copies that the cluster is starting
        long now = input.facts().nanos();
        long lateAt = input.lateAt(before);
        if (now < lateAt) {
            draft.triggers.wakeAt(Math.min(lateAt, now + input.limits().progressDeadline()));
        }
        return input.startFailure(before)
                .or(() -> input.breakage(before)
                        .filter(broken -> observed != null
                                && (observed.history().isFlapping()
                                        || draft.triggers.hasPassed(
                                                observed.history().since()
                                                        + input.limits().blip()))));
    }

    /**
     * Returns the copies that get the version now, so that a wave has its size. A lost site gets one substitute at most,
     * because the version itself may be what silences sites. An operator can ask for more.
     *
     * @param begins whether the wave begins in this step. The last wave takes sites only then, since sites that keep returning would keep it from ending
     */
    List<CopyDraft> next(int wave, boolean begins) {
        if (wave > spec.waves().size()
                && !begins
                && updated.stream().anyMatch(copy -> copy.slot().isSite())) {
            return List.of();
        }
        int lost = updated.size() - reachable();
        int missing = size(wave) - updated.size() + (draft.input.resumed() ? lost : Math.min(lost, size(wave)));
        List<CopyDraft> next = new ArrayList<>();
        for (CopyDraft copy : candidates()
                .sorted(Comparator.comparing(this::isBaseline).thenComparing(this::isBroken))
                .toList()) {
            if (missing > 0) {
                next.add(copy);
                missing -= mayTakeVersion(draft, copy.slot(), begins) ? 1 : 0;
            }
        }
        return next;
    }

    /**
     * Whether an admitted slot can be counted on. One that is pending after its wave has begun has found no room for the
     * version, unless it is pending because it cannot leave its cluster, or because it had no serving copy: such a copy takes the version where it is.
     */
    static boolean mayTakeVersion(DecisionDraft draft, Slot slot, boolean begins) {
        PendingComponent pending = draft.pending(slot);
        CopyDraft copy = draft.targetCopy(slot);
        return begins
                || pending == null
                || copy == null
                || !keepsServing(copy)
                || MoveHold.isNamedBy(pending)
                || draft.input.facts().leaving(copy.cluster).isPresent()
                || SlotSet.reasonToPart(draft, copy).isPresent();
    }

    private static boolean keepsServing(CopyDraft copy) {
        return copy.is(CopyState.Serving) && copy.before != null && copy.before.state() == CopyState.Serving;
    }

    private Stream<CopyDraft> candidates() {
        ComponentSpec newest = draft.input.spec().component(component).orElseThrow();
        return waiting.stream()
                .filter(copy ->
                        draft.hasHeartbeats(copy) && draft.input.secrets().allows(newest, copy.cluster));
    }

    /** Whether the lead lacks a key of the new version. The waiting copies must not be passed over then, as offline sites are. */
    boolean awaitsKey() {
        return waiting.stream()
                .flatMap(copy -> draft.input.missingKey(component, copy.cluster).stream())
                .anyMatch(reason -> reason.code().equals(PendingReason.KEY_MISSING.code()));
    }

    /** Whether a copy runs the baseline. One that an earlier roll-out left with its version is the first to get a new one. */
    private boolean isBaseline(CopyDraft copy) {
        Rollout rollout = draft.rollout();
        return rollout == null || Objects.equals(rollout.baseline(), copy.generation());
    }

    private boolean isBroken(CopyDraft copy) {
        return copy.before != null
                && !draft.isConfirmed(copy)
                && (draft.input.seen(copy.before) != null || draft.isFailing(copy));
    }

    private int size(int wave) {
        return spec.copiesAfter(wave, updated.size() + waiting.size());
    }

    private int reachable() {
        return (int) updated.stream().filter(draft::isReachable).count();
    }

    /** Whether a wave cannot get its size, because too many sites were lost after they got the version. */
    boolean lacksSites(int wave) {
        return wave <= spec.waves().size()
                && reachable() < size(wave)
                && candidates().findAny().isPresent();
    }

    /** Whether the component runs nowhere, so that no version can be tried on it or harm it. A copy that this step stops still counts, because its replacement may start later in the step. */
    boolean isEmpty() {
        return draft.copiesInAllSlots(component).stream()
                .noneMatch(copy -> copy.state().runs()
                        || (copy.before != null && copy.before.state().runs())
                        || Sites.awaitsRestart(draft, copy));
    }

    /**
     * Whether the version has proved itself: most copies have been Available for the soak time, and none is on its way
     * there. A site that has been silent since it got the version is not waited for, or one bad line would hold all.
     */
    boolean hasSoaked() {
        long soak = Duration.ofSeconds(spec.soakSeconds()).toNanos();
        List<CopyDraft> witnesses = witnesses();
        List<CopyDraft> unproven = witnesses.stream()
                .filter(copy -> !draft.hasBeenAvailableFor(copy, soak))
                .toList();
        return 2 * unproven.size() < witnesses.size() && unproven.stream().allMatch(this::wasSilent);
    }

    private boolean wasSilent(CopyDraft copy) {
        Copy before = copy.before;
        return copy.slot().isSite()
                && before != null
                && (!draft.hasHeartbeats(copy)
                        || (draft.isConfirmed(copy)
                                && draft.input.facts().stateSince(copy.cluster)
                                        > draft.input.clocks().since(before)));
    }
}
