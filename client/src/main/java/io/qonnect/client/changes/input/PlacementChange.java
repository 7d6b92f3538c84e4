package io.qonnect.client.changes.input;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A change of the rules by which an application restricts its clusters. What-if questions and {@code set placement} apply
 * it in the same way, so that a preview is that of the real change.
 *
 * @param application {@code namespace/name}
 * @param components those whose tiers or affinity change; empty = all
 * @param tiers the new tiers in order of preference, or only {@link #ANY_TIER}; empty = they stay
 * @param noAffinity true = the {@code clusterAffinity} is removed; null = it stays
 * @param noConstraint the metric whose constraints are removed, which holds for all components; null = none
 */
public record PlacementChange(
        String application,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> components,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> tiers,
        @Nullable Boolean noAffinity,
        @Nullable String noConstraint) {
    public static final String ANY_TIER = "any";

    public PlacementChange {
        components = components == null ? List.of() : List.copyOf(components);
        tiers = tiers == null ? List.of() : List.copyOf(tiers);
        noAffinity = Boolean.TRUE.equals(noAffinity) ? Boolean.TRUE : null;
    }

    public static PlacementChange ofTiers(AppKey application, List<String> components, List<String> tiers) {
        return new PlacementChange(application.toString(), components, tiers, null, null);
    }

    public static PlacementChange withoutAffinity(AppKey application, List<String> components) {
        return new PlacementChange(application.toString(), components, List.of(), true, null);
    }

    public static PlacementChange withoutConstraint(AppKey application, String metric) {
        return new PlacementChange(application.toString(), List.of(), List.of(), null, metric);
    }

    /**
     * Returns the changed specification.
     *
     * @throws RequestFailed if the change is empty, or names a component, tier or constraint that does not exist
     */
    public ApplicationSpec applyTo(ApplicationSpec spec) {
        if (tiers.isEmpty() && noAffinity == null && noConstraint == null) {
            throw RequestFailed.refused("The placement change of " + SafeText.quoted(String.valueOf(application))
                    + " changes nothing. Name tiers, or remove the affinity or a constraint.");
        }
        if (noConstraint != null && !components.isEmpty() && tiers.isEmpty() && noAffinity == null) {
            throw RequestFailed.refused(
                    "A constraint holds for all components of an application, so name no component.");
        }
        List<String> own = spec.components().stream()
                .filter(one -> !EntrySplitter.isSplitOff(one))
                .map(ComponentSpec::name)
                .toList();
        for (String name : components) {
            if (!own.contains(name)) {
                throw RequestFailed.refused(application + " has no component " + SafeText.quoted(name) + "."
                        + DidYouMean.nearest(name, own)
                                .map(near -> " Did you mean " + near + "?")
                                .orElse(""));
            }
        }
        List<String> selected = components.isEmpty() ? own : components;
        return spec.withQos(qos(spec.qos()))
                .withComponents(spec.components().stream()
                        .map(one -> selected.contains(one.name()) ? change(one) : one)
                        .toList());
    }

    private ComponentSpec change(ComponentSpec component) {
        ComponentSpec tiered = tiers.isEmpty() ? component : component.withTiers(parsedTiers());
        return noAffinity == null ? tiered : tiered.withAffinity(ClusterAffinity.ANY);
    }

    private List<Tier> parsedTiers() {
        if (tiers.equals(List.of(ANY_TIER))) {
            return List.of();
        }
        List<Tier> parsed = tiers.stream()
                .distinct()
                .flatMap(name -> Stream.of(Tier.cloud, Tier.fog, Tier.edge)
                        .filter(tier -> tier.name().equals(name)))
                .toList();
        if (parsed.size() != tiers.size()) {
            throw RequestFailed.refused("The tiers are " + SafeText.quoted(String.join(",", tiers))
                    + "; they must be any, or some of cloud, fog and edge, each once.");
        }
        return parsed;
    }

    private QosSpec qos(QosSpec qos) {
        if (noConstraint == null) {
            return qos;
        }
        String metric = Metric.named(noConstraint).map(Metric::id).orElse(noConstraint);
        List<Constraint> kept = qos.constraints().stream()
                .filter(one -> !one.metric().equals(metric))
                .toList();
        if (kept.size() == qos.constraints().size()) {
            throw RequestFailed.refused(application + " has no constraint on " + SafeText.quoted(noConstraint) + "."
                    + (kept.isEmpty()
                            ? ""
                            : " It has some on "
                                    + kept.stream()
                                            .map(Constraint::metric)
                                            .distinct()
                                            .collect(Collectors.joining(", ")) + "."));
        }
        return new QosSpec(qos.weights(), qos.algorithm(), kept, qos.whenUnknown(), qos.moreIsBetter());
    }

    /** Returns the command that makes the change. */
    public String command() {
        List<String> words =
                new ArrayList<>(List.of("set", "placement", DisplayFormatter.app(AppKey.parse(application))));
        if (!components.isEmpty()) {
            words.addAll(List.of("--component", String.join(",", components)));
        }
        if (!tiers.isEmpty()) {
            words.addAll(List.of("--tier", String.join(",", tiers)));
        }
        if (noAffinity != null) {
            words.add("--no-affinity");
        }
        if (noConstraint != null) {
            words.addAll(List.of("--no-constraint", noConstraint));
        }
        return SuggestedCommandFormatter.command(words);
    }
}
