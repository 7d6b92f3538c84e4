package io.qonnect.planner.liveness;

import io.qonnect.planner.liveness.LivenessChange.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the liveness of clusters ({@code Alive -> Suspected -> Lost -> Returning -> Alive}) from the monotonic times
 * at which their heartbeats were received. A heartbeat that reports an unresponsive API server or no ready node counts
 * as silence, because such a cluster cannot run new pods. A cluster without any heartbeat starts as Suspected. No I/O;
 * not thread safe.
 *
 * <p>The timeout until Lost is extended in four cases. First, while heartbeats of live clusters arrive late
 * ({@link HeartbeatDelayTracker}). Second, while the reports of a Suspected cluster cannot be read ({@link #readTo}),
 * so that a broker failure does not make clusters Lost. Third, after an agent has announced a clean shutdown
 * ({@link #awaitAgent}). Fourth, while a control plane restarts ({@link #markUnanswered}, {@link #markUnready}).
 *
 * <p>Two mechanisms prevent needless moves: the {@link FailoverCircuitBreaker}, and the hold time, for which a returned
 * cluster must send heartbeats before it is Alive again. Each loss doubles the hold time, up to sixteenfold. A long
 * period without a loss resets the hold time.
 */
public final class ClusterLivenessTracker {

    /**
     * A cluster's earlier losses are forgotten once it has stayed up for this many times
     * {@link LivenessTimeouts#returningFor}.
     */
    private static final int QUIET_PERIOD_FACTOR = 32;

    /** How long losses delay moves for a gain, as a multiple of {@link LivenessTimeouts#quietFor}: six hours by default. */
    private static final int MEMORY_FACTOR = 72;

    /**
     * How long nodes may be unready after their API server has returned. A kubelet compares its status every 10 s with
     * the Node in its cache, and the watch behind that cache waits up to 60 s before it reconnects.
     */
    private static final long NODE_REPORT_TIMEOUT = Duration.ofSeconds(90).toNanos();

    private final LivenessTimeouts times;
    private final Map<String, ClusterLiveness> members = new TreeMap<>();
    private final DeadlineQueue<String> deadlines = new DeadlineQueue<>();
    private final HeartbeatDelayTracker heartbeatDelays;
    private final FailoverCircuitBreaker stop;

    /**
     * Factor by which the timeout until Lost is extended after an agent shut down cleanly. The cluster keeps running,
     * but the next agent may need time to pull its image, for example when the agent's node is drained.
     */
    private static final int NEXT_AGENT_FACTOR = 6;

    /**
     * Time until which decisions wait for fresh heartbeats after this process has started. Replayed heartbeats do not
     * show whether a cluster is still alive.
     */
    private long unsureUntil = Long.MIN_VALUE;

    /**
     * Creates a tracker.
     *
     * @param isOnlySite whether a cluster has copies, and all of them are of components with {@code clusters: All}
     */
    public ClusterLivenessTracker(LivenessTimeouts times, Predicate<String> isOnlySite) {
        this.times = times;
        this.heartbeatDelays = new HeartbeatDelayTracker(times.lostAfter(), isOnlySite);
        this.stop = new FailoverCircuitBreaker(times.massShare(), members, isOnlySite);
    }

    /** Starts to monitor a cluster, if it is not monitored yet. */
    public void add(String cluster, long nanos) {
        if (!members.containsKey(cluster)) {
            members.put(cluster, new ClusterLiveness(nanos));
            deadlines.set(cluster, nanos + times.lostAfter());
        }
    }

    /**
     * Declares a cluster Lost on an operator's word, whatever the {@link FailoverCircuitBreaker} says. Returns the end of a
     * mass failure, if the cluster was one of too many silent ones.
     */
    public List<LivenessChange> declareLost(String cluster, long nanos) {
        add(cluster, nanos);
        member(cluster).enter(ClusterState.Lost, nanos);
        deadlines.clear(cluster);
        heartbeatDelays.forget(cluster);
        List<LivenessChange> changes = new ArrayList<>();
        endMassFailure(changes, nanos);
        return changes;
    }

    /** Sets the interval of a quiet cluster's heartbeats, which lengthens its timeouts; 0 = the cluster is not quiet. */
    public void setQuietInterval(String cluster, long interval, long nanos) {
        add(cluster, nanos);
        member(cluster).quietInterval = interval;
    }

    private LivenessTimeouts timesOf(ClusterLiveness member) {
        return times.forInterval(member.quietInterval);
    }

    /** Stops monitoring a cluster. */
    public void forget(String cluster) {
        members.remove(cluster);
        deadlines.clear(cluster);
        heartbeatDelays.forget(cluster);
    }

    /**
     * Records a heartbeat that was written before this process started. It shows only that the cluster was once alive,
     * so the cluster is Suspected until a fresh heartbeat arrives.
     */
    public void markRemembered(String cluster, long nanos) {
        add(cluster, nanos);
        ClusterLiveness member = member(cluster);
        if (!member.state.receivesHeartbeats()) {
            // reset the state to Suspected, because the cluster may have been declared Lost while the log was still
            // being read
            member.enter(ClusterState.Suspected, nanos);
            member.hasSentHeartbeat = true;
            member.lastHeartbeatAt = nanos;
            member.wasQuiet = member.quietInterval > 0;
            deadlines.set(cluster, deadline(member, nanos));
            // Use the maximum, because calls are not ordered by time: when the monitoring of a cluster starts, its
            // earlier heartbeats are replayed with the times at which they were read.
            unsureUntil = Math.max(unsureUntil, nanos + times.suspectedAfter());
        }
    }

    /**
     * Whether this process still expects the first new heartbeat from a cluster that was alive before. Decisions wait
     * for that heartbeat.
     */
    public boolean awaitsFirstHeartbeat(long nanos) {
        return nanos < unsureUntil
                && members.values().stream()
                        .anyMatch(m -> m.hasSentHeartbeat && !m.wasQuiet && m.state == ClusterState.Suspected);
    }

    /**
     * Records that a cluster's agent cannot reach its API server. The cluster gets no new copies, but its pods may serve on,
     * so the timeout until Lost begins only when the patience is used up or the agent falls silent too.
     */
    public void markUnanswered(String cluster, long nanos, long patience) {
        markFailing(cluster, "the API server of " + cluster + " has not answered its agent", nanos);
        ClusterLiveness member = member(cluster);
        if (patience > 0 && nanos - member.lastHeartbeatAt < patience) {
            member.apiServerAwayAt = nanos;
            member.excusedAt = nanos;
        }
    }

    /**
     * Records that a cluster has no ready node. The cluster times out as if no heartbeat had arrived, but the events
     * name this cause. With a patience, the timeout begins only when the nodes have had time to report to an API server
     * that has returned, because Kubernetes marks a node as not ready if its lease expired in the meantime.
     */
    public void markUnready(String cluster, long nanos, long patience) {
        markFailing(cluster, cluster + " has had no ready node", nanos);
        ClusterLiveness member = member(cluster);
        if (nanos - member.apiServerAwayAt < Math.min(patience, NODE_REPORT_TIMEOUT)) {
            member.excusedAt = nanos;
        }
    }

    private void markFailing(String cluster, String what, long nanos) {
        add(cluster, nanos);
        member(cluster).recordFailure(what, nanos);
    }

    /**
     * Restarts a cluster's timeout after a healthy heartbeat. Returns the resulting state changes, such as Suspected to
     * Alive or Lost to Returning.
     */
    public List<LivenessChange> recordHeartbeat(String cluster, long nanos) {
        add(cluster, nanos);
        ClusterLiveness member = member(cluster);
        long silent = nanos - member.lastHeartbeatAt;
        boolean excused = member.wasExcused() || member.wasQuiet;
        member.wasQuiet = member.quietInterval > 0;
        member.lastHeartbeatAt = nanos;
        List<LivenessChange> changes = new ArrayList<>();
        if (!member.hasSentHeartbeat) {
            // first heartbeat: reset the loss count, because being declared Lost before the agent or the nodes were
            // ready was no real loss
            member.hasSentHeartbeat = true;
            member.losses = 0;
            member.enter(ClusterState.Alive, nanos);
            changes.add(new LivenessChange(Kind.Appeared, cluster, cluster + " is heard for the first time"));
        } else if (member.state != ClusterState.Lost && !member.awaitsAgent && !excused) {
            heartbeatDelays.recordGap(cluster, silent, nanos);
        }
        switch (member.state) {
            case Alive -> {}
            case Suspected -> {
                member.enter(ClusterState.Alive, nanos);
                changes.add(new LivenessChange(
                        Kind.Recovered, cluster, cluster + " is heard again after " + ClusterLiveness.text(silent)));
            }
            case Lost -> {
                member.enter(ClusterState.Returning, nanos);
                changes.add(new LivenessChange(
                        Kind.Returning,
                        cluster,
                        cluster + " is heard again after " + ClusterLiveness.text(silent)
                                + "; something new goes there after " + ClusterLiveness.text(holdTime(member))));
            }
            case Returning -> {
                if (silent >= timesOf(member).suspectedAfter()) {
                    member.since = nanos;
                } else if (nanos - member.since >= holdTime(member)) {
                    changes.add(settle(cluster, member, nanos));
                }
            }
        }
        deadlines.set(cluster, deadline(member, nanos));
        endMassFailure(changes, nanos);
        return changes;
    }

    /**
     * Sets whether the cluster's agent announced a clean shutdown. If so, the timeout until Lost is extended to give
     * the next agent time to start.
     */
    public void awaitAgent(String cluster, boolean stops) {
        ClusterLiveness member = members.get(cluster);
        if (member != null) {
            member.awaitsAgent = stops;
        }
    }

    /** Evaluates all timeouts up to the time {@code nanos}. */
    public List<LivenessChange> advance(long nanos) {
        List<LivenessChange> changes = new ArrayList<>();
        List<String> due = deadlines.takeDue(nanos);
        for (String cluster : due) {
            ClusterLiveness member = member(cluster);
            if (member.state == ClusterState.Alive
                    && nanos - member.lastHeartbeatAt >= timesOf(member).suspectedAfter()) {
                member.suspect(nanos);
                changes.add(new LivenessChange(
                        Kind.Suspected,
                        cluster,
                        member.silence(cluster, nanos, timesOf(member).suspectedAfter()) + "; nothing new goes there"));
            }
        }
        for (String cluster : due) {
            advance(cluster, member(cluster), nanos, changes);
        }
        return changes;
    }

    private void advance(String cluster, ClusterLiveness member, long nanos, List<LivenessChange> changes) {
        long silent = nanos - member.silentSince();
        boolean over = silent >= lostAfter(cluster, member, nanos)
                && (member.state == ClusterState.Suspected || member.state == ClusterState.Returning);
        if (over && !stop.forbidsLoss(changes, nanos - times.suspectedAfter())) {
            lose(cluster, member, nanos, changes);
        } else if (member.state == ClusterState.Returning
                && nanos - member.lastHeartbeatAt < timesOf(member).suspectedAfter()
                && nanos - member.since >= holdTime(member)) {
            changes.add(settle(cluster, member, nanos));
        }
        boolean waits = member.state == ClusterState.Lost || (over && stop.holds());
        if (!waits) {
            long normal = deadline(member, nanos);
            boolean late = silent >= timesOf(member).lostAfter() && !over;
            deadlines.set(cluster, late ? member.silentSince() + lostAfter(cluster, member, nanos) : normal);
        }
    }

    /**
     * Returns how long a cluster may be silent before it is Lost, in nanoseconds. Once the normal timeout has passed,
     * {@link HeartbeatDelayTracker} may extend it.
     */
    private long lostAfter(String cluster, ClusterLiveness member, long nanos) {
        long least =
                Math.max(timesOf(member).lostAfter(), member.awaitsAgent ? NEXT_AGENT_FACTOR * times.lostAfter() : 0);
        return nanos - member.silentSince() < least
                ? least
                : heartbeatDelays.limitFor(cluster, member.unread(nanos), nanos);
    }

    /** Whether a cluster is Suspected and may still have unread reports. */
    public boolean isUnread(String cluster) {
        ClusterLiveness member = members.get(cluster);
        return member != null && member.isUnread();
    }

    /** Records that all reports of a Suspected cluster have been read, which confirms that the cluster is silent. */
    public void readTo(String cluster, long nanos) {
        ClusterLiveness member = members.get(cluster);
        if (member != null) {
            member.readTo(nanos);
        }
    }

    private void lose(String cluster, ClusterLiveness member, long nanos, List<LivenessChange> changes) {
        member.lose(QUIET_PERIOD_FACTOR * times.returningFor(), MEMORY_FACTOR * times.quietFor(), nanos);
        String why = member.hasSentHeartbeat
                ? member.silence(cluster, nanos, timesOf(member).suspectedAfter())
                : cluster + " was never heard";
        changes.add(new LivenessChange(Kind.Lost, cluster, why + " and counts as lost"));
    }

    private LivenessChange settle(String cluster, ClusterLiveness member, long nanos) {
        member.settle(nanos);
        return new LivenessChange(
                Kind.Returned,
                cluster,
                cluster + " has reported for " + ClusterLiveness.text(holdTime(member))
                        + " without a break, and takes components again");
    }

    private void endMassFailure(List<LivenessChange> changes, long nanos) {
        if (stop.endIfRecovered(nanos - times.suspectedAfter())) {
            changes.add(new LivenessChange(
                    Kind.MassFailureOver,
                    null,
                    "enough clusters respond again; " + stop.countSilent() + " are still not responding"));
            wakeSilent(nanos);
        }
    }

    /**
     * Allows failovers again after a mass failure, on an operator's request: clusters past their timeout become Lost
     * now.
     */
    public List<LivenessChange> resume(long nanos) {
        List<LivenessChange> changes = new ArrayList<>();
        if (!stop.ends()) {
            return changes;
        }
        changes.add(new LivenessChange(
                Kind.MassFailureOver,
                null,
                "an operator resumed; " + stop.countSilent() + " clusters are still not responding"));
        members.forEach((cluster, member) -> {
            boolean mayBeLost = member.state == ClusterState.Suspected || member.state == ClusterState.Returning;
            if (mayBeLost && nanos - member.silentSince() >= timesOf(member).lostAfter()) {
                lose(cluster, member, nanos, changes);
                deadlines.clear(cluster);
            }
        });
        return changes;
    }

    /**
     * Restarts all timeouts after this process was paused or lagged. Lost clusters stay Lost until their next
     * heartbeat.
     */
    public void restart(long nanos) {
        members.forEach((cluster, member) -> {
            if (member.state != ClusterState.Lost) {
                member.lastHeartbeatAt = Math.max(member.lastHeartbeatAt, nanos);
                deadlines.set(cluster, deadline(member, nanos));
            }
        });
    }

    private void wakeSilent(long nanos) {
        members.forEach((cluster, member) -> {
            if (member.state == ClusterState.Suspected || member.state == ClusterState.Returning) {
                deadlines.set(cluster, Math.max(nanos, deadline(member, nanos)));
            }
        });
    }

    private long deadline(ClusterLiveness member, long nanos) {
        return switch (member.state) {
            case Alive -> member.lastHeartbeatAt + timesOf(member).suspectedAfter();
            case Suspected -> member.silentSince() + timesOf(member).lostAfter();
            case Returning -> {
                // a Returning cluster becomes Alive at the end of its hold time only if its last heartbeat is recent;
                // otherwise its next deadline is the timeout until Lost
                long settles = Math.max(nanos + 1, member.since + holdTime(member));
                yield settles - member.lastHeartbeatAt < timesOf(member).suspectedAfter()
                        ? settles
                        : member.silentSince() + timesOf(member).lostAfter();
            }
            case Lost -> Long.MAX_VALUE;
        };
    }

    private long holdTime(ClusterLiveness member) {
        return times.returningFor() << Math.min(LivenessTimeouts.MAX_DOUBLINGS, Math.max(0, member.losses - 1));
    }

    /** Returns the state of a cluster; Suspected if no heartbeat was ever received. */
    public ClusterState state(String cluster) {
        ClusterLiveness member = members.get(cluster);
        return member == null ? ClusterState.Suspected : member.state;
    }

    /** Returns the time from which components may move to a cluster for a gain. Failovers need not wait for it. */
    public long steadyFrom(String cluster) {
        ClusterLiveness member = members.get(cluster);
        return member == null ? Long.MIN_VALUE : member.steadyFrom(times);
    }

    /** Returns when the cluster entered its current state; empty = unknown cluster. */
    public OptionalLong since(String cluster) {
        ClusterLiveness member = members.get(cluster);
        return member == null ? OptionalLong.empty() : OptionalLong.of(member.since);
    }

    /**
     * Returns why the cluster does not count as alive although its agent sends heartbeats; null = there is no problem,
     * or the agent is silent.
     */
    public @Nullable String unhealthyReason(String cluster, long nanos) {
        ClusterLiveness member = members.get(cluster);
        return member == null
                ? null
                : member.reportedProblem(nanos, timesOf(member).suspectedAfter());
    }

    /**
     * Returns the mass failure that blocks failovers, if any: too many clusters became silent at once, and none is
     * declared Lost.
     */
    public Optional<LivenessChange> massFailure() {
        return stop.asChange();
    }

    /** Returns when {@link #advance} must be called at the latest. */
    public OptionalLong next() {
        return deadlines.next();
    }

    private ClusterLiveness member(String cluster) {
        ClusterLiveness member = members.get(cluster);
        if (member == null) {
            throw new IllegalStateException("cluster " + cluster + " has a deadline and is not known");
        }
        return member;
    }
}
