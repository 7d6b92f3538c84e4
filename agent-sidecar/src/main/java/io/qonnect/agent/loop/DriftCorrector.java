package io.qonnect.agent.loop;

import io.qonnect.agent.drift.DriftCorrectionLimiter;
import io.qonnect.agent.drift.DriftDetector;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.ComponentEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.reconcile.CommandOutcome;
import io.qonnect.agent.reconcile.Reconciler;
import io.qonnect.agent.reconcile.api.ObjectLabels;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores components that others have changed, and records the drift for the reports. A component is restored by
 * executing its newest command again, so a correction never does more than that command. Used only in the loop's
 * thread.
 */
final class DriftCorrector {
    private static final Logger LOG = LoggerFactory.getLogger(DriftCorrector.class);

    /**
     * Delay that collects related changes: an edit often takes several requests, and a deletion removes the objects of
     * a component one by one.
     */
    private static final long BATCH_MILLIS = 200;

    private static final String NOT_PUT_BACK = EventReasons.NOT_PUT_BACK;

    /** Time for which a correction is shown in the reports. */
    private static final long NOTE_MILLIS = 60_000;

    /**
     * How long a component's reports warn that its command was meant to adopt existing objects but found none. The
     * value equals the default deadline for a component to start, so that {@code publish --wait} sees the warning.
     */
    private static final long START_MILLIS = 600_000;

    private final DriftDetector detector = new DriftDetector();
    private final Map<ComponentKey, DriftCorrectionLimiter> putBacks = new TreeMap<>();
    private final Set<ComponentKey> due = new HashSet<>();
    private final Map<ComponentKey, Note> notes = new TreeMap<>();

    /** Stamp with which each component was last applied. */
    private final Map<ComponentKey, Stamp> stamps = new TreeMap<>();

    private final ObservedCluster observed;
    private final AgentTaskExecutor threads;
    private final Clock clock;
    private final Consumer<ComponentKey> putBack;
    private final Consumer<ComponentKey> recheck;

    /**
     * Note that is added to the reports of a component.
     *
     * @param at when the drift was found, in milliseconds
     */
    record Note(String reason, String message, long at) {}

    /**
     * Creates the corrector.
     *
     * @param putBack executes the component's newest command again, unless it is already being executed
     * @param recheck reports the component's state, if the state has changed
     */
    DriftCorrector(
            ObservedCluster observed,
            AgentTaskExecutor threads,
            Clock clock,
            Consumer<ComponentKey> putBack,
            Consumer<ComponentKey> recheck) {
        this.observed = observed;
        this.threads = threads;
        this.clock = clock;
        this.putBack = putBack;
        this.recheck = recheck;
    }

    void onObserved(ObjectRef ref, ObjectFingerprint fingerprint) {
        drifted(detector.onObserved(ref, fingerprint));
    }

    void onDeleted(ObjectRef ref, long version) {
        drifted(detector.onDeleted(ref, version));
    }

    private void drifted(@Nullable ComponentKey component) {
        if (component != null && due.add(component)) {
            DriftCorrectionLimiter past = putBacks.getOrDefault(component, new DriftCorrectionLimiter());
            threads.later(Math.max(BATCH_MILLIS, past.waitMillis(clock.millis())), () -> {
                due.remove(component);
                if (detector.drifted(component)) {
                    putBack.accept(component);
                }
            });
        }
    }

    /**
     * Returns the inventory entry without the objects that are not expected to exist. These are Jobs that have already
     * run and were deleted, and objects whose kind the cluster no longer serves.
     */
    ComponentEntry expected(ComponentKey component, ComponentEntry entry) {
        return entry.withObjects(entry.objects().stream()
                .filter(ref -> entry.hasCreatedJob(ref)
                        ? observed.workload(ref) != null || !detector.isGone(ref)
                        : !detector.isLeftOut(component, ref))
                .toList());
    }

    /** Returns whether another application owns this object, or is waiting to apply it. */
    boolean isOwnedByOtherApplication(ComponentKey component, ObjectRef ref) {
        return detector.isOwnedByOtherApplication(component, ref);
    }

    /** Called when the execution of a command begins. */
    void onApplyStarted(Command command) {
        detector.onApplyStarted(command.component(), Reconciler.refs(command));
    }

    /** Called when a command has succeeded. From now on the resulting objects are the expected state. */
    void applied(Command command, CommandOutcome outcome) {
        ComponentKey component = command.component();
        List<String> found = new ArrayList<>(outcome.found());
        List<ObjectRef> madeAnew = detector.applied(component, outcome.left());
        // recreated objects count as drift only if the stamp is unchanged: a command with a newer stamp may itself have
        // recreated objects that could not be updated
        if (command.stamp().equals(stamps.put(component, command.stamp()))) {
            madeAnew.forEach(ref -> found.add(ref.text() + " had been deleted"));
        }
        outcome.left().keySet().forEach(observed::follow);
        if (outcome.phase() == CommandOutcome.Phase.ObjectsGone) {
            observed.forgetFinished(ObjectLabels.owner(component));
        }
        if (outcome.left().isEmpty()) {
            putBacks.remove(component);
            notes.remove(component);
            stamps.remove(component);
        } else if (!found.isEmpty()) {
            noteCorrected(component, String.join("; ", found));
        }
        if (Command.NOTHING_ADOPTED.equals(outcome.reason())) {
            Note note = new Note(Command.NOTHING_ADOPTED, String.valueOf(outcome.message()), clock.millis());
            notes.put(component, note);
            threads.later(START_MILLIS, () -> forget(component, note));
        }
        noteNotPutBack(component, String.join("; ", outcome.kept()));
        drifted(detector.drifted(component) ? component : null);
    }

    private void noteCorrected(ComponentKey component, String found) {
        long now = clock.millis();
        DriftCorrectionLimiter past = putBacks.computeIfAbsent(component, c -> new DriftCorrectionLimiter());
        past.recordCorrection(now);
        boolean contested = past.isContested(now);
        Note note = contested
                ? new Note(
                        EventReasons.CONTESTED,
                        found + "; it was put back and is changed again and again, so that it will be put back less and"
                                + " less often",
                        now)
                : new Note(EventReasons.DRIFT_CORRECTED, found + "; it was put back", now);
        LOG.warn("drift component={} reason={} found={}", component, note.reason(), found);
        notes.put(component, note);
        threads.later(contested ? DriftCorrectionLimiter.quietMillis() : NOTE_MILLIS, () -> forget(component, note));
    }

    /** Records in the component's note which objects could not be restored. The note stays until that list changes. */
    private void noteNotPutBack(ComponentKey component, String kept) {
        Note last = notes.get(component);
        String told = last != null && last.reason().equals(NOT_PUT_BACK) ? last.message() : "";
        if (kept.isEmpty() && !told.isEmpty()) {
            notes.remove(component);
        } else if (!kept.equals(told)) {
            LOG.warn("drift component={} reason={} found={}", component, NOT_PUT_BACK, kept);
            notes.put(component, new Note(NOT_PUT_BACK, kept, clock.millis()));
        }
    }

    private void forget(ComponentKey component, Note told) {
        if (told.equals(notes.get(component))) {
            notes.remove(component);
            recheck.accept(component);
        }
    }

    /** Returns the note to add to the reports of a component; null = there is none. */
    @Nullable
    Note note(ComponentKey component) {
        return notes.get(component);
    }
}
