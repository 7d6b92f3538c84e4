package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ClusterLabels;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.facts.SlotSet;
import io.qonnect.planner.copies.input.CopyHistory;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The copies of one component in the present wave of a roll-out, and what their reports say about the new version.
 *
 * <p>A copy that did not work with its earlier version says nothing about the new one, unless no other copy has it.
 */
final class Wave {
    /** The number of sites that try a version before it counts as one that fits nowhere. */
    private static final int MAX_TRIES = 3;

    private final DecisionDraft draft;
    private final RolloutSpec spec;
    private final String component;
    private final boolean byLabel;
    private final List<CopyDraft> updated;
    private final List<CopyDraft> waiting;
    private final List<CopyDraft> skipped;

    /** Whether the version has worked somewhere. */
    private final boolean proven;

    private final List<CopyVerdict> leftBehind;

    /** The verdicts on the copies that speak for the version. */
    private final List<CopyVerdict> witnesses;

    Wave(DecisionDraft draft, RolloutSpec spec, String component, List<String> skippedSites) {
        this.draft = draft;
        this.spec = spec;
        this.component = component;
        byLabel = spec.waves().stream().anyMatch(RolloutSpec.Wave::hasLabels);
        Map<Boolean, List<CopyDraft>> byVersion = draft.slots.of(component).stream()
                .filter(slot -> !draft.slots.isLeaving(slot))
                .flatMap(slot -> Stream.ofNullable(draft.targetCopy(slot)))
                .filter(copy -> copy.is(CopyState.Serving) || copy.is(CopyState.Preparing))
                .collect(Collectors.partitioningBy(
                        copy -> copy.generation() == draft.input.wish().generation()));
        Predicate<CopyDraft> isSkipped = copy -> skippedSites.contains(copy.cluster);
        skipped = byVersion.getOrDefault(true, List.of()).stream()
                .filter(isSkipped)
                .toList();
        updated = byVersion.getOrDefault(true, List.of()).stream()
                .filter(isSkipped.negate())
                .toList();
        waiting = byVersion.getOrDefault(false, List.of()).stream()
                .filter(isSkipped.negate())
                .toList();
        proven = updated.stream()
                .flatMap(copy -> history(copy).stream())
                .anyMatch(history -> history.availableSince() != null || history.breaks() > 0);
        List<CopyVerdict> verdicts = updated.stream()
                .filter(draft::isReachable)
                .map(copy -> CopyVerdict.of(draft, copy, proven))
                .toList();
        leftBehind = verdicts.stream().filter(CopyVerdict::leftBehind).toList();
        List<CopyVerdict> others =
                verdicts.stream().filter(verdict -> !verdict.leftBehind()).toList();
        List<CopyVerdict> worked = others.stream()
                .filter(verdict -> draft.wasAvailable(verdict.copy()) || draft.isConfirmed(verdict.copy()))
                .toList();
        witnesses = worked.isEmpty() ? others : worked;
    }

    private Optional<CopyHistory> history(CopyDraft copy) {
        return Optional.ofNullable(copy.before).map(draft.input::seen).map(ObservedCopy::history);
    }

    /** Returns the copies that have the new version. */
    Stream<CopyDraft> updated() {
        return Stream.concat(updated.stream(), skipped.stream());
    }

    /** Returns why the version has failed: it has exceeded its budget, fails in half of its copies, or starts nowhere; empty = it has not. */
    Optional<String> failure() {
        boolean startsNowhere = !proven
                && witnesses.isEmpty()
                && (leftBehind.size() >= MAX_TRIES
                        || reachableCandidates().findAny().isEmpty());
        List<Failure> failures = (startsNowhere ? leftBehind : witnesses)
                .stream()
                        .flatMap(verdict -> Stream.ofNullable(verdict.failure()))
                        .toList();
        int allowed = spec.allowedFailures(updated.size(), updated.size() + waiting.size());
        if (failures.isEmpty() || (failures.size() <= allowed && 2 * failures.size() < witnesses.size())) {
            return Optional.empty();
        }
        String extent = startsNowhere
                ? " starts at none of the sites that tried it"
                : allowed > 0 && failures.size() > allowed
                        ? " fails in " + failures.size() + " copies, and maxFailures allows " + allowed
                        : "";
        return Optional.of(component + extent + ": " + failures.get(0).message());
    }

