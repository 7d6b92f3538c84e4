package io.qonnect.agent.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.health.StatusConditionReader;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ImageBuildResult;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObjectView.Health;
import io.qonnect.agent.observe.OperatorManagedPods;
import io.qonnect.agent.operators.OperatorManagedKind;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.scaling.Autoscaler;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.camel.CamelServiceGenerator;
import io.qonnect.kb.camel.CamelTraitEditor;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.JsonHash;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Integrations and Pipes of Camel K. For a Pipe, the operator creates an Integration of the same name and labels. */
public final class CamelKindHandler implements OperatorManagedKind {
    static final String GROUP = "camel.apache.org";
    static final String API = GROUP + "/v1";
    static final String POD_LABEL = CamelServiceGenerator.POD_LABEL;

    @Override
    public boolean isFor(ObjectRef ref) {
        return ref.group().equals(GROUP)
                && (ref.kind().equals("Integration") || ref.kind().equals("Pipe"));
    }

    /**
     * Returns Pipes before Integrations, because the operator copies the replica count of a Pipe to its Integration.
     */
    @Override
    public List<Resource> resources() {
        return List.of(new Resource(API, "pipes"), new Resource(API, "integrations"));
    }

    @Override
    public Health health(JsonNode object) {
        return CamelStatusReader.health(object);
    }

    @Override
    public HealthIssue healthIssue(JsonNode object, ObjectRef ref, boolean failed) {
        return CamelStatusReader.healthIssue(object, ref, failed);
    }

    @Override
    public String podLabel() {
        return POD_LABEL;
    }

    @Override
    public String revisionOf(JsonNode pod) {
        for (JsonNode container : pod.at("/spec/containers")) {
            for (JsonNode variable : container.path("env")) {
                if (variable.path("name").asText().equals("CAMEL_K_DIGEST")) {
                    return variable.path("value").asText();
                }
            }
        }
        return "";
    }

    @Override
    public OperatorManagedPods pods(JsonNode object, ObjectRef ref) {
        boolean permanent = StatusConditionReader.is(object, "DeploymentAvailable", "True");
        JsonNode kit = object.at("/status/integrationKit");
        return new OperatorManagedPods(
                ObjectOwner.ofOperated(ref.namespace(), ref.name()),
                permanent
                        ? object.at("/spec/replicas").asInt(1)
                        : object.at("/status/replicas").asInt(),
                permanent,
                permanent ? object.at("/status/digest").asText() : "",
                ref.kind().equals("Pipe") ? new ObjectRef(API, "Integration", ref.namespace(), ref.name()) : null,
                CamelStatusReader.missingKamelets(object),
                kit.has("name")
                        ? new ObjectRef(
                                API,
                                IntegrationKitReader.KIND,
                                kit.path("namespace").asText(ref.namespace()),
                                kit.path("name").asText())
                        : null,
                BuiltImageInjector.reusedImage(object));
    }

    @Override
    public Optional<Autoscaler> autoscaler(JsonNode object) {
        ObjectRef ref = ObjectRef.of(object);
        JsonNode trait = CamelTraitEditor.of(object, "keda");
        return trait.path("enabled").asBoolean()
                ? Optional.of(Autoscaler.ofKeda(ref, ref.name(), trait))
                : Optional.empty();
    }

    @Override
    public void complete(ObjectNode object, @Nullable JsonNode live, Command command, MemberClusterApi api)
            throws ApiFailure {
        // an image that the user supplies may have no health checks
        if (CamelManifestInspector.isBuiltByOperator(object)) {
            HealthTraitInjector.add(object, live);
            BuiltImageInjector.add(object, live, source(ObjectRef.of(object), command), command.images(), api);
        }
    }

    @Override
    public ImageBuildResult read(ObjectRef build, MemberClusterApi api) throws ApiFailure {
        return IntegrationKitReader.read(build, api);
    }

    @Override
    public Optional<HealthIssue> causeIn(String log) {
        return CamelCrashLogParser.cause(log);
    }

    /**
     * Returns a hash of the object's manifest and of the command's Kamelets. The Kamelets are included because their
     * dependencies are built into the image.
     */
    @Override
    public String source(ObjectRef ref, Command command) {
        ArrayNode parts = Json.mapper().createArrayNode();
        for (JsonNode object : command.objects()) {
            ObjectRef other = ObjectRef.of(object);
            if (other.isSameObjectAs(ref) || other.kind().equals("Kamelet")) {
                ObjectNode part = object.deepCopy();
                part.withObject("/spec").remove("replicas");
                parts.add(part.path("spec")).add(part.at("/metadata/annotations"));
            }
        }
        return JsonHash.of(parts).substring(0, 16);
    }
}
