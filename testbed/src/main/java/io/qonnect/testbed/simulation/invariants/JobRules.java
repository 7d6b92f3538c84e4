package io.qonnect.testbed.simulation.invariants;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks what docs/concepts/moves.md#jobs promises of Jobs that no CronJob starts. A planned move waits for a running Job. A component
 * with nothing but a completed Job never starts again, not even when its cluster is lost. Both promises end when a
 * version changes the Job, and begin when the lead has read the agent's report.
 */
public final class JobRules {

    private final SimEnvironment world;
    private final SimUsers users;
    private final LeadKnowledge knowledge;

    /** The Job of each component that a lead has known to be complete when it decided. */
    private final Map<ComponentKey, JsonNode> knownComplete = new HashMap<>();

    /** The Jobs that have really completed in some cluster, as component/hash of the manifest. */
    private final Set<String> complete = new HashSet<>();

    JobRules(SimEnvironment world, SimUsers users, LeadKnowledge knowledge) {
        this.world = world;
        this.users = users;
        this.knowledge = knowledge;
    }

    public void completed(ComponentKey key, String manifest) {
        world.count("Job completed");
        complete.add(key + "/" + manifest);
    }

    /** Whether a version's component has no Job, or its Job has completed in some cluster. */
    public boolean hasRun(ComponentKey key, long generation) {
        return job(key, generation)
                .map(job -> complete.contains(key + "/" + JsonHash.of(job)))
                .orElse(true);
    }

    /** Whether a version's component has nothing but a Job, and a lead has known that Job to be complete. */
    public boolean isDone(ComponentKey key, long generation) {
        return job(key, generation)
                .filter(job -> job.equals(knownComplete.get(key)))
                .isPresent();
    }

    /** Whether a copy has nothing but a Job that has really completed. Such a copy may be removed without a successor. */
    boolean hasFinished(ComponentKey key, long generation) {
        return users.component(key, generation)
                        .filter(component -> component.manifests().size() == 1)
                        .isPresent()
                && job(key, generation).isPresent()
                && hasRun(key, generation);
    }

    private Optional<JsonNode> job(ComponentKey key, long generation) {
        return users.component(key, generation).flatMap(component -> SimManifests.findJob(component.manifests()));
    }

    void effective(Decision before, Decision after) {
        AppKey app = Objects.requireNonNull(after.application());
        Invariant repeated = Invariant.Once;
        for (Copy copy : before.copies()) {
            ComponentKey key = app.component(copy.component());
            LeadKnowledge.CopyView view = knowledge.of(after, copy);
            boolean isSole = before.copiesOf(copy.component()).stream()
                    .allMatch(other -> other.equals(copy) || !other.state().runs());
            if (copy.state().runs() && isSole && view.heard() && view.says(ComponentReport::completed)) {
                job(key, Objects.requireNonNull(view.report()).generation())
                        .ifPresent(job -> knownComplete.put(key, job));
                repeated = view.blame(repeated);
            }
            checkDraining(key, copy, after, view);
        }
        for (PlannedMove move : PlannedMove.startedBy(before, after, knowledge)) {
            InvariantViolation.unless(
                    !runs(app.component(move.from().component()), after, move.view()),
                    move.view().blame(Invariant.Once),
                    "%s, and its Job has not finished",
                    move.text(after));
        }
        for (Copy copy : PlannedMove.newCopies(before, after)) {
            InvariantViolation.unless(
                    !isDone(app.component(copy.component()), copy.generation()),
                    repeated,
                    "%s starts %s of %s in %s, and its Job has completed",
                    after.stamp().text(),
                    copy.component(),
                    app,
                    copy.cluster());
        }
        if (after.pending().stream().anyMatch(pending -> pending.has(PendingReason.JOB_RUNS))) {
            world.count("waited for a Job");
        }
    }

    /** Checks that a replaced copy is not removed while a Job runs there, which may have started during the move. */
    private void checkDraining(ComponentKey key, Copy copy, Decision after, LeadKnowledge.CopyView view) {
        Copy now = after.copy(copy.component(), copy.cluster());
        if (copy.state() == CopyState.Draining && now != null && now.state() == CopyState.Retired && view.heard()) {
            InvariantViolation.unless(
                    !runs(key, after, view),
                    view.blame(Invariant.Once),
                    "%s removes %s from %s, and its Job has not finished",
                    after.stamp().text(),
                    key,
                    copy.cluster());
        }
    }

    /** Whether a report shows a Job that makes progress, and that the newest published version still has unchanged. */
    private boolean runs(ComponentKey key, Decision after, LeadKnowledge.CopyView view) {
        long newest =
                Objects.requireNonNull(users.wishes.get(key.application())).generation();
        return view.says(report ->
                report.workOrNone().runs().stream().anyMatch(run -> run.cronJob() == null && !run.stuck())
                        && job(key, report.generation()).equals(job(key, after.generation()))
                        && job(key, report.generation()).equals(job(key, newest)));
    }
}
