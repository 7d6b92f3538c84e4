package io.qonnect.agent.reconcile.claims;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.ActionLog;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ObjectAction;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the volume claims that QONNECT would delete for a while, and gives them back to an application that wants them
 * again. Claims that were marked earlier are given back or expire even if retention is switched off now. Thread safe.
 */
public final class ClaimRetention {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final ActionLog actions;
    private final Clock clock;
    private final Duration period;
    private final Map<ObjectRef, RetainedClaim> retained = Collections.synchronizedMap(new TreeMap<>());
    private volatile boolean loaded;

    /**
     * Creates the retention.
     *
     * @param period how long a claim is kept; zero = claims are deleted at once
     */
    public ClaimRetention(
            MemberClusterApi api, OwnershipLabeler objectLabels, ActionLog actions, Clock clock, Duration period) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.actions = actions;
        this.clock = clock;
        this.period = period;
    }

    public boolean isEnabled() {
        return !period.isZero();
    }

    /**
     * Keeps a claim that its component no longer wants, if retention is on or another workload needs the data.
     *
     * @param owner the object that owned the claim, as {@code ObjectIds} names it; empty = none
     * @return false if the claim may be deleted
     */
    boolean spare(ComponentKey component, JsonNode live, String owner) throws ApiFailure {
        if (!VolumeClaimManager.holdsData(live)) {
            return false;
        }
        if (isEnabled()) {
            retain(component, live, owner);
            return true;
        }
        Optional<ObjectRef> user =
                ClaimUserFinder.find(api, ObjectRef.of(live), workload -> outlasts(workload, component));
        if (user.isPresent()) {
            leaveTo(user.get(), component, live);
        }
        return user.isPresent();
    }

    /** Whether a workload is known to stay. One with an owner may belong to a custom resource that goes with the component. */
    private boolean outlasts(JsonNode workload, ComponentKey component) {
        return workload.at("/metadata/ownerReferences").isEmpty()
                && (!objectLabels.isOf(workload, component.application()) || ToolMarks.keeps(workload));
    }

    private void leaveTo(ObjectRef user, ComponentKey component, JsonNode live) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(live);
        if (objectLabels.isOf(live, component.application())) {
            api.patchMetadata(ref, live, objectLabels.releasing(live, component.application()));
        }
        // a removal comes here again until the component's other objects are gone
        if (actions.of(component).stream()
                .noneMatch(action -> action.kind() == ObjectAction.Kind.Retained
                        && action.object().equals(ref.id()))) {
            actions.record(
                    component,
                    ObjectAction.Kind.Retained,
                    ref,
                    "is not deleted, because " + user.text()
                            + " mounts it. Delete the PVC when nothing needs its data");
        }
    }

    /** Returns the retained claims that are known, without a request. */
    public List<RetainedClaim> known() {
        return List.copyOf(retained.values());
    }

    /** Reads the claims that earlier agents retained, unless they were read before. */
    public synchronized void load() throws ApiFailure {
        if (!loaded) {
            for (JsonNode claim :
                    api.list("v1", VolumeClaimManager.KIND, "", RetainedClaim.LABEL + "=" + objectLabels.systemId())) {
                RetainedClaim.of(claim).ifPresent(found -> retained.putIfAbsent(found.ref(), found));
            }
            loaded = true;
        }
    }

    /** Marks a claim as retained, unless it is marked already. The claim then belongs to no application. */
    private void retain(ComponentKey component, JsonNode live, String owner) throws ApiFailure {
        RetainedClaim claim = RetainedClaim.of(live).orElse(null);
        if (claim == null) {
            claim = new RetainedClaim(
                    ObjectRef.of(live),
                    component,
                    owner,
                    clock.instant().plus(period).truncatedTo(ChronoUnit.SECONDS));
            ObjectNode metadata = objectLabels.belongsToInstallation(live)
                    ? objectLabels.releasing(live, component.application())
                    : Json.mapper().createObjectNode();
            claim.mark(metadata, objectLabels.systemId());
            // known before the request, since the request may take effect without an answer
            retained.put(claim.ref(), claim);
            api.patchMetadata(claim.ref(), live, metadata);
            actions.record(
                    component,
                    ObjectAction.Kind.Retained,
                    claim.ref(),
                    "is kept with its data until " + claim.expires()
                            + "; an application that uses this name before then gets the data");
        }
        retained.put(claim.ref(), claim);
    }

    /** Gives a command the retained claims that it wants. */
    public void restore(Command command) throws ApiFailure {
        load();
        for (RetainedClaim claim : known()) {
            if (claim.isWantedBy(command)) {
                restore(claim.ref(), command);
            }
        }
    }

    private void restore(ObjectRef ref, Command command) throws ApiFailure {
        ObjectDeleter.removeOwners(api, ref);
        JsonNode live = findRetained(ref).orElse(null);
        if (live != null) {
            ObjectNode metadata = RetainedClaim.unmarking();
            if (KubeObjects.refsOf(command).contains(ref)) {
                metadata.withObjectProperty("labels").setAll(objectLabels.labelsOf(command.component()));
            }
            api.patchMetadata(ref, live, metadata);
            actions.record(
                    command.component(),
                    ObjectAction.Kind.Restored,
                    ref,
                    "was about to expire, and is used again with its data");
        }
        retained.remove(ref);
    }

    /**
     * Deletes a claim whose time is over. The live claim decides, because a person may have changed its marks. A claim
     * that has found a new user or a mark that keeps it is no longer retained, and stays.
     */
    public void expire(ObjectRef ref) throws ApiFailure {
        ObjectDeleter.removeOwners(api, ref);
        JsonNode live = findRetained(ref).orElse(null);
        if (live != null) {
            RetainedClaim claim = RetainedClaim.of(live).orElseThrow();
            if (claim.expires().isAfter(clock.instant())) {
                retained.put(ref, claim);
                return;
            }
            if (ToolMarks.keeps(live) || isInUse(ref, live)) {
                api.patchMetadata(ref, live, RetainedClaim.unmarking());
                actions.record(
                        claim.component(),
                        ObjectAction.Kind.Restored,
                        ref,
                        "is used again or marked to be kept, and no longer expires");
            } else {
                api.delete(ref, live);
                actions.dropOld(claim.component());
                actions.recordDeletion(
                        claim.component(), ref, "no application has asked for it until " + claim.expires());
            }
        }
        retained.remove(ref);
    }

    private boolean isInUse(ObjectRef ref, JsonNode live) throws ApiFailure {
        return objectLabels.belongsToInstallation(live)
                || !live.at("/metadata/ownerReferences").isEmpty()
                || ClaimUserFinder.find(api, ref, any -> true).isPresent()
                || api.list("v1", "Pod", ref.namespace(), "").stream()
                        .anyMatch(pod -> ClaimMountFinder.of(pod).contains(ref.name()));
    }

    private Optional<JsonNode> findRetained(ObjectRef ref) throws ApiFailure {
        return api.find(ref)
                .filter(live -> !KubeObjects.isBeingDeleted(live)
                        && RetainedClaim.of(live).isPresent());
    }
}
