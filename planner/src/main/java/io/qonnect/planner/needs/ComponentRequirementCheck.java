package io.qonnect.planner.needs;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.SidecarInjection;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.report.MissingKindMessage;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.qos.explain.RejectionKind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a cluster has the custom resource kinds, operators and Camel Kamelets that a component needs. A cluster
 * passes if its agent has not reported what is installed.
 */
public final class ComponentRequirementCheck {
    /** Reason codes for a missing requirement, as written in records. */
    public static final String NO_KIND = MissingKindMessage.REASON;

    public static final String NO_OPERATOR = RejectionKind.NO_OPERATOR.code();
    public static final String NO_KAMELET = RejectionKind.NO_KAMELET.code();

    private ComponentRequirementCheck() {}

    /**
     * Returns the first requirement that a cluster lacks; null = none is known to be missing.
     *
     * @param shared the objects of other components that the cluster must take too
     * @param namespace namespace of the application
     * @param api the API that the cluster reports; null = none is reported
     * @param isSeen whether any cluster reports a given operator. An operator that no cluster reports may be installed
     *     in a way that agents cannot detect, so all clusters that serve the kind are tried
     */
    public static @Nullable ExclusionReason missingRequirement(
            ComponentSpec component,
            List<JsonNode> shared,
            String namespace,
            String cluster,
            @Nullable ServedApi api,
            Predicate<String> isSeen) {
        ExclusionReason forData = component.data() == null ? null : missingForData(component, cluster, api);
        if (api == null || forData != null) {
            return forData;
        }
        if (component.orderedHooks() && !api.runsHooks()) {
            return new ExclusionReason(
                    NO_OPERATOR, "the agent of " + cluster + " cannot run hooks in order; upgrade that agent");
        }
        for (JsonNode manifest :
                Stream.concat(component.manifests().stream(), shared.stream()).toList()) {
            String apiVersion = manifest.path("apiVersion").asText();
            String kind = manifest.path("kind").asText();
            if (ManifestKind.of(apiVersion, kind)
                    .filter(ManifestKind::isThirdParty)
                    .isEmpty()) {
                continue;
            }
            if (!api.serves(apiVersion, kind)) {
                return new ExclusionReason(NO_KIND, cluster + " does not serve " + kind + " of " + apiVersion);
            }
            for (String operator : operators(manifest)) {
                if (api.operators() != null && !api.operators().contains(operator) && isSeen.test(operator)) {
                    return new ExclusionReason(
                            NO_OPERATOR, cluster + " has no operator of " + operator + " that works");
                }
            }
            List<String> missing = missingKamelets(manifest, component, namespace, api.kamelets());
            if (!missing.isEmpty()) {
                return new ExclusionReason(NO_KAMELET, cluster + " has no Kamelet " + String.join(", ", missing));
            }
        }
        return null;
    }

    /** Returns the shared objects without which a component cannot run in a cluster. Where there is no Istio, only access policies that are meant for the component count. */
    public static List<JsonNode> neededShared(ApplicationSpec spec, ComponentSpec component, @Nullable ServedApi api) {
        return spec.sharedManifests(component).stream()
                .filter(object -> {
                    String id = ObjectIds.of(object);
                    return !ObjectScope.isOfMesh(id)
                            || (api != null && api.hasIstio())
                            || (ObjectScope.isAccessPolicy(id)
                                    && SidecarInjection.isIntended(component, spec.components()));
                })
                .toList();
    }

    private static List<String> operators(JsonNode manifest) {
        if (CamelManifestInspector.isIntegration(manifest)) {
            return CamelManifestInspector.isScaledByKeda(manifest)
                    ? List.of(ServedApi.CAMEL_K, ServedApi.KEDA)
                    : List.of(ServedApi.CAMEL_K);
        }
        return manifest.path("apiVersion").asText().startsWith("keda.sh/") ? List.of(ServedApi.KEDA) : List.of();
    }

    private static List<String> missingKamelets(
            JsonNode manifest, ComponentSpec component, String namespace, @Nullable List<String> installed) {
        if (installed == null || !CamelManifestInspector.isIntegration(manifest)) {
            return List.of();
        }
        Set<String> usable = new HashSet<>(installed);
        component.manifests().stream()
                .filter(CamelManifestInspector::isKamelet)
                .forEach(own ->
                        usable.add(namespace + "/" + own.at("/metadata/name").asText()));
        return CamelManifestInspector.kamelets(manifest).stream()
                .filter(name -> !usable.contains(name)
                        && !usable.contains(namespace + "/" + name)
                        && !usable.contains(name.substring(name.indexOf('/') + 1)))
                .toList();
    }

    /** Returns what a cluster lacks to take a component whose data moves; null = nothing. */
    private static @Nullable ExclusionReason missingForData(
            ComponentSpec component, String cluster, @Nullable ServedApi api) {
        DataSupport support = api == null ? null : api.data();
        if (support == null) {
            return new ExclusionReason(
                    RejectionKind.NO_DATA_MOVER.code(),
                    "the agent of " + cluster + " has not said that it can move data; upgrade that agent");
        }
        List<String> classes = support.storageClasses();
        for (JsonNode claim : DataObjects.claimSpecs(component.manifests())) {
            String name = claim.path("storageClassName").asText();
            if (classes != null && (name.isEmpty() ? !support.hasDefaultClass() : !classes.contains(name))) {
                return new ExclusionReason(
                        RejectionKind.NO_STORAGE_CLASS.code(),
                        cluster + (name.isEmpty() ? " has no default storage class" : " has no storage class " + name));
            }
        }
        return null;
    }
}
