package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import io.qonnect.testbed.simulation.cluster.SimCronJobs;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.model.SimSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that planned moves never duplicate, skip or abort a run of a CronJob. Failovers are exempt, because a failover
 * does not wait for the old {@link Copy}. The exemption lasts from the loss or failure of a copy until the CronJob has
 * one serving copy again.
 */
public final class CronJobRules {
    private final SimEnvironment world;
    private final SimClusters clusters;
    private final LastHealthyCopyRules lastCopyRules;

    /** The cluster that started a run, by application and scheduled time. */
    private final Map<AppKey, NavigableMap<Long, String>> started = new HashMap<>();

    /**
     * The decisions that are failovers, each as {@code term/sequence}. A decision is a failover if the CronJob was in
     * an unreachable cluster, or if the decision removes the CronJob's {@link Copy} because its pods broke.
     */
    private final Set<String> failovers = new HashSet<>();

    /**
     * For each application, the time after which every CronJob run must start exactly once. The entry is removed when a
     * failover begins, and set again when the CronJob is active in only one cluster.
     */
    private final Map<AppKey, Long> plannedSince = new HashMap<>();

    /**
     * The time at which a lead made each decision, by term/sequence. The deadlines of the decision's copies start at
     * this time.
     */
    private final Map<String, Long> takenAt = new HashMap<>();

    /** The time at which each accepted decision was made. Shows how long the lead has waited for a {@link Copy}. */
    private final Map<Stamp, Long> decidedAt = new HashMap<>();

    /**
     * The commands that stop a failed {@link Copy}, and are therefore allowed to abort running Jobs. Each is identified
     * by its {@link Stamp}, component and cluster.
     */
    private final Set<String> failedStops = new HashSet<>();

    CronJobRules(SimEnvironment world, SimClusters clusters, LastHealthyCopyRules lastCopyRules) {
        this.world = world;
        this.clusters = clusters;
        this.lastCopyRules = lastCopyRules;
    }

    /**
     * Records when a lead made a decision, and whether the decision is a failover.
     *
     * @param reachable tests whether the lead considers a cluster reachable
     */
    public void onDecision(Optional<Decision> before, Decision after, Predicate<String> reachable) {
        takenAt.put(after.term() + "/" + after.seq(), world.engine.now());
        if (world.hasCronJobs
                && (Stream.concat(before.stream(), Stream.of(after))
                                .flatMap(this::holders)
                                .anyMatch(copy -> !reachable.test(copy.cluster()))
                        || before.stream().flatMap(this::holders).anyMatch(old -> isRetiredBroken(old, after)))) {
            failovers.add(after.term() + "/" + after.seq());
        }
    }

    /**
     * Whether a serving {@link Copy} is retired without draining, and the lead has read that its pods no longer work.
     */
    private boolean isRetiredBroken(Copy old, Decision after) {
        Copy now = after.copy(old.component(), old.cluster());
        ComponentKey key = Objects.requireNonNull(after.application()).component(old.component());
        return old.state() == CopyState.Serving
                && now != null
                && now.state() == CopyState.Retired
                && lastCopyRules.isBroken(after.lead(), key, old);
    }

    /** Returns the copies that have the CronJob, or had it until they were retired. */
    private Stream<Copy> holders(Decision decision) {
        return decision.copies().stream()
                .filter(copy -> decision.objectsOf(copy.component(), copy.cluster())
                        .all()
                        .contains(SimManifests.CRON_JOB));
    }

    void effective(@Nullable Decision before, Decision after) {
        AppKey app = Objects.requireNonNull(after.application());
        decidedAt.put(after.stamp(), takenAt.getOrDefault(after.term() + "/" + after.seq(), world.engine.now()));
        List<Copy> holders = holders(after).toList();
        holders.stream()
                .filter(copy -> !copy.state().runs() && hasFailed(copy, after))
                .forEach(copy -> failedStops.add(stop(copy.stamp(), copy.component(), copy.cluster())));
        if (after.deleted()
                || holders.isEmpty()
                || failovers.contains(after.term() + "/" + after.seq())
                || (before != null && holders(before).anyMatch(old -> isGivenUp(old, after)))) {
            plannedSince.remove(app);
        } else if (holders.size() == 1
                && holders.get(0).state() == CopyState.Serving
                && holders.get(0).suspended().isEmpty()
                && clusters.get(holders.get(0).cluster()).cronJobs.isActive(app)
                && clusters.all().stream()
                                .filter(member -> member.cronJobs.isActive(app) || member.cronJobs.hasRun(app))
                                .count()
                        == 1) {
            plannedSince.putIfAbsent(app, world.engine.now());
        }
        if (before != null && plannedSince.containsKey(app)) {
            checkNewCopiesAreSuspended(before, after);
        }
    }

