package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Takes the objects that a paused command leaves as they are, changed or deleted, out of the command's work. */
public final class PausedObjectFilter {
    /**
     * Stands for an object that somebody deleted or replaced. The component waits for the object, and no event counts
     * as drift.
     */
    private static final ObjectFingerprint ABSENT = new ObjectFingerprint("", Long.MAX_VALUE, "");

    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final Command command;

    public PausedObjectFilter(MemberClusterApi api, OwnershipLabeler objectLabels, Command command) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.command = command;
    }

    /**
     * Removes the objects to leave alone from {@code live}. They only get the command's stamp, by which their health
     * counts.
     *
     * @return the fingerprints of these objects
     */
    public Map<ObjectRef, ObjectFingerprint> leaveAlone(Map<ObjectRef, Optional<JsonNode>> live, EntryDetails details)
            throws ApiFailure {
        Map<ObjectRef, ObjectFingerprint> left = new TreeMap<>();
        for (ObjectRef ref : command.paused() ? List.copyOf(live.keySet()) : List.<ObjectRef>of()) {
            JsonNode existing = live.getOrDefault(ref, Optional.empty()).orElse(null);
            // an object without a digest is one that the agent derives from others, such as the copy of an immutable
            // ConfigMap
            boolean due = details.digests().containsKey(ref.id())
                    ? details.due().contains(ref.id())
                    : !details.due().isEmpty();
            if (due || (existing != null && mustApply(ref, existing))) {
                continue;
            }
            live.remove(ref);
            if (existing != null && objectLabels.isOf(existing, command.component())) {
                left.put(ref, ObjectFingerprint.of(restamp(ref, existing)));
            } else if (!JobRunPolicy.isJob(ref)
                    && (existing == null || !objectLabels.belongsToInstallation(existing))) {
                left.put(ref, ABSENT);
            }
        }
        return left;
    }

    /**
     * Whether QONNECT itself has left an object in a state that only an apply ends: fenced, or written for a link or
     * another component.
     */
    private boolean mustApply(ObjectRef ref, JsonNode live) {
        return objectLabels.isOf(live, command.component())
                ? FencedWorkloadMarker.isFenced(live)
                        || FencedWorkloadMarker.isPrepared(live)
                        || command.stamp().isBelow(objectLabels.stampOf(live))
                : objectLabels.belongsToInstallation(live) && !ObjectIds.mayBeShared(ref.id());
    }

    private JsonNode restamp(ObjectRef ref, JsonNode live) throws ApiFailure {
        if (objectLabels.hasStamp(live, command.stamp()) || KubeObjects.isBeingDeleted(live)) {
            return live;
        }
        ObjectNode metadata = Json.mapper().createObjectNode();
        metadata.putObject("annotations")
                .put(OwnershipLabeler.STAMP, command.stamp().text());
        api.patchMetadata(ref, live, metadata);
        return api.find(ref).orElse(live);
    }
}
