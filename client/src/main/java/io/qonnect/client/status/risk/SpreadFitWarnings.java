package io.qonnect.client.status.risk;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterPlaceholders;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.name.LabelSyntax;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.qos.filter.ClusterAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says where the fields of a spread component do not fit the clusters that have joined, such as a label that none of them has. */
public final class SpreadFitWarnings {
    private final ComponentSpec component;
    private final Spread spread;
    private final List<ClusterAttributes> allowed;
    private final List<Warning> warnings = new ArrayList<>();

    private SpreadFitWarnings(ComponentSpec component, Spread spread, List<ClusterAttributes> clusters) {
        this.component = component;
        this.spread = spread;
        this.allowed = clusters.stream()
                .filter(cluster -> cluster.isAllowedFor(component))
                .toList();
    }

    /**
     * Returns the remarks on all spread components.
     *
     * @param view has the clusters' profiles; without them nothing is said
     */
    public static List<Warning> of(ApplicationSpec spec, FederationView view) {
        if (!spec.hasSpread() || view.profiles().isEmpty()) {
            return List.of();
        }
        return of(
                spec,
                view.profiles().values().stream()
                        .map(ClusterAttributes::of)
                        .sorted(Comparator.comparing(ClusterAttributes::name))
                        .toList());
    }

    public static List<Warning> of(ApplicationSpec spec, List<ClusterAttributes> clusters) {
        List<Warning> warnings = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            Spread spread = component.spread();
            if (spread != null) {
                warnings.addAll(new SpreadFitWarnings(component, spread, clusters).check(spec));
            }
        }
        return warnings;
    }

    private List<Warning> check(ApplicationSpec spec) {
        if (allowed.isEmpty()) {
            return List.of(WarningCode.NO_CLUSTER_MATCHES.of(component.name()));
        }
        checkNumber();
        spread.overrides().stream()
                .map(Spread.ReplicaOverride::matchLabels)
                .filter(labels -> allowed.stream()
                        .noneMatch(site -> site.labels().entrySet().containsAll(labels.entrySet())))
                .forEach(labels -> warnings.add(
                        WarningCode.OVERRIDE_UNMATCHED.of(component.name(), SafeText.plain(labels.toString()))));
        spec.components().stream()
                .flatMap(lister -> lister.manifests().stream()
                        .filter(manifest -> lister.name().equals(component.name())
                                || component.shared().contains(ObjectIds.of(manifest))))
                .flatMap(manifest -> ClusterPlaceholders.in(manifest.toString()).stream())
                .distinct()
                .forEach(name -> ClusterPlaceholders.labelOf(name).ifPresent(label -> checkValues(name, label)));
        component.connectivity().stream()
                .flatMap(call -> spec.component(call.target()).stream())
                .filter(ComponentSpec::runsAtAllSites)
                .forEach(this::checkProvider);
        return warnings;
    }

    private void checkNumber() {
        String across = spread.across();
        long values = allowed.stream()
                .map(cluster ->
                        across == null ? cluster.name() : cluster.labels().get(across))
                .filter(Objects::nonNull)
                .distinct()
                .count();
        if (values >= spread.clusters()) {
            return;
        }
        String asked = DisplayFormatter.count(spread.clusters(), "cluster");
        if (across == null) {
            warnings.add(WarningCode.FEW_CLUSTERS_MATCH.of(component.name(), asked, values));
        } else if (values == 0) {
            warnings.add(WarningCode.ACROSS_LABEL_UNKNOWN.of(component.name(), asked, across, guess(across)));
        } else {
            warnings.add(WarningCode.FEW_LABEL_VALUES.of(
                    component.name(), asked, across, DisplayFormatter.count(values, "value")));
        }
    }

    private void checkValues(String name, String label) {
        String placeholder = ClusterPlaceholders.written(name);
        List<String> lacking = named(cluster -> !cluster.labels().containsKey(label));
        if (!lacking.isEmpty()) {
            warnings.add(WarningCode.PLACEHOLDER_UNSET.of(
                    placeholder,
                    component.name(),
                    DisplayFormatter.firstNames(lacking),
                    lacking.size() == allowed.size() ? guess(label) : ""));
        }
        List<String> unsafe = named(
                cluster -> !ClusterPlaceholders.isInsertable(cluster.labels().getOrDefault(label, "")));
        if (!unsafe.isEmpty()) {
            warnings.add(WarningCode.PLACEHOLDER_UNSAFE.of(
                    placeholder, component.name(), DisplayFormatter.firstNames(unsafe), LabelSyntax.WORD_RULE));
        }
    }

    private void checkProvider(ComponentSpec provider) {
        List<String> without = named(site -> !site.isAllowedFor(provider));
        if (!without.isEmpty()) {
            warnings.add(WarningCode.PROVIDER_NOT_AT_SITE.of(
                    component.name(), provider.name(), DisplayFormatter.firstNames(without)));
        }
    }

    private List<String> named(Predicate<ClusterAttributes> which) {
        return allowed.stream().filter(which).map(ClusterAttributes::name).toList();
    }

    /** Suggests a label that the clusters have, also one that only differs by its domain. */
    private String guess(String label) {
        Set<String> known = allowed.stream()
                .flatMap(cluster -> cluster.labels().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        return DidYouMean.nearest(label, known)
                .or(() ->
                        known.stream().filter(key -> key.endsWith("/" + label)).findFirst())
                .map(SafeText::plain)
                .orElse("");
    }
}
