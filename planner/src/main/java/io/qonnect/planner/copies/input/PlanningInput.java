package io.qonnect.planner.copies.input;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.FailureCause;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.MissingKindMessage;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.planner.servicelevel.ServiceReadings;
import io.qonnect.planner.traffic.CountedTraffic;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The input of one planning step for one application.
 *
 * @param wish the newest accepted version of the application
 * @param baseline the stored wish that was last rolled out completely; null = there is none
 * @param claimUsage the claims that the components of that version use; null = the application is deleted
 * @param sealed the components of that version that have sealed values
 * @param pods the pods of the components of that version
 * @param current the newest decision; null = none
 * @param sheet the newest ranking of clusters for each component; null = none yet
 * @param failures clusters on which this version failed, with the reason, by component
 * @param full clusters that could not take a component and are to be left out of the ranking, by component
 * @param strays copies that clusters report although no decision placed them there
 * @param resumed whether an operator asked to retry the components that were given up, and to start the Jobs that wait
 * @param steering what operators have ordered for the roll-out
 * @param pause the pause that is to be in force; null = none
 * @param others the applications with which this one exchanges objects, by name
 * @param clocks times at which copies and components entered their present state
 * @param readings recent service-level measurements of the components
 * @param traffic the measured traffic between the components
 * @param wallClock the time of the step, to record it for later leaders; times are compared on the monotonic clock
 * @param facts facts about clusters and copies
 * @param limits times and limits
 */
