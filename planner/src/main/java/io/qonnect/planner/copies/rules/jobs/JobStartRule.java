package io.qonnect.planner.copies.rules.jobs;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RunForecast;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.MeshPlacement;
import io.qonnect.planner.copies.facts.SharedClaims;
import io.qonnect.planner.copies.facts.SlotConnections;
import io.qonnect.planner.copies.input.ApplicationClusterAvailability;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.start.Booking;
import io.qonnect.planner.start.RoomCalendar;
import io.qonnect.planner.start.StartChooser;
import io.qonnect.qos.gain.MinimumGain;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a run from getting a cluster until its planned start. The plan is made again from the newest scores in every step, and the lead's own clock ends the
 * wait, so a run starts in time without Streams. A run that finds no hour with room starts as soon as it can.
 */
public final class JobStartRule {
    /** How often a plan is checked against the room, which shrinks without any input about the application. */
    private static final Duration RECHECK = Duration.ofMinutes(1);

    private final DecisionDraft draft;
    private final PlanningInput input;
    private final ComponentSpec component;
    private final Slot slot;

    private JobStartRule(DecisionDraft draft, String name) {
        this.draft = draft;
        input = draft.input;
        component = input.spec().component(name).orElseThrow();
        slot = Slot.first(name);
    }

    public static void apply(DecisionDraft draft) {
        new TreeMap<>(draft.runs()).forEach((name, run) -> {
            if (run.state() != JobRun.State.Started && draft.choice(Slot.first(name)) == null) {
                new JobStartRule(draft, name).holdOrRelease(run);
            }
        });
    }

    /** Marks the runs that have got a copy in this step. */
    public static void recordStarts(DecisionDraft draft) {
        new TreeMap<>(draft.runs()).forEach((name, run) -> {
            CopyDraft copy = draft.targetCopy(Slot.first(name));
            if (copy != null && copy.state().runs()) {
                draft.setRun(name, run.withState(JobRun.State.Started));
            }
        });
    }

    private void holdOrRelease(JobRun before) {
        JobRun run = before.waits() ? replan(before) : before;
        if (!run.equals(before)) {
            draft.setRun(component.name(), run);
            draft.addCause(
                    DecisionCause.Deadline, component.name() + " " + (run.waits() ? run.describeWait() : "is due"));
        }
        if (!draft.isSettled(slot) && (run.waits() || awaitsRemoval())) {
            draft.settle(slot);
            draft.clearPending(slot);
            draft.triggers.wakeAt(input.facts().nanos() + RECHECK.toNanos());
        }
    }

    private JobRun replan(JobRun run) {
        Instant latest = input.resumed()
                ? Instant.EPOCH
                : run.finishBy().minus(run.spec().takes()).minus(input.startDeadline(component));
        JobRun.Plan present = run.plan();
        if (present != null && isDue(present)) {
            // the run before it may end a little late, which is no reason to take a worse cluster
            boolean full = draft.remainingCapacity.refuses(present.cluster(), component) != null;
            draft.triggers.awaitClusters(List.of(present.cluster()));
            return full && !draft.triggers.hasPassed(latest) ? run : run.withState(JobRun.State.Due);
        }
        JobRun.Plan plan = Optional.ofNullable(input.usableSheet())
                .flatMap(sheet -> sheet.component(component.name()))
                .map(ComponentScores::forecast)
                .flatMap(forecast -> new StartChooser(
                                forecast, rooms(forecast), run.spec().takes(), input.wallClock())
                        .choose(latest, MinimumGain.of(input.spec()), present))
                .orElse(null);

        // A cluster that is silent, as after a restart of its agent, is no reason to give that hour up.
        if (present != null
                && !present.start().isAfter(latest)
                && mayReturn(present.cluster())
                && !draft.triggers.hasPassed(present.start())) {
            plan = present;
        }
        boolean waits = plan == null ? !input.resumed() && awaitsRemoval() : !draft.triggers.hasPassed(plan.start());
        return run.withPlan(plan).withState(waits ? JobRun.State.Waiting : JobRun.State.Due);
    }

    /** Whether the time of a plan has just come, and its cluster is open. */
    private boolean isDue(JobRun.Plan plan) {
        return !plan.start().isAfter(input.wallClock())
                && input.facts().closed(plan.cluster()) == null
                && !draft.triggers.hasPassed(plan.start().plus(input.startDeadline(component)));
    }

    private boolean mayReturn(String cluster) {
        ClusterState state = input.facts().state(cluster);
        return state.reachable()
                && !(state.receivesHeartbeats() && input.facts().isCaughtUp(cluster));
    }

    /** Whether the last run is still being removed. A cluster that takes too long for that is passed over. */
    private boolean awaitsRemoval() {
        return draft.copiesOf(slot).stream()
                .anyMatch(copy -> draft.isReachable(copy)
                        && (copy.before == null
                                || copy.changed()
                                || !draft.triggers.hasPassed(input.clocks().since(copy.before)
                                        + input.limits().progressDeadline())));
    }

    /** Returns the room of each cluster that the component may use. */
    private Map<String, RoomCalendar> rooms(RunForecast forecast) {
        ApplicationClusterAvailability clusters = ApplicationClusterAvailability.of(input);
        Optional<String> only = Optional.ofNullable(ComponentData.dataCluster(draft, component.name()))
                .or(() -> SharedClaims.partnerOf(draft, component.name()).map(SharedClaims.Partner::cluster));
        Map<String, List<Booking>> booked = Stream.concat(
                        input.facts().bookingsOfOthers(input.application()), ownBookings())
                .collect(Collectors.groupingBy(Booking::cluster));
        Set<String> unusable = clustersThatTheMeshRulesOut();
        return forecast.clusters().stream()
                .map(RunForecast.Cluster::name)
                .filter(cluster -> only.map(cluster::equals).orElse(true)
                        && (only.isPresent() || !unusable.contains(cluster))
                        && clusters.closed(cluster) == null
                        && clusters.missingRequirement(cluster, component) == null
                        && SlotConnections.refusalOfCalls(draft, component, cluster)
                                .isEmpty())
                .collect(Collectors.toMap(
                        cluster -> cluster,
                        cluster -> new RoomCalendar(
                                clusters.free(cluster, component.name()),
                                booked.getOrDefault(cluster, List.of()),
                                clusters.pods(component))));
    }

    private Set<String> clustersThatTheMeshRulesOut() {
        ScoreSheet sheet = Objects.requireNonNull(input.usableSheet());
        ComponentScores scores = sheet.component(component.name()).orElseThrow();
        return MeshPlacement.usable(draft, sheet, null, scores).rejections().stream()
                .filter(rejection -> !scores.rejections().contains(rejection))
                .map(ClusterRejection::cluster)
                .collect(Collectors.toSet());
    }

    private Stream<Booking> ownBookings() {
        return draft.runs().entrySet().stream()
                .filter(run -> !run.getKey().equals(component.name()))
                .flatMap(
                        run -> Booking.of(
                                run.getValue(),
                                draft.choice(Slot.first(run.getKey())),
                                input.pods().named(run.getKey()))
                                .stream());
    }
}
