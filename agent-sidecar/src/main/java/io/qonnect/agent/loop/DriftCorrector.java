package io.qonnect.agent.loop;

import io.qonnect.agent.drift.DriftCorrectionLimiter;
import io.qonnect.agent.drift.DriftDetector;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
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
 * executing its newest command again, so a correction never does more than that command. Used only in the event loop's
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

    /** Time for which a component's reports mention that changes by others were reverted. */
    private static final long NOTICE_MILLIS = 60_000;

    /**
     * How long a component's reports warn that its command was meant to adopt existing objects but found none. The
     * value equals the default deadline for a component to start, so that {@code publish --wait} sees the warning.
     */
    private static final long ADOPTION_WARNING_MILLIS = 600_000;

    private final DriftDetector detector = new DriftDetector();
    private final Map<ComponentKey, DriftCorrectionLimiter> correctionLimiters = new TreeMap<>();
    private final Set<ComponentKey> due = new HashSet<>();
    private final Map<ComponentKey, DriftNotice> notices = new TreeMap<>();

    /** Identifies the last command applied for each component, to tell a repeated command from a new one. */
    private final Map<ComponentKey, Stamp> stamps = new TreeMap<>();

    private final LoopContext loop;
    private final Consumer<ComponentKey> correctDrift;

    /**
     * Notice about changes by others that is added to the reports of a component.
     *
     * @param at when the drift was found, in milliseconds
     */
    record DriftNotice(String reason, String message, long at) {}

    /**
     * Creates the corrector.
     *
     * @param correctDrift executes the component's newest command again, unless it is already being executed
     */
    DriftCorrector(LoopContext loop, Consumer<ComponentKey> correctDrift) {
        this.loop = loop;
        this.correctDrift = correctDrift;
    }

    void onObserved(ObjectRef ref, ObjectFingerprint fingerprint) {
        drifted(detector.onObserved(ref, fingerprint));
    }

    void onDeleted(ObjectRef ref, long version) {
        drifted(detector.onDeleted(ref, version));
    }

    private void drifted(@Nullable ComponentKey component) {
        if (component != null && due.add(component)) {
            DriftCorrectionLimiter limiter = correctionLimiters.getOrDefault(component, new DriftCorrectionLimiter());
            loop.tasks()
                    .later(
                            Math.max(
                                    BATCH_MILLIS,
                                    limiter.waitMillis(loop.clock().millis())),
                            () -> {
                                due.remove(component);
                                if (detector.drifted(component)) {
                                    correctDrift.accept(component);
                                }
                            });
        }
    }

    /**
     * Returns the inventory entry without the objects that are not expected to exist. These are Jobs that have already
     * run and were deleted, objects whose kind the cluster no longer serves, and objects of earlier versions.
     */
    InventoryEntry expected(ComponentKey component, InventoryEntry entry) {
        Set<String> dropped = entry.details().stillInUse();
        return entry.withObjects(entry.objects().stream()
                .filter(ref -> !dropped.contains(ref.id()))
                .filter(ref -> entry.hasCreatedJob(ref)
                        ? loop.observed().workload(ref) != null || !detector.isGone(ref)
                        : !detector.isLeftOut(component, ref))
                .toList());
    }

    /** Returns whether another application owns this object, or is waiting to apply it. */
    boolean isOwnedByOtherApplication(ComponentKey component, ObjectRef ref) {
        return detector.isOwnedByOtherApplication(component, ref);
    }

    /** Starts tracking a command's objects before they are applied, so that no change by others is missed. */
    void onApplyStarted(Command command) {
        detector.onApplyStarted(command.component(), KubeObjects.refsOf(command));
    }

    /**
     * Makes the result of a successful command the expected state of its objects. Changes by others that the command
     * reverted, or failed to revert, are noted for the component's reports.
     */
    void applied(Command command, CommandOutcome outcome) {
        ComponentKey component = command.component();
        List<String> found = new ArrayList<>(outcome.found());
        List<String> emptied = new ArrayList<>();
        List<ObjectRef> recreated = detector.applied(component, outcome.left());
        // a recreated object shows a deletion by others only if the same command ran again: a new command may itself
        // recreate objects that cannot be updated
        if (command.stamp().equals(stamps.put(component, command.stamp())) && !command.paused()) {
            recreated.forEach(
                    ref -> (VolumeClaimManager.isClaim(ref) ? emptied : found).add(ref.text() + " had been deleted"));
        }
        outcome.left().keySet().forEach(loop.observed()::ensureWatched);
        if (outcome.phase() == CommandOutcome.Phase.ObjectsGone) {
            loop.observed().forgetFinished(OwnershipLabeler.owner(component));
        }
        if (outcome.left().isEmpty()) {
            correctionLimiters.remove(component);
            notices.remove(component);
            stamps.remove(component);
        } else if (!found.isEmpty() || !emptied.isEmpty()) {
            recordCorrected(component, found, emptied);
        }
        if (Command.NOTHING_ADOPTED.equals(outcome.reason())) {
            DriftNotice notice = new DriftNotice(
                    Command.NOTHING_ADOPTED,
                    String.valueOf(outcome.message()),
                    loop.clock().millis());
            notices.put(component, notice);
            loop.tasks().later(ADOPTION_WARNING_MILLIS, () -> forget(component, notice));
        }
        recordUncorrected(component, String.join("; ", outcome.kept()));
        drifted(detector.drifted(component) ? component : null);
    }

    private void recordCorrected(ComponentKey component, List<String> found, List<String> emptied) {
        long now = loop.clock().millis();
        DriftCorrectionLimiter limiter =
                correctionLimiters.computeIfAbsent(component, c -> new DriftCorrectionLimiter());
        limiter.recordCorrection(now);
        boolean contested = limiter.isContested(now);
        List<String> sentences = new ArrayList<>();
        if (!found.isEmpty()) {
            sentences.add(String.join("; ", found) + "; it was put back"
                    + (contested
                            ? " and is changed again and again, so that it will be put back less and less often"
                            : ""));
        }
        emptied.forEach(claim -> sentences.add(claim + ", and the new PVC does not have its data"));
        DriftNotice notice = new DriftNotice(
                contested ? EventReasons.CONTESTED : EventReasons.DRIFT_CORRECTED, String.join(". ", sentences), now);
        LOG.warn("drift component={} reason={} found={}", component, notice.reason(), notice.message());
        notices.put(component, notice);
        loop.tasks()
                .later(
                        contested ? DriftCorrectionLimiter.quietMillis() : NOTICE_MILLIS,
                        () -> forget(component, notice));
    }

    /**
     * Records in the component's drift notice which objects could not be restored. The notice stays until that list
     * changes.
     */
    private void recordUncorrected(ComponentKey component, String kept) {
        DriftNotice last = notices.get(component);
        String lastNotice = last != null && last.reason().equals(NOT_PUT_BACK) ? last.message() : "";
        if (kept.isEmpty() && !lastNotice.isEmpty()) {
            notices.remove(component);
        } else if (!kept.equals(lastNotice)) {
            LOG.warn("drift component={} reason={} found={}", component, NOT_PUT_BACK, kept);
            notices.put(
                    component, new DriftNotice(NOT_PUT_BACK, kept, loop.clock().millis()));
        }
    }

    private void forget(ComponentKey component, DriftNotice lastNotice) {
        if (lastNotice.equals(notices.get(component))) {
            notices.remove(component);
            loop.recheck(component);
        }
    }

    /** Returns the drift notice to add to the reports of a component; null = there is none. */
    @Nullable
    DriftNotice noticeFor(ComponentKey component) {
        return notices.get(component);
    }
}
