package io.qonnect.agent.reconcile.handover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adopts objects that somebody else created, if the application asks for adoption. All objects are checked with a dry
 * run before the first one is changed. The agent becomes the only owner of the fields that the manifest sets, so that a
 * later manifest can remove these fields. The agent also takes over what the former manager set in the spec of the
 * pods, so that a variable or volume that the manifest no longer has does not stay. Other fields keep their owners.
 */
public final class ObjectAdopter {
    private static final Set<String> CONFIGURATION = Set.of("ConfigMap", "Secret");
    private static final List<String> DATA = List.of("data", "binaryData");

    /** An object to apply, and the result that a dry run returned for it. */
    private record DryRun(ObjectNode labelled, JsonNode dryRunResult) {}

    private final ObjectUpdateApi updateApi;
    private final OwnershipLabeler objectLabels;
    private final Command command;

    public ObjectAdopter(ObjectUpdateApi updateApi, OwnershipLabeler objectLabels, Command command) {
        this.updateApi = updateApi;
        this.objectLabels = objectLabels;
        this.command = command;
    }

    /**
     * Returns the name of the controller that would revert changes to an object, as text for users; empty = there is
     * none, so the object can be adopted.
     */
    public static String controllerOf(JsonNode live) {
        for (JsonNode owner : live.at("/metadata/ownerReferences")) {
            if (owner.path("controller").asBoolean()) {
                return owner.path("kind").asText() + " " + owner.path("name").asText();
            }
        }
        return live.at("/metadata/labels").has(OwnershipLabeler.SYSTEM) ? "another installation of QONNECT" : "";
    }

    /** Returns whether this command has to adopt a live object. */
    public boolean shouldAdopt(JsonNode live) {
        return command.adopt()
                && !objectLabels.belongsToInstallation(live)
                && controllerOf(live).isEmpty();
    }

    /**
     * Checks all objects to adopt with a dry run, and then removes other field managers from the fields that the
     * manifests set. The following apply makes the agent the only owner of these fields.
     *
     * @param live the live objects; updated with their new state
     */
    public void prepare(Map<ObjectRef, Optional<JsonNode>> live) throws ApiFailure {
        List<DryRun> tried = new ArrayList<>();
        boolean reconfigured = false;
        for (JsonNode object : command.objects()) {
            JsonNode existing =
                    live.getOrDefault(ObjectRef.of(object), Optional.empty()).orElse(null);
            if (existing != null && shouldAdopt(existing)) {
                ObjectNode marked = objectLabels.mark(object, command.component(), command.stamp());
                JsonNode result = attempt(marked, existing);
                tried.add(new DryRun(marked, result));
                reconfigured |= CONFIGURATION.contains(object.path("kind").asText())
                        && DATA.stream().anyMatch(part -> !result.path(part).equals(existing.path(part)));
            }
        }
        for (DryRun each : tried) {
            ObjectRef ref = ObjectRef.of(each.labelled());
            JsonNode existing = live.getOrDefault(ref, Optional.empty()).orElseThrow();
            live.put(ref, Optional.of(take(ref, each, existing, reconfigured)));
        }
    }

    /**
     * Returns the result of a dry run. An object that cannot be changed to match its manifest is not replaced, since
     * QONNECT must not delete an object that others created.
     */
    private JsonNode attempt(ObjectNode marked, JsonNode live) throws ApiFailure {
        ObjectNode wish = marked.deepCopy();
        String template = OwnershipLabeler.template(ObjectRef.of(marked));
        if (template != null) {
            AdoptedPodTemplatePreserver.removeLabels(wish, template);
        }
        OwnershipLabeler.expect(wish, live);
        try {
            return updateApi.dryRunApply(wish);
        } catch (ApiFailure refused) {
            if (refused.isDryRunUnsupported()) {
                return live;
            }
            throw refused.isInvalid()
                    ? refused.withMessageSuffix(
                            "; nothing was taken over. Write in the manifest what the object has there, or"
                                    + " remove the object")
                    : refused;
        }
    }

    /**
     * Takes over the fields that the manifest sets in a live object.
     *
     * @param reconfigured whether the manifest changes configuration that the pods may read as environment variables
     */
    private JsonNode take(ObjectRef ref, DryRun tried, JsonNode live, boolean reconfigured) throws ApiFailure {
        JsonNode fields = AgentOwnedFields.tree(tried.dryRunResult());
        ArrayNode owners = ownersWithout(fields, live);
        String template = OwnershipLabeler.template(ref);
        boolean leftovers = template != null
                && !JobRunPolicy.isJob(ref)
                && FormerManagerFields.transfer(owners, live, fields, template);
        ObjectNode taken = (owners.isEmpty() ? live : updateApi.changeOwners(ref, live, owners)).deepCopy();
        JsonNode result = leftovers ? attempt(tried.labelled(), taken) : tried.dryRunResult();
        if (template != null
                && result.at(template).equals(live.at(template))
                && !(reconfigured && tried.labelled().at(template + "/metadata").has("annotations"))) {
            AdoptedPodTemplatePreserver.annotate(taken, tried.labelled(), template);
        }
        return taken;
    }

    /** Returns the {@code managedFields} of an object without these fields. */
    private static ArrayNode ownersWithout(JsonNode fields, JsonNode live) {
        ArrayNode owners = Json.mapper().createArrayNode();
        for (JsonNode entry : live.at("/metadata/managedFields")) {
            ObjectNode left = entry.deepCopy();
            if (entry.path("subresource").asText().isEmpty() && left.path("fieldsV1") instanceof ObjectNode theirs) {
                remove(fields, theirs);
            }
            if (!left.path("fieldsV1").isEmpty()) {
                owners.add(left);
            }
        }
        return owners;
    }

    private static void remove(JsonNode fields, ObjectNode theirs) {
        for (Map.Entry<String, JsonNode> field : fields.properties()) {
            if (theirs.path(field.getKey()) instanceof ObjectNode within) {
                remove(field.getValue(), within);
                if (within.isEmpty()) {
                    theirs.remove(field.getKey());
                }
            }
        }
    }
}
