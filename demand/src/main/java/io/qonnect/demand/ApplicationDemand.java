package io.qonnect.demand;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.manifest.ManifestKind;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The most that the manifests of an application can ask for at a time. Quotas use this figure. Placement uses the
 * smaller {@link ComponentSpec#totalRequest}, which is what a component needs in order to start.
 *
 * @param components for each component, its objects that ask for something, with the pods that the application's own
 *     autoscalers may add. A component with {@code All} that names no clusters counts with one site
 */
public record ApplicationDemand(Map<String, List<ObjectDemand>> components, List<AutoscalerDemand> autoscalers) {
    public static final ApplicationDemand NONE = new ApplicationDemand(Map.of(), List.of());

    private static final Set<String> REPLICATED = ManifestKind.names(ManifestKind::hasReplicas);

    public static ApplicationDemand of(ApplicationSpec spec) {
        // an autoscaler also scales the workload of another component, whenever both run in the same cluster
        List<AutoscalerDemand> autoscalers = spec.components().stream()
                .flatMap(component -> autoscalers(component.manifests()).stream())
                .toList();
        Map<String, List<AutoscalerDemand>> byTarget = byTarget(autoscalers);
        Map<String, List<ObjectDemand>> components = new LinkedHashMap<>();
        for (ComponentSpec component : spec.components()) {
            components.put(
                    component.name(),
                    objects(component.manifests(), byTarget).stream()
                            .map(object -> spread(object, component))
                            .toList());
        }
        return new ApplicationDemand(Collections.unmodifiableMap(components), autoscalers);
    }

    /** Returns the demand of an object in all clusters of its component. Every site counts with the largest override, because labels may change at any time. */
    private static ObjectDemand spread(ObjectDemand object, ComponentSpec component) {
        Spread spread = component.spread();
        if (spread == null) {
            return object;
        }
        ObjectDemand largest = REPLICATED.contains(object.kind())
                ? object.scaledBy(new AutoscalerDemand(object.kind(), object.name(), spread.largestOverride()))
                : object;
        return largest.inClusters(clustersOf(component).orElse(1));
    }

    /** Returns in how many clusters a component can run at most, apart from moves; empty = it has {@code All} and names no clusters. */
    public static OptionalInt clustersOf(ComponentSpec component) {
        Spread spread = component.spread();
        if (spread == null || !spread.isAll()) {
            return OptionalInt.of(spread == null ? 1 : spread.clusters());
        }
        ClusterAffinity affinity = component.affinity();
        return affinity.clusterNames().isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of((int) affinity.clusterNames().stream()
                        .distinct()
                        .filter(affinity::allows)
                        .count());
    }

    /** Returns the total of the applications of one namespace, whose autoscalers may scale each other's workloads. */
    public static QuotaAmount total(Collection<ApplicationDemand> applications) {
        Map<String, List<AutoscalerDemand>> byTarget = byTarget(applications.stream()
                .flatMap(application -> application.autoscalers.stream())
                .toList());
        return QuotaAmount.of(applications.stream()
                .flatMap(application -> application.components.values().stream())
                .flatMap(List::stream)
                .map(object -> scaled(object, byTarget))
                .toList());
    }

    /** Returns the objects of a component that ask for something; empty for an unknown component. */
    public List<ObjectDemand> objectsOf(String component) {
        return components.getOrDefault(component, List.of());
    }

    private static Map<String, List<AutoscalerDemand>> byTarget(List<AutoscalerDemand> autoscalers) {
        return autoscalers.stream().collect(Collectors.groupingBy(AutoscalerDemand::targetName));
    }

    private static ObjectDemand scaled(ObjectDemand object, Map<String, List<AutoscalerDemand>> byTarget) {
        ObjectDemand scaled = object;
        for (AutoscalerDemand autoscaler : byTarget.getOrDefault(object.name(), List.of())) {
            scaled = scaled.scaledBy(autoscaler);
        }
        return scaled;
    }

    /** Returns the demand of those manifests that ask for something, with the pods that autoscalers among them may add. */
    public static List<ObjectDemand> ofManifests(List<JsonNode> manifests) {
        return objects(manifests, byTarget(autoscalers(manifests)));
    }

    private static List<AutoscalerDemand> autoscalers(List<JsonNode> manifests) {
        return manifests.stream()
                .flatMap(manifest -> AutoscalerDemand.of(manifest).stream())
                .toList();
    }

    private static List<ObjectDemand> objects(List<JsonNode> manifests, Map<String, List<AutoscalerDemand>> byTarget) {
        return manifests.stream()
                .flatMap(manifest -> ObjectDemandEstimator.of(manifest).stream())
                .map(object -> scaled(object, byTarget))
                .toList();
    }
}
