package io.qonnect.planner.copies.draft;

import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.decision.UndeclaredCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All that a decision says about an application, without who decided, when and why. The planner writes a decision
 * exactly if this record has changed. The fields are those of {@link Decision}.
 */
public record DecisionContent(
        long generation,
        boolean deleted,
        List<Copy> copies,
        List<PendingComponent> pending,
        List<ClusterChoice> choices,
        List<RetainedVolumeClaims> kept,
        Map<String, String> homes,
        Map<String, Map<String, Failure>> failures,
        List<CopyObjects> objects,
        Map<String, TrialMove> trials,
        @Nullable Pause pause,
        List<MeasuredTraffic> traffic,
        List<UndeclaredCopy> undeclared,
        @Nullable Rollout rollout,
        Map<String, DataStatus> data,
        @Nullable HookRun hooks,
        Map<String, JobRun> runs) {
    public static DecisionContent of(Decision decision) {
        return new DecisionContent(
                decision.generation(),
                decision.deleted(),
                decision.copies(),
                decision.pending(),
                decision.choices(),
                decision.kept(),
                decision.homes(),
                decision.failuresWithCauses(),
                decision.objects(),
                decision.trials(),
                decision.pause(),
                decision.traffic(),
                decision.undeclared(),
                decision.rollout(),
                decision.data(),
                decision.hooks(),
                decision.runs());
    }

    /** Sets this content in a decision that is being built. */
    public DecisionBuilder writeTo(DecisionBuilder decision) {
        return decision.generation(generation)
                .deleted(deleted)
                .copies(copies)
                .pending(pending)
                .choices(choices)
                .kept(kept)
                .homes(homes)
                .failures(ofFailures(Failure::message))
                .failureCauses(ofFailures(Failure::cause))
                .objects(objects)
                .trials(trials)
                .pause(pause)
                .traffic(traffic)
                .undeclared(undeclared)
                .rollout(rollout)
                .data(data)
                .hooks(hooks)
                .runs(runs);
    }

    private <T> Map<String, Map<String, T>> ofFailures(Function<Failure, T> part) {
        Map<String, Map<String, T>> parts = new TreeMap<>();
        failures.forEach((component, places) -> places.forEach((cluster, failure) ->
                parts.computeIfAbsent(component, none -> new TreeMap<>()).put(cluster, part.apply(failure))));
        return parts;
    }

    /** Whether this content says what a decision says. Words that only a change of versions has changed do not count. */
    public boolean saysSameAs(Decision decision) {
        List<PendingComponent> asRecorded = pending.stream()
                .map(now -> Optional.ofNullable(decision.pending(now.slot()))
                        .filter(now::isRewordingOf)
                        .orElse(now))
                .toList();
        return of(decision)
                .equals(new DecisionContent(
                        generation,
                        deleted,
                        copies,
                        asRecorded,
                        choices,
                        kept,
                        homes,
                        failures,
                        objects,
                        trials,
                        pause,
                        traffic,
                        undeclared,
                        rollout,
                        data,
                        hooks,
                        runs));
    }
}