    /**
     * Returns the copies that get the version now, so that a wave has its size. A lost site gets one substitute at most,
     * because the version itself may be what silences sites. A site that is left behind gets two. An operator can ask for more.
     *
     * @param begins whether the wave begins in this step. The last wave and those by label take sites only then, since sites that keep returning would keep it from ending
     */
    List<CopyDraft> next(int wave, boolean begins) {
        boolean takesAll = wave > spec.waves().size() || hasNamedCopies(wave);
        boolean hasSites =
                witnesses.stream().anyMatch(verdict -> verdict.copy().slot().isSite())
                        || updated.stream().anyMatch(copy -> copy.slot().isSite() && !draft.isReachable(copy));
        if (takesAll && !begins && hasSites) {
            return List.of();
        }
        int missing = takesAll ? waiting.size() : size(wave) - updated.size() + substitutes(wave);
        if (missing <= 0) {
            return List.of();
        }
        List<CopyDraft> next = new ArrayList<>();
        for (CopyDraft copy :
                WaveOrder.of(draft, draft.input.spec().component(component).orElseThrow(), candidates(wave))) {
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

    private int substitutes(int wave) {
        int lost = updated.size() - reachable();
        if (draft.input.resumed()) {
            return lost + leftBehind.size();
        }
        int size = size(wave);
        return Math.min(lost, size)
                + Math.min(leftBehind.size(), proven ? (MAX_TRIES - 1) * size : Math.max(0, MAX_TRIES - size));
    }

    private Stream<Map<String, String>> labels() {
        return Stream.concat(updated.stream(), waiting.stream()).map(this::labelsOf);
    }

    private Map<String, String> labelsOf(CopyDraft copy) {
        return byLabel ? ClusterLabels.declared(draft, copy.cluster) : Map.of();
    }

    private boolean hasNamedCopies(int wave) {
        return labels().anyMatch(labels -> spec.waveOf(labels) == wave);
    }

    /** Returns the copies that a wave may take. If all wait for later waves by their labels, the earliest provide the canary. */
    private List<CopyDraft> candidates(int wave) {
        int earliest = hasNamedCopies(wave) ? wave : 0;
        int latest = Math.max(wave, labels().mapToInt(spec::waveOf).min().orElse(0));
        return reachableCandidates()
                .filter(copy -> {
                    int own = spec.waveOf(labelsOf(copy));
                    return own >= earliest && own <= latest;
                })
                .toList();
    }

    private Stream<CopyDraft> reachableCandidates() {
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

    private int size(int wave) {
        return spec.copiesAfter(wave, labels().toList());
    }

    private int reachable() {
        return (int) updated.stream().filter(draft::isReachable).count();
    }

    /** Returns why a wave that takes no further copy cannot pass; empty = it has enough copies, or nothing could be done about it. */
    Optional<String> lackOfSites(int wave) {
        if (wave > spec.waves().size() || reachableCandidates().findAny().isEmpty()) {
            return Optional.empty();
        }
        if (hasNamedCopies(wave) || candidates(wave).isEmpty()) {
            return witnesses.isEmpty()
                    ? Optional.of(
                            "No site of this wave can try the version. The roll-out goes on when one can, or with `qonnect rollout skip`.")
                    : Optional.empty();
        }
        boolean verdictIsOpen =
                !proven && (witnesses.isEmpty() ? leftBehind.size() >= MAX_TRIES : reachable() >= size(wave));
        if (reachable() - leftBehind.size() >= size(wave) || verdictIsOpen) {
            return Optional.empty();
        }
        return Optional.of(
                updated.size() - reachable() > leftBehind.size()
                        ? "Too many sites stopped responding after they got this version. The roll-out goes on when they return, or with `qonnect resume`."
                        : "Too many sites cannot start this version. The roll-out goes on when they can, or with `qonnect resume`.");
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
     * there. A site that has been silent or in trouble since it got the version is not waited for, or one bad line would hold all.
     */
    boolean hasSoaked(Duration soak) {
        List<CopyVerdict> unproven = witnesses.stream()
                .filter(verdict -> !draft.hasBeenAvailableFor(verdict.copy(), soak.toNanos()))
                .toList();
        return 2 * unproven.size() < witnesses.size()
                && unproven.stream().allMatch(verdict -> verdict.failure() != null || wasInterrupted(verdict.copy()));
    }

    private boolean wasInterrupted(CopyDraft copy) {
        Copy before = copy.before;
        return copy.slot().isSite()
                && before != null
                && (!draft.hasHeartbeats(copy)
                        || (draft.isConfirmed(copy)
                                && (draft.input.facts().stateSince(copy.cluster)
                                                > draft.input.clocks().since(before)
                                        || history(copy)
                                                .map(CopyHistory::clearedAt)
                                                .isPresent())));
    }
}
