package io.qonnect.client.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.explain.PlacementExplainer;
import io.qonnect.qos.traffic.TrafficExplainer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains where the components of an application run: the leader's reasons, and the clusters' scores in the newest
 * {@link ScoreSheet}.
 *
 * @param application {@code ns/name}
 * @param generation the generation that the sheet scores; -1 = there is no sheet yet
 * @param components the explanation of each component
 * @param converted how the application version was converted from another format; null = it was not converted
 * @param ignored the weights, limits and cluster names of the application that have no effect now
 */
public record AppExplanation(
        AppKey application,
        long generation,
        List<ComponentExplanation> components,
        @Nullable FormatConversion converted,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> ignored) {
    public AppExplanation {
        components = List.copyOf(components);
        ignored = ignored == null ? List.of() : List.copyOf(ignored);
    }

    /**
     * Explains where one component runs.
     *
     * @param component name of the component
     * @param cluster the cluster of the last placement; empty = none
     * @param why the reasons, the most important first
     * @param scores how the clusters score for the component; null = not scored
     * @param now present problems, from the reports of the clusters; empty = none are known
     */
    public record ComponentExplanation(
            String component,
            String cluster,
            List<String> why,
            @Nullable ComponentScores scores,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> now) {
        private ComponentExplanation withRemark(Optional<String> remark) {
            return new ComponentExplanation(
                    component,
                    cluster,
                    Stream.concat(why.stream(), remark.stream()).toList(),
                    scores,
                    now);
        }
    }

    /**
     * Explains the placement, with cluster scores recomputed from the metric values (such as prices) that hold at
     * {@code now}. The published scores may be outdated, because they are republished only when new values can change
     * the choice of a cluster.
     *
     * @param only the component to explain; empty = all components
     */
    public static AppExplanation at(Instant now, FederationView view, AppKey application, Optional<String> only) {
        return of(
                view,
                application,
                only,
                view.sheet(application).map(sheet -> CurrentScoreCalculator.of(view, sheet, now)));
    }

    /** Explains all components, or only the one with the given name. */
    public static AppExplanation of(FederationView view, AppKey application, Optional<String> only) {
        return of(view, application, only, view.sheet(application));
    }

    private static AppExplanation of(
            FederationView view, AppKey application, Optional<String> only, Optional<ScoreSheet> sheet) {
        Optional<Decision> decision = view.decisionState().decision(application);
        Optional<TrafficExplainer> traffic = Optional.ofNullable(view.wishes().get(application))
                .flatMap(Wish::wanted)
                .flatMap(spec ->
                        sheet.flatMap(scores -> decision.flatMap(last -> TrafficExplainer.of(spec, scores, last))));
        List<ComponentExplanation> all = ComponentStatus.of(view, application).stream()
                .filter(c -> only.isEmpty() || only.get().equals(c.component()))
                .map(c -> of(c.component(), decision, sheet, traffic, currentIssues(view, application, c, sheet))
                        .withRemark(MoveByHandExplainer.of(view, application, c.component())))
                .toList();
        Optional<ApplicationSpec> wanted =
                Optional.ofNullable(view.wishes().get(application)).flatMap(Wish::wanted);
        return new AppExplanation(
                application,
                sheet.map(ScoreSheet::generation).orElse(-1L),
                all,
                wanted.map(ApplicationSpec::converted).orElse(null),
                wanted.map(spec -> IgnoredInput.ofApplication(spec, view)).orElse(List.of()));
    }

    /** Explains a decision that may be hypothetical, with the cluster scores that it is based on. */
    static AppExplanation of(Decision decision, ScoreSheet sheet) {
        List<ComponentExplanation> all = sheet.components().stream()
                .map(scores ->
                        of(scores.component(), Optional.of(decision), Optional.of(sheet), Optional.empty(), List.of()))
                .toList();
        return new AppExplanation(sheet.application(), sheet.generation(), all, null, List.of());
    }

    private static List<String> currentIssues(
            FederationView view, AppKey application, ComponentStatus component, Optional<ScoreSheet> sheet) {
        Stream<String> problems = component.copies().stream()
                .filter(c -> !c.issue().isEmpty())
                .map(c -> component.component() + " in " + c.cluster() + " now: " + c.issue());
        Optional<String> job = sheet.flatMap(s -> s.component(component.component()))
                .flatMap(scores -> scores.candidates().stream().findFirst())
                .flatMap(best -> holdingJob(view, application, component, best.cluster()));
        return Stream.concat(problems, job.stream()).toList();
    }

    /**
     * Returns a sentence about a running Job that keeps a component from moving to the best cluster. The sentence is
     * built here, because the leader mentions such a Job only if the component must leave its cluster.
     */
    private static Optional<String> holdingJob(
            FederationView view, AppKey application, ComponentStatus component, String best) {
        if (component.pending() != null
                || component.copies().size() != 1
                || component.copies().get(0).cluster().equals(best)) {
            return Optional.empty();
        }
        String cluster = component.copies().get(0).cluster();
        return view.report(cluster, application.component(component.component())).stream()
                .flatMap(report -> report.workOrNone().runs().stream())
                .filter(run -> run.manifest() != null && !run.stuck())
                .findFirst()
                .map(run -> component.component() + " takes no better offer while its Job " + run.name() + " runs in "
                        + cluster + ".");
    }

    private static ComponentExplanation of(
            String name,
            Optional<Decision> decision,
            Optional<ScoreSheet> sheet,
            Optional<TrafficExplainer> traffic,
            List<String> now) {
        Optional<ComponentScores> scores = sheet.flatMap(s -> s.component(name));
        Optional<ClusterChoice> choice = decision.stream()
                .flatMap(d -> d.choices().stream())
                .filter(c -> c.component().equals(name))
                .findFirst();
        Optional<PendingComponent> pending = decision.stream()
                .flatMap(d -> d.pending().stream())
                .filter(p -> p.component().equals(name))
                .findFirst();
        List<String> why = new ArrayList<>(choice.map(ClusterChoice::why).orElse(List.of()));
        if (why.isEmpty() && choice.isPresent()) {
            scores.ifPresent(
                    s -> why.addAll(PlacementExplainer.of(s, choice.get().cluster())));
        }
        decision.map(d -> d.trials().get(name)).ifPresent(trial -> why.addAll(trial.steps()));
        if (choice.isPresent() && scores.isPresent()) {
            why.addAll(CurrentScoreCalculator.remarks(
                    choice.get(), scores.get(), sheet.orElseThrow().algorithm()));
            traffic.ifPresent(explainer -> why.addAll(explainer.remarks(scores.get(), choice.get())));
        }
        // show the leader's message instead of the score sheet's counts of rejected clusters: the leader knows more,
        // such as which clusters are full now
        pending.ifPresent(p -> why.add(p.message()));
        decision.stream()
                .flatMap(d -> d.kept().stream())
                .filter(k -> k.component().equals(name))
                .forEach(k -> why.add(describeDataLeft(k)));
        return new ComponentExplanation(
                name, choice.map(ClusterChoice::cluster).orElse(""), why, scores.orElse(null), now);
    }

    /**
     * Returns a sentence that names the PersistentVolumeClaims that a component left in a cluster where it ran before.
     */
    public static String describeDataLeft(RetainedVolumeClaims kept) {
        return kept.component() + " left data in " + kept.cluster() + ", in its claims " + kept.claims()
                + ": they stay until it is deleted.";
    }
}