    /**
     * Checks that a move starts its new {@link Copy} with the CronJob suspended. The runs alone rarely show this fault,
     * because the next decision may correct it before a run is due.
     */
    private void checkNewCopiesAreSuspended(Decision before, Decision after) {
        List<Copy> active = holders(after)
                .filter(copy -> copy.state().runs() && copy.suspended().isEmpty())
                .toList();
        for (Copy copy : active) {
            boolean isNew = before.copy(copy.component(), copy.cluster()) == null;
            boolean isActiveElsewhere = active.stream()
                    .anyMatch(other -> other.component().equals(copy.component())
                            && !other.cluster().equals(copy.cluster()));
            InvariantViolation.unless(
                    !isNew || !isActiveElsewhere,
                    Invariant.Once,
                    "%s of %s starts in %s with an active CronJob, which is active in another cluster too",
                    copy.component(),
                    Objects.requireNonNull(after.application()),
                    copy.cluster());
        }
    }

    /**
     * Whether the lead removes a {@link Copy} without knowing that its CronJob is suspended. Either the copy failed
     * while the CronJob was active, or it did not confirm the suspension in time.
     */
    private boolean isGivenUp(Copy old, Decision after) {
        Copy now = after.copy(old.component(), old.cluster());
        if (now == null || !old.state().runs() || now.state().runs()) {
            return false;
        }
        long waited = world.engine.now() - decidedAt.getOrDefault(old.stamp(), 0L);
        return old.suspended().isEmpty()
                ? hasFailed(old, after)
                : old.state() == CopyState.Draining && waited >= SimSettings.START_DEADLINE.toNanos();
    }

    private static boolean hasFailed(Copy copy, Decision decision) {
        return decision.failures().getOrDefault(copy.component(), Map.of()).containsKey(copy.cluster());
    }

    private static String stop(Stamp stamp, String component, String cluster) {
        return stamp.text() + "/" + component + "/" + cluster;
    }

    private boolean isPromised(AppKey app, long run) {
        return run > plannedSince.getOrDefault(app, Long.MAX_VALUE);
    }

    private NavigableMap<Long, String> runsOf(AppKey app) {
        return started.computeIfAbsent(app, none -> new TreeMap<>());
    }

    public void checkStart(AppKey app, String cluster, long run, boolean forbids) {
        String other = runsOf(app).put(run, cluster);
        if (isPromised(app, run)) {
            InvariantViolation.unless(
                    other == null,
                    Invariant.Once,
                    "%s starts the run %d of %s, which %s has started",
                    cluster,
                    run / SimCronJobs.PERIOD,
                    app,
                    String.valueOf(other));
            clusters.all()
                    .forEach(member -> InvariantViolation.unless(
                            !forbids || !member.cronJobs.hasRun(app),
                            Invariant.Once,
                            "%s starts a run of %s beside one in %s, which its policy forbids",
                            cluster,
                            app,
                            member.name));
        }
    }

    /**
     * Checks that resuming a suspended CronJob does not lose the most recent scheduled run. The cluster may skip that
     * run only if some cluster has already started it. Earlier runs are not checked, because Kubernetes never catches
     * up on them.
     *
     * @param due scheduled time of the most recent run
     * @param lastRun the CronJob's {@code lastScheduleTime}; it skips all runs up to this time
     */
    public void checkResume(AppKey app, String cluster, long due, long lastRun) {
        InvariantViolation.unless(
                !isPromised(app, due) || due > lastRun || runsOf(app).containsKey(due),
                Invariant.Once,
                "%s skips the run %d of %s, which no cluster has started",
                cluster,
                due / SimCronJobs.PERIOD,
                app);
    }

    public void checkAbort(String cluster, Command command, long run) {
        InvariantViolation.unless(
                !isPromised(command.component().application(), run)
                        || failedStops.contains(
                                stop(command.stamp(), command.component().component(), cluster)),
                Invariant.Once,
                "%s ends the run %d of %s at %s before it has finished",
                cluster,
                run / SimCronJobs.PERIOD,
                command.component(),
                command.stamp().text());
    }
}
