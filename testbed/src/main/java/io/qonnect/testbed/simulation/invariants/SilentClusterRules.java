package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks how one lead replica judges silent clusters, based on the reports that the replica has read since its start. A
 * cluster may count as lost only after it was silent for long enough while the lead was running. No cluster may count
 * as lost while most clusters are silent at once. No new {@link Copy} may be placed on a cluster that is silent or has
 * just returned. All times are simulated time in ns.
 */
public final class SilentClusterRules {
    private static final long NEVER = -1;

    /**
     * Factor by which the silence timeout {@code lostAfter} grows after an agent has announced its shutdown. The next
     * agent may need the extra time to start on another node.
     */
    private static final long SHUTDOWN_TIMEOUT_FACTOR = 6;

    /**
     * Deadline by which the lead must have detected a lost cluster, as a multiple of the silence timeout
     * {@code lostAfter}. Late reports can stretch detection to four timeouts, and the rest is a margin for the lead to
     * react.
     */
    private static final long DETECTION_DEADLINE_FACTOR = 6;

    private final String lead;
    private final long suspectedAfter;
    private final long lostAfter;
    private final long returningFor;
    private final double massShare;
    private final Map<String, ObservedCluster> views = new TreeMap<>();
    private long lastTickAt = NEVER;
    private Predicate<String> isSite = cluster -> false;
    private long awakeSince;
    private long leadsSince = NEVER;

    /** The silent cluster if there is exactly one; null = none or several. */
    private @Nullable String onlySilent;

    private long onlySilentSince;

    /** The lead's view of one cluster. */
    private static final class ObservedCluster {
        /**
         * Whether the last node report showed a ready node. Heartbeats of a cluster without a ready node are ignored.
         */
        boolean ready = true;

        long lastHeartbeatAt = NEVER;

        /** Whether the last heartbeat announced a shutdown of the agent. */
        boolean awaitsAgent;

        boolean lost;

        /** Whether the lead is known not to have read a registration of the cluster yet. */
        boolean unregistered;

        /** Whether the last heartbeat was read before the registration. Its age then includes pauses of the lead. */
        boolean heardUnregistered;

        /**
         * Whether the cluster was ever silent long enough to count as lost. Tracked separately from {@code lost},
         * because a standby replica emits no event about a lost cluster.
         */
        boolean missed;

        /**
         * Whether the cluster sent a heartbeat after it had been silent long enough to count as lost. The lead may
         * avoid such a cluster for a while, and this checker does not know for how long.
         */
        boolean doubtful;

        /** Time of the first heartbeat after the cluster was lost. */
        long returnedAt = NEVER;
    }

    public SilentClusterRules(String lead, LeadCoreSettings times, Collection<String> clusters) {
        this.lead = lead;
        suspectedAfter = times.liveness().suspectedAfter();
        lostAfter = times.liveness().lostAfter();
        returningFor = times.liveness().returningFor();
        massShare = times.liveness().massShare();
        clusters.forEach(c -> views.put(c, new ObservedCluster()));
    }

    /**
     * Checks that the lead is not overdue in declaring a silent cluster lost. Called when the lead checks its timers. A
     * long gap between two calls means that the lead itself was paused, so the clusters' silence is counted from zero
     * again.
     */
    public void onTick(long now, boolean leads) {
        if (lastTickAt == NEVER || now - lastTickAt >= lostAfter / 2) {
            awakeSince = now;
            onlySilent = null;
        }
        lastTickAt = now;
        leadsSince = !leads ? NEVER : leadsSince == NEVER ? now : leadsSince;
        views.forEach((cluster, view) -> view.missed |= silent(cluster, now) >= lostAfter);
        checkLossIsDetected(now);
    }

    /**
     * Records the heartbeat or the node readiness in a report that the lead has read.
     *
     * @param old whether the report was already in the topic when the lead started; such a report does not show that
     *     the cluster is alive now
     */
    public void onReport(String cluster, Report report, boolean old, long now) {
        ObservedCluster view = view(cluster);
        if (report.heartbeat() != null && !old) {
            view.awaitsAgent = report.heartbeat().stopping();
        }
        if (report.node() != null) {
            view.ready = report.node().ready();
        } else if (report.heartbeat() != null && view.ready && !old) {
            view.doubtful |= view.missed;
            view.lastHeartbeatAt = now;
            view.heardUnregistered = view.unregistered;
            if (view.lost) {
                returns(view, now);
            }
        }
    }

    /** Records whether the lead has read the registration of a cluster that joins late. It watches no cluster before that. */
    public void setRegistered(String cluster, boolean registered) {
        view(cluster).unregistered = !registered;
    }

    /** Sets the test for sites that have nothing but {@code All} copies, which the count of mass failures leaves out. */
    public void setSiteTest(Predicate<String> isSite) {
        this.isSite = isSite;
    }

    private static void returns(ObservedCluster view, long now) {
        view.lost = false;
        view.returnedAt = now;
    }

