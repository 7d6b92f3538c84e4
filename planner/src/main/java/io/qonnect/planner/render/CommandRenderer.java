package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import io.qonnect.kb.application.manifest.ExternalDnsAnnotations;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.camel.StoppableIntegrationConfigurer;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.JsonHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Renders the command that tells a cluster's agent to run or stop a component. The result depends only on one decision
 * and the wish that it names. The manifests are changed as follows:
 *
 * <ul>
 *   <li>Placeholders such as {@code ${db.host}} are replaced by the address of the called component, and those such as {@code ${cluster.name}} by the values of the copy's cluster.
 *   <li>A pod template that uses such values, directly or through a ConfigMap or Secret of the component, gets their
 *       hash as annotation {@value #BINDINGS_HASH}. A changed value thus rolls the pods.
 *   <li>The hash of the ConfigMaps and Secrets that pods read as environment is added as {@value #CONFIG_HASH}.
 *   <li>Deployments and StatefulSets get the decided number of replicas, unless each workload has its own number.
 *   <li>The field {@code replicas} is removed from a workload that an autoscaler of the component scales.
 *   <li>A Job is annotated with the hash of its manifest to make changes detectable, because its pods cannot be rolled.
 *   <li>A CronJob is suspended while its schedule runs elsewhere ({@link CronJobCommandEditor}).
 * </ul>
 */
public final class CommandRenderer {
    public static final String BINDINGS_HASH = "qonnect.io/bindings-hash";
    public static final String CONFIG_HASH = ConfigReferenceFinder.CONFIG_HASH;

    private static final Set<String> SCALED = ManifestKind.names(ManifestKind::hasReplicas);
    private static final Set<String> ROLLED = ManifestKind.names(ManifestKind::isLongRunning);
    private static final Set<String> AUTOSCALERS = Set.of("HorizontalPodAutoscaler", "ScaledObject");
    private static final Set<String> TEMPLATED = ManifestKind.names(ManifestKind::isWorkload);

    private CommandRenderer() {}

    /** Returns the command that stops a Retired copy. */
    public static Command stop(AppKey application, Copy copy) {
        return Command.builder(
                        application.component(copy.component()), copy.stamp(), copy.generation(), Command.Action.Stop)
                .permanent(copy.permanent())
                .data(copy.data())
                .build();
    }

    /**
     * Returns the command that runs a copy.
     *
     * @param component component as specified in the copy's generation
     * @param exclusive whether the wish forbids a second running copy elsewhere
     */
    public static Command run(AppKey application, Copy copy, ComponentSpec component, boolean exclusive) {
        PlaceholderValues values = new PlaceholderValues(copy);
        List<JsonNode> objects = new ArrayList<>();
        Map<String, Set<String>> reads = new TreeMap<>();
        for (JsonNode manifest : component.manifests()) {
            Set<String> read = new TreeSet<>();
            objects.add(values.fill(manifest, read));
            if (!read.isEmpty()) {
                reads.put(name(manifest), read);
            }
        }
        Set<String> autoscaled = autoscaled(component.manifests());
        for (int i = 0; i < objects.size(); i++) {
            if (objects.get(i) instanceof ObjectNode object) {
                if (SCALED.contains(object.path("kind").asText())) {
                    scale(object, component, copy, autoscaled);
                }
                renderWorkload(object, component.manifests().get(i), values, reads, autoscaled);
                keepClaims(object, exclusive);
                rollWithConfig(object, component.manifests());
                setDefaultPolicyTypes(object);
                CronJobCommandEditor.mark(object, copy);
                ExternalDnsAnnotations.setTarget(object, copy.dnsTargets());
                if (copy.unannounced()) {
                    ExternalDnsAnnotations.hide(object);
                }
                if (exclusive) {
                    markExclusive(object);
                }
            }
        }
        return Command.builder(
                        application.component(copy.component()), copy.stamp(), copy.generation(), Command.Action.Run)
                .replicas(copy.replicas())
                .lastReport(copy.lastReport())
                .objects(objects)
                .adopt(component.adopt())
                .namespaceLabels(component.namespaceLabels())
                .images(copy.images())
                .paused(copy.paused())
                .lostClaims(copy.lostClaims())
                .data(copy.data())
                .ignoreDifferences(component.ignoreDifferences())
                .build();
    }

    private static void markExclusive(ObjectNode object) {
        boolean integration = CamelManifestInspector.isIntegration(object);
        if (integration) {
            StoppableIntegrationConfigurer.makeStoppable(object);
        }
        if (integration || SCALED.contains(object.path("kind").asText())) {
            child(child(object, "metadata"), "labels").put(Command.EXCLUSIVE, "true");
        }
    }

    private static void scale(ObjectNode object, ComponentSpec component, Copy copy, Set<String> autoscaled) {
        if (!(object.path("spec") instanceof ObjectNode spec)) {
            return;
        }
        boolean own = component.hasOwnReplicas();
        if (!autoscaled.contains(name(object))) {
            spec.put("replicas", own ? spec.path("replicas").asInt() : copy.replicas());
            return;
        }
        if (own) {
            child(child(object, "metadata"), "annotations")
                    .put(Command.REPLICAS, spec.path("replicas").asText());
        }
        spec.remove("replicas");
    }

    private static void renderWorkload(
            ObjectNode object,
            JsonNode manifest,
            PlaceholderValues values,
            Map<String, Set<String>> reads,
            Set<String> autoscaled) {
        String kind = object.path("kind").asText();
        if (CamelManifestInspector.isIntegration(object)
                && (CamelManifestInspector.isScaledByKeda(object) || autoscaled.contains(name(object)))
                && object.path("spec") instanceof ObjectNode spec) {
            spec.remove("replicas");
        }
        if (kind.equals("Job")) {
            child(child(object, "metadata"), "annotations")
                    .put(Command.MANIFEST_HASH_ANNOTATION, JsonHash.of(manifest));
        }
        ObjectNode template = template(object, kind);
        JsonNode original = template(manifest, kind);
        if (template == null || original == null) {
            return;
        }
        Set<String> read = new TreeSet<>();
        values.fill(original, read);
        ConfigReferenceFinder.of(template).forEach(name -> read.addAll(reads.getOrDefault(name, Set.of())));
        if (!read.isEmpty()) {
            child(child(template, "metadata"), "annotations").put(BINDINGS_HASH, values.hash(read));
        }
    }

    /**
     * Makes a StatefulSet retain its volume claims when a move deletes it. docs/development/decisions.md gives the
     * rationale.
     *
     * @param exclusive whether the component must never run twice. It is then scaled to zero when its cluster is cut
     *     off, so the claims must survive scaling too
     */
    private static void keepClaims(ObjectNode object, boolean exclusive) {
        if (object.path("kind").asText().equals("StatefulSet")
                && object.path("spec").path("persistentVolumeClaimRetentionPolicy") instanceof ObjectNode policy) {
            policy.put("whenDeleted", "Retain");
            if (exclusive) {
                policy.put("whenScaled", "Retain");
            }
        }
    }

    /**
     * Sets {@code policyTypes} on a NetworkPolicy that omits the field, as an API server would. The API server sets the
     * default only at creation. Egress rules that a later wish adds would then have no effect, and removing all egress
     * rules would block all egress.
     */
    private static void setDefaultPolicyTypes(ObjectNode object) {
        if (object.path("kind").asText().equals("NetworkPolicy")
                && object.path("spec") instanceof ObjectNode spec
                && spec.path("policyTypes").isEmpty()) {
            ArrayNode types = spec.putArray("policyTypes").add("Ingress");
            if (!spec.path("egress").isEmpty()) {
                types.add("Egress");
            }
        }
    }

    /**
     * Adds a hash of the configuration to the pod template, so that a changed configuration triggers a roll-out.
     * Without a roll-out the change would have no effect: pods read their environment only at startup, and never notice
     * that an immutable ConfigMap or Secret was replaced. If the hash covers a Secret, the agent salts the hash.
     */
    private static void rollWithConfig(ObjectNode object, List<JsonNode> manifests) {
        ObjectNode template = ROLLED.contains(object.path("kind").asText()) ? template(object, "Deployment") : null;
        if (template == null) {
            return;
        }

        ArrayNode contents = JsonNodeFactory.instance.arrayNode();
        for (JsonNode manifest : manifests) {
            if (ConfigReferenceFinder.isHashed(manifest, template)) {
                List.of("data", "stringData", "binaryData").forEach(part -> contents.add(manifest.path(part)));
            }
        }
        if (!contents.isEmpty()) {
            child(child(template, "metadata"), "annotations")
                    .put(CONFIG_HASH, JsonHash.of(contents).substring(0, 16));
        }
    }

    /** Returns the workloads that an autoscaler scales, as {@code kind/name}. KEDA's scalers may omit the kind. */
    private static Set<String> autoscaled(List<JsonNode> manifests) {
        Set<String> targets = new TreeSet<>();
        for (JsonNode manifest : manifests) {
            if (AUTOSCALERS.contains(manifest.path("kind").asText())) {
                JsonNode target = manifest.path("spec").path("scaleTargetRef");
                targets.add(target.path("kind").asText("Deployment") + "/"
                        + target.path("name").asText());
            }
        }
        return targets;
    }

    private static String name(JsonNode object) {
        return object.path("kind").asText() + "/"
                + object.path("metadata").path("name").asText();
    }

    private static @Nullable ObjectNode template(JsonNode object, String kind) {
        JsonNode spec = object.path("spec");
        JsonNode template = TEMPLATED.contains(kind)
                ? spec.path("template")
                : kind.equals("CronJob") ? spec.path("jobTemplate").path("spec").path("template") : spec.path("none");
        return template instanceof ObjectNode node ? node : null;
    }

    private static ObjectNode child(ObjectNode parent, String name) {
        return parent.path(name) instanceof ObjectNode existing ? existing : parent.putObject(name);
    }
}
