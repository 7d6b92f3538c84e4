package io.qonnect.agent.loop;

import io.qonnect.agent.drift.DriftDetector;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.drift.PutBackLimiter;
import io.qonnect.agent.inventory.ComponentEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.reconcile.ObjectLabels;
import io.qonnect.agent.reconcile.Outcome;
import io.qonnect.agent.reconcile.Reconciler;
import io.qonnect.kb.command.Command;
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
 * Restores components that others have changed, and notes what was found. It does so by executing the newest command
 * again, so it can never do more than that command says. Used only in the loop's thread.
 */
final class DriftCorrector {
    private static final Logger LOG = LoggerFactory.getLogger(DriftCorrector.class);

    /**
     * Delay that collects related changes: an edit often takes several requests, and a deletion removes the objects of
     * a component one by one.
     */
    private static final long BATCH_MILLIS = 200;

    private static final String NOT_PUT_BACK = "NotPutBack";

    /** Time for which a correction is shown in the reports. */
    private static final long NOTE_MILLIS = 60_000;

    /** Time for which a note on a start is shown: the default start deadline, so that `publish --wait` sees the note. */
    private static final long START_MILLIS = 600_000;

    private final DriftDetector detector = new DriftDetector();
    private final Map<ComponentKey, PutBackLimiter> putBacks = new TreeMap<>();
    private final Set<ComponentKey> due = new HashSet<>();
    private final Map<ComponentKey, Note> notes = new TreeMap<>();

    /** Stamp with which each component was last applied. */
    private final Map<ComponentKey, Stamp> stamps = new TreeMap<>();

    private final ObservedCluster watched;
    private final Threads threads;
    private final Clock clock;
    private final Consumer<ComponentKey> putBack;
    private final Consumer<ComponentKey> look;

    /**
     * Note that is added to the reports of a component.
     *
     * @param at when the drift was found, in milliseconds
     */
    record Note(String reason, String message, long at) {}

    /**
     * @param putBack executes the component's newest command again, unless it is already being executed
     * @param look reports the component's state, if the state has changed
     */
    DriftCorrector(
            ObservedCluster watched,
            Threads threads,
            Clock clock,
            Consumer<ComponentKey> putBack,
            Consumer<ComponentKey> look) {
        this.watched = watched;
        this.threads = threads;
        this.clock = clock;
        this.putBack = putBack;
        this.look = look;
    }

    void sighted(ObjectRef ref, ObjectFingerprint mark) {
        drifted(detector.sighted(ref, mark));
    }

    void vanished(ObjectRef ref, long version) {
        drifted(detector.vanished(ref, version));
    }

    private void drifted(@Nullable ComponentKey component) {
        if (component != null && due.add(component)) {
            PutBackLimiter past = putBacks.getOrDefault(component, new PutBackLimiter());
            threads.later(Math.max(BATCH_MILLIS, past.waitMillis(clock.millis())), () -> {
                due.remove(component);
                if (detector.drifted(component)) {
                    putBack.accept(component);
                }
            });
        }
    }

    /**
     * Returns the entry without objects that are not expected to exist: Jobs that were created and are gone have had
     * their run, and objects of a kind that is no longer served cannot exist.
     */
    ComponentEntry expected(ComponentKey component, ComponentEntry entry) {
        return entry.withObjects(entry.objects().stream()
                .filter(ref -> entry.hasMade(ref)
                        ? watched.workload(ref) != null || !detector.isGone(ref)
                        : !detector.isLeftOut(component, ref))
                .toList());
    }

    /** Returns whether another application has this object, or waits for it. */
    boolean isOfAnother(ComponentKey component, ObjectRef ref) {
        return detector.isOfAnother(component, ref);
    }

    /** Called when the execution of a command begins. */
    void begins(Command command) {
        detector.begins(command.component(), Reconciler.refs(command));
    }

    /** Called when a command has succeeded. From now on the resulting objects are the expected state. */
    void applied(Command command, Outcome outcome) {
        ComponentKey component = command.component();
        List<String> found = new ArrayList<>(outcome.found());
        List<ObjectRef> madeAnew = detector.applied(component, outcome.left());
        // a command with a newer stamp may itself have replaced objects that could not be changed
        if (command.stamp().equals(stamps.put(component, command.stamp()))) {
            madeAnew.forEach(ref -> found.add(ref.text() + " had been deleted"));
        }
        outcome.left().keySet().forEach(watched::follow);
        if (outcome.phase() == Outcome.Phase.ObjectsGone) {
            watched.forgetFinished(ObjectLabels.owner(component));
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
        PutBackLimiter past = putBacks.computeIfAbsent(component, c -> new PutBackLimiter());
        past.done(now);
        boolean contested = past.isContested(now);
        Note note = contested
                ? new Note(
                        "Contested",
                        found + "; it was put back and is changed again and again, so that it will be put back less and"
                                + " less often",
                        now)
                : new Note("DriftCorrected", found + "; it was put back", now);
        LOG.warn("drift component={} reason={} found={}", component, note.reason(), found);
        notes.put(component, note);
        threads.later(contested ? PutBackLimiter.quietMillis() : NOTE_MILLIS, () -> forget(component, note));
    }

    /** Notes what could not be restored. The note stays until that changes. */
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
            look.accept(component);
        }
    }

    /** Returns the note to add to the reports of a component; null = there is none. */
    @Nullable
    Note note(ComponentKey component) {
        return notes.get(component);
    }
}