    /** Tracks which clusters the lead declares lost or returning, and checks that it declares no loss too early. */
    public void onEvent(Event event, long now) {
        String cluster = event.cluster();
        if (cluster != null) {
            switch (event.reason()) {
                case EventReasons.CLUSTER_LOST -> lost(cluster, now);
                case EventReasons.CLUSTER_RETURNING -> returns(view(cluster), now);
                default -> {}
            }
        }
    }

    private void lost(String cluster, long now) {
        ObservedCluster view = view(cluster);
        if (view.lastHeartbeatAt == NEVER) {
            // the cluster never sent a heartbeat, so its first heartbeat will not count as a return from being lost
            return;
        }
        if (leadsSince != NEVER && !view.heardUnregistered) {
            InvariantViolation.unless(
                    silent(cluster, now) >= (view.awaitsAgent ? SHUTDOWN_TIMEOUT_FACTOR : 1) * lostAfter,
                    Invariant.Silence,
                    "%s counts %s as lost, which it has missed for %d ms",
                    lead,
                    cluster,
                    silent(cluster, now) / DiscreteEventEngine.MS);
            long silent = views.entrySet().stream()
                    .filter(e -> !isSite.test(e.getKey())
                            && isCertainlyAlive(e.getValue())
                            && silent(e.getKey(), now) >= lostAfter)
                    .count();
            long all = views.values().stream().filter(e -> !e.lost).count();
            InvariantViolation.unless(
                    isSite.test(cluster) || silent < 2 || silent <= massShare * all,
                    Invariant.Silence,
                    "%s counts %s as lost, though %d of %d are silent at once",
                    lead,
                    cluster,
                    silent,
                    all);
        }
        view.lost = true;
        view.returnedAt = NEVER;
    }

    /**
     * Whether the lead certainly counts the cluster as alive: a heartbeat arrived while this replica was leading, and
     * the cluster is neither lost nor possibly returning.
     */
    private boolean isCertainlyAlive(ObservedCluster view) {
        return view.lastHeartbeatAt >= leadsSince && !view.lost && !view.doubtful && !view.unregistered;
    }

    private void checkLossIsDetected(long now) {
        List<String> silent = views.keySet().stream()
                .filter(c -> !view(c).lost && !view(c).unregistered && silent(c, now) >= suspectedAfter)
                .toList();
        String one = silent.size() == 1 ? silent.get(0) : null;
        if (!Objects.equals(one, onlySilent)) {
            onlySilent = one;
            onlySilentSince = now;
        }
        boolean overdue = one != null
                && leadsSince != NEVER
                && view(one).lastHeartbeatAt >= leadsSince
                && now - onlySilentSince
                        >= (view(one).awaitsAgent ? SHUTDOWN_TIMEOUT_FACTOR : 1)
                                * DETECTION_DEADLINE_FACTOR
                                * lostAfter;
        InvariantViolation.unless(
                !overdue,
                Invariant.Silence,
                "%s has not heard %s alone for %d ms, and does not count it as lost",
                lead,
                String.valueOf(one),
                (now - onlySilentSince) / DiscreteEventEngine.MS);
    }

    /**
     * Checks that a decision starts nothing in a cluster that is lost, has been silent for too long, or has only just
     * returned.
     *
     * @param before the application's previous decision as the lead knows it; empty = the application did not exist
     */
    public void checkDecision(Optional<Decision> before, Decision after, long now) {
        for (Copy copy : after.copies()) {
            // check only copies that start new workloads; a copy that takes over running objects starts nothing in its
            // cluster
            if (copy.state() != CopyState.Preparing
                    || copy.slot().isSite()
                    || before.filter(b ->
                                    runs(b, copy) || CopyTransitionChecker.takesOver(b, after, copy, CopyState::runs))
                            .isPresent()) {
                continue;
            }
            ObservedCluster view = view(copy.cluster());
            InvariantViolation.unless(
                    !view.lost && silent(copy.cluster(), now) < lostAfter,
                    Invariant.Silence,
                    "%s starts %s in %s, which it has missed for %d ms",
                    after.stamp(),
                    copy.component(),
                    copy.cluster(),
                    silent(copy.cluster(), now) / DiscreteEventEngine.MS);
            InvariantViolation.unless(
                    view.returnedAt == NEVER || now - view.returnedAt >= returningFor,
                    Invariant.Silence,
                    "%s starts %s in %s, which was lost until %d ms ago",
                    after.stamp(),
                    copy.component(),
                    copy.cluster(),
                    (now - view.returnedAt) / DiscreteEventEngine.MS);
        }
    }

    private static boolean runs(Decision decision, Copy copy) {
        return decision.copies().stream()
                .anyMatch(c -> c.component().equals(copy.component())
                        && c.cluster().equals(copy.cluster())
                        && c.state() != CopyState.Retired);
    }

    /** Returns how long the cluster has been silent while the lead was running. */
    private long silent(String cluster, long now) {
        return now - Math.max(view(cluster).lastHeartbeatAt, awakeSince);
    }

    private ObservedCluster view(String cluster) {
        return Objects.requireNonNull(views.get(cluster), cluster);
    }
}