public record PlanningInput(
        Wish wish,
        @Nullable Wish baseline,
        @Nullable ClaimUsage claimUsage,
        SealedComponents sealed,
        ComponentPods pods,
        @Nullable Decision current,
        @Nullable ScoreSheet sheet,
        Map<String, Map<String, Failure>> failures,
        Map<String, Set<String>> full,
        Set<StrayCopy> strays,
        boolean resumed,
        RolloutSteering steering,
        @Nullable Pause pause,
        Map<String, OtherApplication> others,
        StateTimestamps clocks,
        ServiceReadings readings,
        CountedTraffic traffic,
        Instant wallClock,
        PlanningContext facts,
        CopyLimits limits) {
    /**
     * Maximum factor by which the deadline is extended for a copy that may only be queued behind other copies. Starting
     * such a copy in a second cluster would lengthen the queues and turn a burst into an overload.
     */
    private static final int MAX_DEADLINES = 8;

    /**
     * Extends start deadlines in a busy cluster: a copy gets one extra progress deadline for every this many copies
     * that the cluster is starting or stopping. For example, 25 such copies add two progress deadlines.
     */
    private static final int STARTS_PER_DEADLINE = 10;

    /** Reason code of a Deployment whose roll-out made no progress within its progressDeadlineSeconds. */
    private static final String NO_PROGRESS = "ProgressDeadlineExceeded";

    public AppKey application() {
        return wish.application();
    }

    public ApplicationSpec spec() {
        ApplicationSpec spec = wish.spec();
        if (spec == null) {
            throw new IllegalStateException(wish.application() + " is deleted and has no spec");
        }
        return spec;
    }

    /** Returns the claims that the components use. The application must not be deleted. */
    public ClaimUsage claims() {
        return Objects.requireNonNull(claimUsage);
    }

    /** Returns why a missing key keeps the commands of a component from a cluster; empty = none does. */
    public Optional<ExclusionReason> missingKey(String component, String cluster) {
        return sealed.obstacle(component, cluster, facts);
    }

    /** Whether a cluster's agent has said that it gives permits and moves data. */
    public boolean movesData(String cluster) {
        ServedApi api = facts.servedApi(cluster);
        return api != null && api.data() != null;
    }

    /** Returns the waves of the newest wish; null = it has none, or an operator has asked to skip them. */
    public @Nullable RolloutSpec waves() {
        return wish.atOnce() || steering.endsWaves() ? null : spec().rollout();
    }

    /** Returns how long a component may take to start in a cluster. */
    public Duration startDeadline(ComponentSpec component) {
        return Duration.ofNanos(StartDeadlineCalculator.of(component, limits.startDeadline()));
    }

    public SecretClearance secrets() {
        return new SecretClearance(this);
    }

    public OtherApplication other(String name) {
        return others.getOrDefault(name, OtherApplication.UNKNOWN);
    }

    /**
     * Returns the cluster scores for the newest wish. Returns null if they have not arrived or the application is
     * deleted; no new cluster can then be chosen.
     */
    public @Nullable ScoreSheet usableSheet() {
        return sheet != null && !wish.deleted() && sheet.generation() == wish.generation() ? sheet : null;
    }

    /** Whether the newest wish has no decision yet. */
    public boolean newGeneration() {
        return current == null || current.generation() < wish.generation();
    }

    /** Whether the newest wish cannot be decided yet, because its score sheet has not arrived. */
    public boolean waitsForSheet() {
        return newGeneration() && !wish.deleted() && usableSheet() == null;
    }

    /** Returns the report of a copy if it is for the copy's latest command or a newer one; null otherwise. */
    public @Nullable ObservedCopy seen(Copy copy) {
        ObservedCopy observed = facts.observed(copy.cluster(), application().component(copy.component()));
        return observed == null || observed.stamp().isBelow(copy.stamp()) ? null : observed;
    }

    /** Whether the copy is reported Available for its latest command, by a cluster that sends heartbeats. */
    public boolean available(Copy copy) {
        return lastAvailable(copy) && facts.state(copy.cluster()).receivesHeartbeats();
    }

    /**
     * Whether the last report of the copy for its latest command says Available, even if the cluster has been silent
     * since that report.
     */
    public boolean lastAvailable(Copy copy) {
        ObservedCopy seen = seen(copy);
        return seen != null
                && seen.condition() == CopyCondition.Available
                && seen.present()
                && facts.state(copy.cluster()).reachable();
    }

    /**
     * Returns the monotonic time since which the copy has been Available and its cluster has sent heartbeats, both
     * without interruption; null = the copy is not Available.
     */
    public @Nullable Long availableSince(Copy copy) {
        ObservedCopy seen = seen(copy);
        Long since = seen == null || !available(copy) ? null : seen.history().availableSince();
        return since == null ? null : clocks.atLeast(Math.max(since, facts.stateSince(copy.cluster())));
    }

    /**
     * Returns why a copy is no longer Available for its latest command; empty = the copy is Available, or has never
     * been Available.
     */
    public Optional<Failure> breakage(Copy copy) {
        return Optional.ofNullable(seen(copy))
                .filter(seen -> !isCutOffByKey(copy))
                .filter(seen -> seen.present()
                        && seen.condition() != CopyCondition.Available
                        && seen.history().breaks() > 0)
                .map(seen -> Failure.own("no longer Available in " + copy.cluster() + detailOf(seen)));
    }

    /** Whether the copy is reported gone for its latest command. */
    public boolean gone(Copy copy) {
        ObservedCopy seen = seen(copy);
        return seen != null && seen.condition() == CopyCondition.Gone;
    }

    /** Returns why the copy is not expected to become Available; empty = the copy may still become Available. */
    public Optional<Failure> startFailure(Copy copy) {
        if (isCutOffByKey(copy)) {
            return Optional.empty();
        }
        ObservedCopy seen = seen(copy);
        CopyCondition condition = seen == null ? CopyCondition.Progressing : seen.condition();
        boolean ended = condition == CopyCondition.Failed || condition == CopyCondition.Blocked;
        if (seen != null && ended && MissingKindMessage.REASON.equals(seen.reason())) {
            String text = String.valueOf(seen.text());
            return Optional.of(new Failure(
                    FailureCause.ofMissingKind(MissingKindMessage.kindIn(text).orElse(null)),
                    MissingKindMessage.REASON + " in " + copy.cluster() + ": " + text));
        }
        // ignore the Deployment's ProgressDeadlineExceeded: lateAt() decides how long a start may take
        if (seen != null && ended && !NO_PROGRESS.equals(seen.reason())) {
            return Optional.of(Failure.own(condition + " in " + copy.cluster() + detailOf(seen)));
        }
        if (condition == CopyCondition.Available || facts.nanos() < lateAt(copy)) {
            return Optional.empty();
        }
        long seconds = (facts.nanos() - waitsSince(copy, seen)) / 1_000_000_000;
        if (seen != null && ComponentReport.UNSCHEDULABLE.equals(seen.reason())) {
            return Optional.of(shortage(copy, seen));
        }
        return Optional.of(Failure.own(
                seen == null
                        ? copy.cluster() + " has said nothing of it for " + seconds + " s"
                        : "not Available in " + copy.cluster() + " after " + seconds + " s" + detailOf(seen)));
    }

    /** Returns the failure of a copy whose pods lack something that may come, such as room, so that the cluster is tried again later. */
    public Failure shortage(Copy copy, ObservedCopy seen) {
        long seconds = (facts.nanos() - waitsSince(copy, seen)) / 1_000_000_000;
        return new Failure(
                FailureCause.ofShortage(wallClock.plusNanos(limits.shortageBan())),
                "not Available in " + copy.cluster() + " after " + seconds + " s" + detailOf(seen));
    }

    /** Whether a copy's command may not have been sent or read. What its agent then reports, or fails to, says nothing about the copy. */
    private boolean isCutOffByKey(Copy copy) {
        return missingKey(copy.component(), copy.cluster()).isPresent();
    }

    private static String detailOf(ObservedCopy seen) {
        return seen.text() == null ? "" : ": " + seen.text();
    }

    /** Returns the monotonic time by which the pods of a {@link Copy} must be available; Long.MAX_VALUE = never. */
    public long lateAt(Copy copy) {
        if (isCutOffByKey(copy)) {
            return Long.MAX_VALUE;
        }
        ObservedCopy seen = seen(copy);
        if (seen == null) {
            return waitsSince(copy, null) + MAX_DEADLINES * limits.progressDeadline();
        }
        if (seen.isInHookStage()) {
            return Long.MAX_VALUE; // a migration takes as long as its Job allows
        }
        ComponentSpec component =
                wish.wanted().flatMap(spec -> spec.component(copy.component())).orElse(null);
        // Extend the deadline by the cluster's backlog now or when the copy began to start, whichever is larger.
        // Otherwise the last copy of a burst would lose its extension as the backlog shrinks, although that copy has
        // waited longest.
        int before = Math.max(seen.history().behind(), facts.busy(copy.cluster())) / STARTS_PER_DEADLINE;
        long queue = Math.min(MAX_DEADLINES - 1, before) * limits.progressDeadline();
        long start = Math.min(
                StartDeadlineCalculator.of(component, limits.startDeadline()),
                StartDeadlineCalculator.ofRefused(copy, seen, limits));
        return later(later(waitsSince(copy, seen) + queue, start), StartDeadlineCalculator.pauses(seen));
    }

    private static long later(long time, long nanos) {
        return nanos > Long.MAX_VALUE - Math.max(0, time) ? Long.MAX_VALUE : time + nanos;
    }

    /**
     * Returns the time from which the start deadline counts: when the copy entered its state, or
     * {@link CopyHistory#since} if that is later.
     */
    private long waitsSince(Copy copy, @Nullable ObservedCopy seen) {
        // a site that was offline could not start the copy meanwhile
        long since = copy.slot().isSite()
                ? Math.max(clocks.since(copy), facts.stateSince(copy.cluster()))
                : clocks.since(copy);
        Long clearedAt = seen == null || seen.history().obstructed()
                ? null
                : seen.history().clearedAt();
        if (copy.slot().isSite() && clearedAt != null) {
            since = Math.max(since, clearedAt);
        }
        // a sealed command may have waited for a key
        if (sealed.has(copy.component())) {
            since = Math.max(since, facts.keysSince(copy.cluster()));
        }
        return seen == null ? since : Math.max(since, seen.history().since());
    }

    /** Whether the cluster has been Lost for at least the given duration, or is revoked and so will not return. */
    public boolean lostFor(String cluster, long nanos) {
        return facts.state(cluster) == ClusterState.Lost
                && (facts.revoked(cluster) || facts.nanos() - facts.stateSince(cluster) >= nanos);
    }

    /** Returns how long a cluster may be Lost before its serving copies are replaced, in nanoseconds. */
    public long toleration() {
        return spec().tolerationSeconds() * 1_000_000_000L;
    }
}
