package io.qonnect.qos.filter;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSecrets;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.NodeLabelMatch;
import io.qonnect.qos.filter.Feasibility.Infeasible;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a cluster that a component's tiers and cluster affinity are matched against. Score and the lead
 * both match with this record, so they agree on which clusters a component's declaration allows.
 *
 * @param untrustedLabels see {@link ClusterProfile#untrustedLabels()}
 * @param onlyNamedSecrets see {@link ClusterProfile#onlyNamedSecrets()}
 * @param declaredLabels the keys of the labels that an operator has declared; empty until {@link #with} adds the registration
 */
public record ClusterAttributes(
        String name,
        Tier tier,
        Map<String, String> labels,
        List<String> untrustedLabels,
        boolean onlyNamedSecrets,
        Set<String> declaredLabels) {

    public static ClusterAttributes of(ClusterProfile profile) {
        return new ClusterAttributes(
                profile.cluster(),
                profile.tier(),
                profile.labels(),
                profile.untrustedLabels(),
                profile.onlyNamedSecrets(),
                Set.of());
    }

    /** Returns these attributes with the tier and the labels of a registration, which may be newer than the profile. */
    public ClusterAttributes with(ClusterRegistration registration) {
        Map<String, String> all = new TreeMap<>(labels);
        all.putAll(registration.labels());
        boolean named = registration.hasOnlyNamedSecrets();
        Collection<String> reported = named ? all.keySet() : untrustedLabels;
        return new ClusterAttributes(
                name,
                registration.tier(),
                all,
                reported.stream()
                        .filter(key -> !registration.labels().containsKey(key))
                        .toList(),
                named,
                registration.labels().keySet());
    }

    /** Whether a component's tiers and affinity allow this cluster. */
    public boolean isAllowedFor(ComponentSpec component) {
        return mismatch(component).isEmpty();
    }

    /** Whether a component allows this cluster, apart from some labels of its selector. A label that an operator has declared is never waived. */
    public boolean isAllowedWithout(ComponentSpec component, Predicate<Map.Entry<String, String>> waived) {
        return isAllowedFor(component)
                || isAllowedFor(component.withAffinity(component
                        .affinity()
                        .withoutLabels(waived.and(label -> !declaredLabels.contains(label.getKey())))));
    }

    /**
     * Whether this cluster is a site of a component with {@code clusters: All}.
     *
     * @param matched the labels of its nodes by which the cluster got its copy; null = there are none
     */
    public boolean isSiteOf(ComponentSpec component, @Nullable NodeLabelMatch matched) {
        return matched == null
                ? isAllowedFor(component)
                : isAllowedWithout(component, matched.labels().entrySet()::contains);
    }

    /** Returns why a component's tiers or affinity rule this cluster out; empty = they allow it. */
    public Optional<Infeasible> mismatch(ComponentSpec component) {
        return tierMismatch(component).or(() -> affinityMismatch(component)).or(() -> ownNamingMismatch(component));
    }

    /** Returns why the cluster must not get Secrets by a component's declaration; empty = it may. */
    public Optional<Infeasible> mismatchForSecrets(ComponentSpec component) {
        return mismatch(component).or(() -> namingMismatch(component)).or(() -> untrustedMatch(component));
    }

    /** Returns {@link #namingMismatch} for a component that has Secrets itself. */
    Optional<Infeasible> ownNamingMismatch(ComponentSpec component) {
        return namingMismatch(component).filter(refusal -> ComponentSecrets.hasAny(component));
    }

    /**
     * Returns why a cluster that gets only named Secrets is not named by a component; empty = it is, or gets all. The clusters of a tenant do not count.
     * An entry that names no cluster passes, since the lead checks the declaration of its pods.
     */
    public Optional<Infeasible> namingMismatch(ComponentSpec component) {
        if (!onlyNamedSecrets) {
            return Optional.empty();
        }
        ClusterAffinity written = component.affinity().asWritten();
        boolean named = written.clusterNames().contains(name)
                || component.tiers().contains(tier)
                || written.matchLabels().entrySet().stream()
                        .anyMatch(label -> label.getValue().equals(labels.get(label.getKey()))
                                && !untrustedLabels.contains(label.getKey()))
                || (EntrySplitter.isSplitOff(component) && written.equals(ClusterAffinity.ANY));
        return named
                ? Optional.empty()
                : Optional.of(new Infeasible(
                        RejectionCode.NOT_NAMED,
                        name + " gets only the Secrets of components that name it, its tier or a declared label; "
                                + component.name() + " does not."));
    }

    Optional<Infeasible> tierMismatch(ComponentSpec component) {
        return TierFilter.rank(component, tier) >= 0
                ? Optional.empty()
                : Optional.of(new Infeasible(
                        RejectionCode.TIER_MISMATCH,
                        name + " is in tier " + tier + "; " + component.name() + " may be in " + component.tiers()
                                + "."));
    }

    Optional<Infeasible> affinityMismatch(ComponentSpec component) {
        ClusterAffinity affinity = component.affinity();
        if (affinity.exclude().contains(name)) {
            return outsideAffinity(component, "is excluded by name");
        }
        if (!affinity.allows(name)) {
            return outsideAffinity(component, "is not one of the named clusters");
        }
        for (Map.Entry<String, String> label : affinity.matchLabels().entrySet()) {
            String found = labels.get(label.getKey());
            if (found == null) {
                return outsideAffinity(component, "has no label " + label.getKey() + ", wanted is " + label.getValue());
            }
            if (!label.getValue().equals(found)) {
                return outsideAffinity(
                        component, "has label " + label.getKey() + "=" + found + ", wanted is " + label.getValue());
            }
        }
        return Optional.empty();
    }

    private Optional<Infeasible> outsideAffinity(ComponentSpec component, String why) {
        return Optional.of(new Infeasible(
                RejectionCode.NOT_IN_AFFINITY, name + " " + why + " (clusterAffinity of " + component.name() + ")."));
    }

    /** Returns the first label of a component's selector that only the cluster's own reports satisfy, as a refusal. */
    public Optional<Infeasible> untrustedMatch(ComponentSpec component) {
        return component.affinity().matchLabels().entrySet().stream()
                .filter(label -> untrustedLabels.contains(label.getKey())
                        && label.getValue().equals(labels.get(label.getKey())))
                .findFirst()
                .map(label -> new Infeasible(
                        RejectionCode.LABEL_NOT_DECLARED,
                        name + " only reports the label " + label.getKey() + "=" + label.getValue()
                                + "; the Secrets of " + component.name() + " need a declared label."));
    }
}
