package io.qonnect.planner.lead;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.StateTimestamps;
import io.qonnect.planner.copies.draft.StrayCopy;
import io.qonnect.planner.servicelevel.ServiceReadings;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Everything the lead knows about one application. */
final class AppState {
    final AppKey key;
    final StateTimestamps timestamps;
    final ServiceReadings readings = new ServiceReadings();
    int partition = -1;

    @Nullable
    Wish wish;

    /** Monotonic time at which the application spec (wish) was read. */
    long wishReadAt;

    @Nullable
    ScoreSheet sheet;

    /** The newest decision: effective, or appended in this leadership term and not yet read back. */
    @Nullable
    Decision decision;

    /** Clusters on which the newest generation failed, with the reason, by component. */
    Map<String, Map<String, String>> failures = Map.of();

    /** Whether an operator asked to retry components that were given up. Reset by the next decision. */
    boolean resumed;

    /**
     * Clusters that the application waits for: clusters that would have been chosen but cannot take the application
     * now.
     */
    Set<String> waitsFor = Set.of();

    /** Copies that clusters report as running although no decision places them there. */
    final Set<StrayCopy> strays = new HashSet<>();

    /**
     * Clusters that the Score stage was asked to omit from the score sheets of the newest application version, by
     * component.
     */
    Map<String, Set<String>> omittedClusters = Map.of();

    /** Generation and profile offset of the score sheet for which a rescore was last requested. */
    String rescoredSheet = "";

    /** Generation for which a DecisionTooLarge event was emitted; -1 = none. */
    long tooLargeGeneration = -1;

    /** Tracing context of the newest input about the application. */
    @Nullable
    String trace;

    AppState(AppKey key, long nanos) {
        this.key = key;
        this.timestamps = new StateTimestamps(nanos);
    }

    /** Remembers the trace of an input about the application. */
    void causedBy(InputArrival arrival) {
        if (arrival.trace() != null) {
            trace = arrival.trace();
        }
    }

    /**
     * Records a component that a cluster reports as running. Returns whether no decision places the component there.
     */
    boolean addIfStray(StrayCopy copy) {
        boolean stray = !isDecided(copy);
        if (stray) {
            strays.add(copy);
        }
        return stray;
    }

    boolean isDecided(StrayCopy copy) {
        Decision last = decision;
        return last != null && last.copy(copy.component(), copy.cluster()) != null;
    }

    /**
     * Whether the newest application version (wish) has yet to be read: no version is known, or the score sheet was
     * computed from a newer version.
     */
    boolean awaitsWish() {
        return wish == null || (sheet != null && sheet.generation() > wish.generation());
    }

    /** Whether the application is deleted and no copy of it is left. */
    boolean isFullyDeleted() {
        return decision == null && wish != null && wish.deleted() && strays.isEmpty();
    }
}
