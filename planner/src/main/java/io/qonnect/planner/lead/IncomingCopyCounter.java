package io.qonnect.planner.lead;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.input.MoveQueueKey;
import io.qonnect.planner.copies.input.MoveReason;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the components that are moving to each cluster and still starting there, for {@link MoveLimiter}. A component
 * stops counting once it is Available in the new cluster, because the rest of the move is only waiting. The count is
 * derived from decisions and reports, so a new lead gets the same result.
 */
final class IncomingCopyCounter {
    private final Decision decision;
    private final Map<String, Map<String, Failure>> failures;
    private final PlanningContext context;

    private IncomingCopyCounter(
            Decision decision, Map<String, Map<String, Failure>> failures, PlanningContext context) {
        this.decision = decision;
        this.failures = failures;
        this.context = context;
    }

    /**
     * Counts an application's moving components by destination cluster and {@link MoveReason}. Every move counts
     * towards the limit for optional moves ({@code Offer}). A move out of a draining cluster also counts towards the
     * limit for drains ({@code Drain}). Drains can thus delay optional moves, but optional moves never delay drains.
     *
     * @param failures why components failed, by component and then by cluster
     */
    static Map<MoveQueueKey, Integer> of(
            @Nullable Decision decision, Map<String, Map<String, Failure>> failures, PlanningContext context) {
        return decision == null ? Map.of() : new IncomingCopyCounter(decision, failures, context).count();
    }

    private Map<MoveQueueKey, Integer> count() {
        Map<Slot, List<Copy>> copies = decision.copies().stream().collect(Collectors.groupingBy(Copy::slot));
        Map<MoveQueueKey, Integer> permits = new TreeMap<>();
        for (ClusterChoice choice : decision.choices()) {
            List<String> origins = origins(choice, copies.getOrDefault(choice.slot(), List.of()));
            if (!origins.isEmpty()) {
                permits.merge(new MoveQueueKey(MoveReason.Offer, choice.cluster()), 1, Integer::sum);
            }
            if (origins.stream().anyMatch(origin -> context.leaving(origin).isPresent())) {
                permits.merge(new MoveQueueKey(MoveReason.Drain, choice.cluster()), 1, Integer::sum);
            }
        }
        return permits.isEmpty() || decision.copies().stream().anyMatch(this::isPaused) ? Map.of() : permits;
    }

    /**
     * Returns the clusters that a component is leaving; empty = the component has arrived, or is not moving. A failover
     * from a lost cluster does not count as a move.
     */
    private List<String> origins(ClusterChoice choice, List<Copy> copies) {
        if (copies.stream().anyMatch(copy -> copy.state() == CopyState.Stranded || hasArrived(copy, choice))) {
            return List.of();
        }
        List<String> origins = copies.stream()
                .filter(copy -> LastMoveTracker.isOldWithPods(copy, choice))
                .map(Copy::cluster)
                .toList();
        String previous = choice.previous();
        return origins.isEmpty() && previous != null && isBetweenClusters(choice, copies) ? List.of(previous) : origins;
    }

    private boolean hasArrived(Copy copy, ClusterChoice choice) {
        if (!copy.cluster().equals(choice.cluster()) || !copy.state().runs()) {
            return false;
        }
        ObservedCopy observed = copy.state() == CopyState.Preparing ? seen(copy) : null;
        return copy.state() != CopyState.Preparing
                || (observed != null && observed.condition() == CopyCondition.Available);
    }

    /**
     * Whether a component that must never run twice has stopped in its old cluster and does not serve in its new one
     * yet. Returns false if the component failed in the new cluster, because it may never serve there.
     */
    private boolean isBetweenClusters(ClusterChoice choice, List<Copy> copies) {
        return !failures.getOrDefault(choice.component(), Map.of()).containsKey(choice.cluster())
                && copies.stream().anyMatch(copy -> copy.graceSeconds() != null)
                && decision.pending(choice.component()) == null
                && copies.stream()
                        .filter(copy -> copy.cluster().equals(choice.cluster()))
                        .allMatch(copy -> copy.state() == CopyState.Preparing);
    }

    /**
     * Whether a copy waits for an image pull, a build, a new node or a paused roll-out, or is finishing its last Jobs.
     * Such a wait may be long and may hold up the application's other copies. Meanwhile the application does not count
     * towards the limit on simultaneous moves, so that other applications can move.
     */
    private boolean isPaused(Copy copy) {
        ObservedCopy observed = seen(copy);
        return observed != null
                && (observed.history().pausedSince() != null || observed.work().isFinishing());
    }

    private @Nullable ObservedCopy seen(Copy copy) {
        AppKey key = decision.application();
        ObservedCopy observed = key == null ? null : context.observed(copy.cluster(), key.component(copy.component()));
        return observed == null || observed.stamp().isBelow(copy.stamp()) ? null : observed;
    }
}
