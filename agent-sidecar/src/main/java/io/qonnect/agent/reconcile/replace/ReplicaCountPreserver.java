package io.qonnect.agent.reconcile.replace;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.agent.reconcile.command.InventoryEditor;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.command.Command;
import java.util.Optional;
import java.util.Set;

/**
 * Preserves the replica count of a workload that is scaled by an autoscaler of its component. The agent does not apply
 * the count, and the server resets the count to 1 if no field manager owns it. The count is therefore applied once
 * under a separate field manager, which owns the count until the autoscaler changes it.
 */
public final class ReplicaCountPreserver {
    private static final Set<String> SCALED = ManifestKind.names(ManifestKind::hasReplicas);
    private static final String REPLICAS = "replicas";

    private final MemberClusterApi api;
    private final ObjectUpdateApi updateApi;
    private final Command command;
    private final InventoryEditor editor;

    public ReplicaCountPreserver(
            MemberClusterApi api, ObjectUpdateApi updateApi, Command command, InventoryEditor editor) {
        this.api = api;
        this.updateApi = updateApi;
        this.command = command;
        this.editor = editor;
    }

    /**
     * Transfers ownership of the replica count from the agent to a separate field manager when a workload gets its
     * first autoscaler.
     *
     * @return the workload as stored now
     */
    public JsonNode keepReplicas(JsonNode desiredObject, JsonNode live) throws ApiFailure {
        boolean ownedByAgent = AgentOwnedFields.tree(live).path("f:spec").has("f:" + REPLICAS);
        return ownedByAgent && minReplicas(desiredObject).isPresent()
                ? updateApi.applyReplicas(
                        ObjectRef.of(desiredObject),
                        live,
                        live.path("spec").path(REPLICAS).asInt())
                : live;
    }

    /**
     * Sets the initial number of replicas of a workload that was just created: at least what the component has now, and
     * at least the autoscaler's minimum.
     *
     * @return the workload as stored now
     */
    public JsonNode setInitialReplicas(JsonNode desiredObject, JsonNode live) throws ApiFailure {
        Optional<Integer> least = minReplicas(desiredObject);
        if (least.isEmpty()) {
            return live;
        }
        ObjectRef ref = ObjectRef.of(desiredObject);
        int desired =
                desiredObject.at("/metadata/annotations").path(Command.REPLICAS).asInt(command.replicas());
        int wanted = Math.max(Math.max(least.get(), desired), previousReplicas(ref));
        return wanted > live.path("spec").path(REPLICAS).asInt(1) ? updateApi.applyReplicas(ref, live, wanted) : live;
    }

    /** Returns the number of replicas of the workload that this command replaces; 0 = it no longer exists. */
    private int previousReplicas(ObjectRef ref) throws ApiFailure {
        ObjectRef standIn = ObjectReplacer.temporaryDeploymentRef(ref, command);
        return editor.entry().objects().contains(standIn)
                ? api.find(standIn)
                        .map(live -> live.path("spec").path(REPLICAS).asInt())
                        .orElse(0)
                : 0;
    }

    /**
     * Returns the minimum replica count of the workload's autoscaler; empty = it has none. KEDA's ScaledObjects may
     * omit the kind of their target.
     */
    private Optional<Integer> minReplicas(JsonNode desiredObject) {
        for (JsonNode object : command.objects()) {
            JsonNode spec = object.path("spec");
            JsonNode target = spec.path("scaleTargetRef");
            if (!desiredObject.path("spec").has(REPLICAS)
                    && SCALED.contains(desiredObject.path("kind").asText())
                    && target.path("name")
                            .asText()
                            .equals(desiredObject.at("/metadata/name").asText())
                    && target.path("kind")
                            .asText("Deployment")
                            .equalsIgnoreCase(desiredObject.path("kind").asText())) {
                return Optional.of(spec.path("minReplicas")
                        .asInt(spec.path("minReplicaCount").asInt(1)));
            }
        }
        return Optional.empty();
    }
}
