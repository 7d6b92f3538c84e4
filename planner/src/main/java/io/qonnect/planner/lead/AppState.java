package io.qonnect.planner.lead;

import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.baseline.RolloutWishes;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.ComponentPods;
import io.qonnect.planner.copies.input.SealedComponents;
import io.qonnect.planner.copies.input.StateTimestamps;
import io.qonnect.planner.copies.input.StrayCopy;
import io.qonnect.planner.servicelevel.ServiceReadings;
import io.qonnect.planner.traffic.TrafficReadings;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Everything the lead knows about one application. */
final class AppState {
    final AppKey key;
    final StateTimestamps timestamps;
    final ServiceReadings readings = new ServiceReadings();
    final TrafficReadings traffic = new TrafficReadings();
    final PauseOrders pauseOrders = new PauseOrders();
    final RolloutOrders rolloutOrders = new RolloutOrders();
    final RolloutWishes rolloutWishes = new RolloutWishes();
    int partition = -1;

    @Nullable
    Wish wish;

    /** The claims that the components of {@link #wish} use; null = the wish is a deletion, or there is none. */
    @Nullable
    ClaimUsage claims;

    SealedComponents sealed = SealedComponents.NONE;
    ComponentPods pods = ComponentPods.NONE;

    /** Monotonic time at which the wish was read. */
    long wishReadAt;

    @Nullable
    ScoreSheet sheet;

    /** The newest decision on the application. It may be one that this lead has sent but not yet read back. */
    @Nullable
    Decision decision;

    /** Why the newest wish failed to run, by component and then by cluster. */
    Map<String, Map<String, Failure>> failures = Map.of();

    final ResumeOrders resumeOrders = new ResumeOrders();

    /**
     * The changes after which the application is planned again, such as room in a cluster that would have been chosen.
     */
    Set<AwaitedChange> waitsFor = Set.of();

    /** Copies that clusters report as running although no decision places them there. */
    final Set<StrayCopy> strays = new HashSet<>();

    /**
     * For each component, the clusters that could not take it. The lead has asked for a {@link ScoreSheet} without
     * them, so that the sheet's limited list has room for other clusters.
     */
    Map<String, Set<String>> omittedClusters = Map.of();

    /** Identifies the {@link ScoreSheet} whose replacement was last requested, to avoid repeating the request. */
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

    /** Returns the wish that was last rolled out completely; null = there is none. */
    @Nullable
    Wish baseline() {
        return rolloutWishes.baselineAfter(decision);
    }

    /** Remembers the trace of an input about the application. */
    void recordCause(InputArrival arrival) {
        if (arrival.trace() != null) {
            trace = arrival.trace();
        }
    }

    /**
     * Remembers a running component as stray if the newest decision does not place it in the reporting cluster. Returns
     * whether it is stray.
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
     * Whether the newest wish has yet to be read: no version is known, or the score sheet was computed from a newer
     * version.
     */
    boolean awaitsWish() {
        return wish == null || (sheet != null && sheet.generation() > wish.generation());
    }

    /** Whether the application is deleted and no copy of it is left. */
    boolean isFullyDeleted() {
        return decision == null && wish != null && wish.deleted() && strays.isEmpty();
    }
}
