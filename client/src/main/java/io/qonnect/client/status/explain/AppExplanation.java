package io.qonnect.client.status.explain;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.risk.IgnoredInput;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.status.SlotState;
import io.qonnect.qos.traffic.TrafficExplainer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
     * @param now present problems and the state of its data, from the reports of the clusters; empty = none are known
     * @param slots the numbered slots of a spread component, whose {@code why} has only what holds for them all
     * @param sites the number of sites of a component with {@code clusters: All}; null for others. Its {@code scores} have no candidates, and count the clusters without a copy
     */
    public record ComponentExplanation(
            String component,
            String cluster,
            List<String> why,
            @Nullable ComponentScores scores,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> now,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SlotExplanation> slots,
            @Nullable Integer sites) {
        public ComponentExplanation {
            slots = slots == null ? List.of() : List.copyOf(slots);
        }

        private ComponentExplanation withRemark(Optional<String> remark) {
            return new ComponentExplanation(
                    component,
                    cluster,
                    Stream.concat(why.stream(), remark.stream()).toList(),
                    scores,
                    now,
                    slots,
                    sites);
        }
    }

    /**
     * Explains one numbered slot of a spread component.
     *
     * @param slot its number, from 1
     * @param cluster the cluster that was chosen for it; null = none
     * @param why why it has that cluster, or why it waits
     */
    public record SlotExplanation(String slot, @Nullable String cluster, List<String> why) {}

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
        Optional<ApplicationSpec> wanted =
                Optional.ofNullable(view.wishes().get(application)).flatMap(Wish::wanted);
        ComponentExplainer explainer = new ComponentExplainer(wanted, decision, sheet, traffic, view::clusterRecords);
        List<ComponentExplanation> all = ComponentStatus.of(view, application).stream()
                .filter(c -> only.isEmpty() || only.get().equals(c.component()))
                .map(c -> explainer
                        .explain(c.component(), currentIssues(view, application, c, sheet))
                        .withRemark(MoveByHandExplainer.of(view, application, c.component())))
                .toList();
        return new AppExplanation(
                application,
                sheet.map(ScoreSheet::generation).orElse(-1L),
                all,
                wanted.map(ApplicationSpec::converted).orElse(null),
                wanted.map(spec -> Warning.texts(IgnoredInput.ofApplication(spec, view)))
                        .orElse(List.of()));
    }

    /** Explains a decision that may be hypothetical, with the cluster scores that it is based on. */
    public static AppExplanation of(
            Decision decision,
            ScoreSheet sheet,
            Optional<ApplicationSpec> wanted,
            Map<String, ClusterRecords> clusters) {
        ComponentExplainer explainer = new ComponentExplainer(
                wanted, Optional.of(decision), Optional.of(sheet), Optional.empty(), () -> clusters);
        List<ComponentExplanation> all = sheet.components().stream()
                .map(scores -> explainer.explain(scores.component(), List.of()))
                .toList();
        return new AppExplanation(sheet.application(), sheet.generation(), all, null, List.of());
    }

    /** Returns this explanation with a further reason for some components, by their names. */
    public AppExplanation withRemarks(Function<String, Optional<String>> remarks) {
        return new AppExplanation(
                application,
                generation,
                components.stream()
                        .map(one -> one.withRemark(remarks.apply(one.component())))
                        .toList(),
                converted,
                ignored);
    }

    private static List<String> currentIssues(
            FederationView view, AppKey application, ComponentStatus component, Optional<ScoreSheet> sheet) {
        Stream<String> problems = component.copies().stream()
                .filter(c -> !c.issue().isEmpty())
                .map(c -> component.component() + " in " + c.cluster() + " now: " + c.issue());
        Optional<String> job = sheet.flatMap(s -> s.component(component.component()))
                .flatMap(scores -> scores.candidates().stream().findFirst())
                .flatMap(best -> holdingJob(view, application, component, best.cluster()));
        return Stream.of(
                        ComponentDataStatus.sentences(view, component).stream(),
                        offlineSites(component).stream(),
                        problems,
                        job.stream())
                .flatMap(sentences -> sentences)
                .toList();
    }

    private static Optional<String> offlineSites(ComponentStatus component) {
        List<String> offline = component.slots().stream()
                .filter(slot -> slot.isSite() && slot.state() == SlotState.Offline)
                .flatMap(slot -> Stream.ofNullable(slot.cluster()))
                .toList();
        return offline.isEmpty()
                ? Optional.empty()
                : Optional.of(DisplayFormatter.count(offline.size(), "site is", "sites are") + " offline: "
                        + DisplayFormatter.firstNames(offline) + ".");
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

    /**
     * Returns a sentence that names the PersistentVolumeClaims that a component left in a cluster where it ran before.
     */
    public static String describeDataLeft(RetainedVolumeClaims kept) {
        return kept.component() + " left data in " + kept.cluster() + ", in its PVCs " + kept.claims()
                + ": they stay until it is deleted.";
    }
}
