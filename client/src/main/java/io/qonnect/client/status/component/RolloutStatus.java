package io.qonnect.client.status.component;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.status.ClusterNameList;
import io.qonnect.planner.status.RolloutCount;
import io.qonnect.planner.status.RolloutPhase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How far the newest version of an application has reached its spread components.
 *
 * @param wave the present wave, from 1; 0 = the version goes to all copies at once
 * @param waves the number of waves
 * @param updated how many of the copies have reported the new version
 * @param copies the copies of the components that get the version in waves, or else of all spread components
 * @param from the generation that was last rolled out completely; null = there is none, or it is {@code to}
 * @param to the generation that is being rolled out
 * @param components the components that get the version in waves
 * @param paused whether {@code qonnect pause} holds the next wave
 * @param message what the roll-out waits for, or why it has stopped; null = nothing is unusual
 * @param text the state in words, such as {@code wave 2 of 3: 13 of 50 copies have generation 7}
 * @param command the command that lets the roll-out go on; null = it needs none
 * @param soakSeconds for how long the copies of a wave must be Available; null = the application has no {@code rollout}
 * @param onFailure what follows when a copy fails; null = the application has no {@code rollout}
 * @param copiesAfter for each wave, how many of the copies have the version after it
 * @param skipped the sites that an operator has taken out of the waves
 * @param maxFailures the budget, such as {@code 2%}; null = there is none
 */
public record RolloutStatus(
        Rollout.State state,
        int wave,
        int waves,
        int updated,
        int copies,
        @Nullable Long from,
        long to,
        List<String> components,
        boolean paused,
        @Nullable String message,
        String text,
        @Nullable String command,
        @Nullable Long soakSeconds,
        RolloutSpec.@Nullable OnFailure onFailure,
        List<Integer> copiesAfter,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> skipped,
        @Nullable String maxFailures) {

    /** Returns the roll-out of an application; empty = the application has no spread component. */
    public static Optional<RolloutStatus> of(FederationView view, AppKey application) {
        RolloutSpec spec = CurrentSpec.of(application, view.wishes())
                .map(ApplicationSpec::rollout)
                .orElse(null);
        return view.decisionState()
                .decision(application)
                .flatMap(decision -> Optional.ofNullable(decision.rollout())
                        .map(rollout -> of(view, application, decision, rollout, spec)));
    }

    private static RolloutStatus of(
            FederationView view, AppKey application, Decision decision, Rollout rollout, @Nullable RolloutSpec spec) {
        RolloutCount count = count(view, application, decision, rollout);
        Long from = Objects.equals(rollout.baseline(), rollout.generation()) ? null : rollout.baseline();
        RolloutPhase phase = RolloutPhase.of(decision);
        boolean paused = phase == RolloutPhase.Paused;
        String wave = "wave " + rollout.wave() + " of " + rollout.waves();
        String inWave = rollout.wave() == 0 ? "" : " in " + wave;
        String have = count.updated() + " of " + DisplayFormatter.count(count.copies(), "copy", "copies")
                + (count.updated() == 1 ? " has" : " have") + " generation " + rollout.generation()
                + count.leavingClause() + count.troubleClause()
                + (rollout.skipped().isEmpty() ? "" : "; skipped: " + ClusterNameList.of(rollout.skipped()));
        String text = switch (rollout.state()) {
            case Complete ->
                "generation " + rollout.generation() + " is rolled out" + count.behindClause() + count.troubleClause();
            case Progressing -> (rollout.wave() == 0 ? "" : wave + (paused ? ", paused: " : ": ")) + have;
            case RolledBack ->
                "generation " + rollout.generation() + " failed" + inWave + ", and was rolled back to generation "
                        + from;
            case Halted, UNKNOWN -> "halted" + inWave + ": " + have;
        };
        String verb = phase.isResumable() ? "resume" : paused ? "unpause" : null;
        return new RolloutStatus(
                rollout.state(),
                rollout.wave(),
                rollout.waves(),
                count.updated(),
                count.copies(),
                from,
                rollout.generation(),
                rollout.components(),
                paused,
                rollout.message(),
                text,
                verb == null ? null : "qonnect " + verb + " " + DisplayFormatter.app(application),
                spec == null ? null : spec.soakSeconds(),
                spec == null ? null : spec.onFailure(),
                spec == null
                        ? List.of()
                        : IntStream.rangeClosed(1, rollout.waves())
                                .mapToObj(each -> count.after(
                                        each,
                                        rollout,
                                        spec,
                                        cluster -> Optional.ofNullable(
                                                        view.clusters().get(cluster))
                                                .map(ClusterRegistration::labels)
                                                .orElse(Map.of())))
                                .toList(),
                rollout.skipped(),
                Optional.ofNullable(spec)
                        .map(RolloutSpec::maxFailures)
                        .map(RolloutSpec.Budget::text)
                        .orElse(null));
    }

    private static RolloutCount count(FederationView view, AppKey application, Decision decision, Rollout rollout) {
        return RolloutCount.of(
                decision,
                rollout,
                copy -> view.report(copy.cluster(), application.component(copy.component()))
                        .orElse(null));
    }

    /** Whether the roll-out of a component is complete although some sites do not run the version, so that nobody waits for them. */
    public static boolean leavesSitesBehind(FederationView view, AppKey application, String component) {
        Decision decision = view.decisionState().decision(application).orElse(null);
        Rollout rollout = decision == null ? null : decision.rollout();
        RolloutSpec spec = CurrentSpec.of(application, view.wishes())
                .map(ApplicationSpec::rollout)
                .orElse(null);
        return decision != null
                && rollout != null
                && spec != null
                && rollout.state() == Rollout.State.Complete
                && count(view, application, decision, rollout).toleratesTroubleOf(component, rollout, spec);
    }

    /** Whether the roll-out goes on only after {@code qonnect resume} or with a new version. */
    @JsonIgnore
    public boolean isStalled() {
        return state != Rollout.State.Progressing && state != Rollout.State.Complete;
    }

    /** Returns the state in words, followed by what the roll-out waits for or why it has stopped. */
    public String describe() {
        return text + (message == null || paused ? "" : "; " + DisplayFormatter.clause(message));
    }
}
