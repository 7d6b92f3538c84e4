package io.qonnect.agent.reconcile.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.BoundClaim;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.inventory.OperatorClaim;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.command.InventoryEditor;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.ObjectNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Records in the inventory which claims a running component's operators have made, and which of its own claims came
 * back without their data. The Jobs that mount such a claim are made to run again.
 */
public final class ClaimTracker {
    private final MemberClusterApi api;
    private final ObjectDeleter deleter;
    private final Command command;
    private final InventoryEditor editor;
    private final OwnedClaimFinder finder;

    public ClaimTracker(MemberClusterApi api, ObjectDeleter deleter, Command command, InventoryEditor editor) {
        this.api = api;
        this.deleter = deleter;
        this.command = command;
        this.editor = editor;
        this.finder =
                new OwnedClaimFinder(api, command.component().application().namespace());
    }

    /** Whether the objects of a command have claims or may get some. */
    public static boolean concerns(Command command) {
        return command.objects().stream()
                .anyMatch(object -> isOperated(object)
                        || !ClaimMountFinder.of(object).isEmpty()
                        || ObjectIds.isClaim(ObjectIds.of(object))
                        || !ObjectIds.claimsOf(object).isEmpty());
    }

    /** Returns a note for each claim whose loss only the lead could notice. */
    public static List<ObjectNote> notesOfLostClaims(Command command) {
        return command.lostClaims().stream()
                .map(name -> "PersistentVolumeClaim/" + name)
                .map(
                        id -> new ObjectNote(
                                ObjectNote.Kind.DataLost,
                                id,
                                id
                                        + " was created anew, because the cluster came back without it; restore the data from a backup. The next version of the application ends this note"))
                .toList();
    }

    /** Whether an operator may create claims or pods for the object. */
    public static boolean isOperated(JsonNode object) {
        String id = ObjectIds.of(object);
        return ObjectIds.isCustom(id) && !ObjectIds.mayBeShared(id);
    }

    /** Updates the inventory, and returns whether the command has to be executed again to create Jobs. */
    public boolean track() throws ApiFailure {
        Map<String, OperatorClaim> operatorClaims = operatorClaims();
        Map<String, BoundClaim> bound = new TreeMap<>(editor.entry().details().boundClaims());
        bound.keySet().removeIf(name -> !isTracked(name));
        Map<String, CreatedJob> jobs = new TreeMap<>(editor.entry().jobs());
        for (JsonNode claim : finder.claims()) {
            String name = ObjectRef.of(claim).name();
            BoundClaim before = bound.get(name);
            String uid = claim.at("/metadata/uid").asText();
            String volume = claim.at("/spec/volumeName").asText();
            if (before != null
                    && !before.volume().isEmpty()
                    && !before.uid().equals(uid)
                    && !before.volume().equals(volume)) {
                List<String> again = deleteFillingJobs(claim);
                again.forEach(jobs::remove);
                bound.put(name, new BoundClaim(uid, volume, new BoundClaim.Loss(command.generation(), again), true));
            } else if (isTracked(name) && !volume.isEmpty()) {
                boolean replaced =
                        before != null && (before.replaced() || !before.uid().equals(uid));
                bound.put(name, new BoundClaim(uid, volume, before == null ? null : before.loss(), replaced));
            }
        }
        boolean rerun = !jobs.equals(editor.entry().jobs());
        editor.update(entry -> entry.withJobs(jobs)
                .withDetails(
                        details -> details.withOperatorClaims(operatorClaims).withBoundClaims(bound)));
        return rerun;
    }

    /**
     * Returns the claims that the component's objects own or that their operators' pods mount. A claim that was found
     * once stays for as long as it exists and its object is listed, also while no pod shows the relation.
     */
    private Map<String, OperatorClaim> operatorClaims() throws ApiFailure {
        Map<String, OperatorClaim> found =
                new TreeMap<>(editor.entry().details().operatorClaims());
        Set<String> own = editor.entry().objects().stream().map(ObjectRef::id).collect(Collectors.toSet());
        found.values().removeIf(claim -> !own.contains(claim.object()));
        boolean anyOwned = finder.claims().stream()
                .anyMatch(claim -> !claim.at("/metadata/ownerReferences").isEmpty());
        for (JsonNode object : command.objects()) {
            ObjectRef ref = ObjectRef.of(object);
            boolean mayHaveClaims = isOperated(object) ? !finder.claims().isEmpty() : anyOwned;
            JsonNode live =
                    mayHaveClaims && own.contains(ref.id()) ? api.find(ref).orElse(null) : null;
            if (live != null) {
                finder.ownedBy(live)
                        .forEach(claim -> found.put(ObjectRef.of(claim).name(), new OperatorClaim(ref.id(), true)));
                if (isOperated(object)) {
                    finder.mountedFor(live).stream()
                            .filter(name -> !isNamed(name))
                            .forEach(name -> found.putIfAbsent(name, new OperatorClaim(ref.id(), false)));
                }
            }
        }
        found.keySet()
                .retainAll(finder.claims().stream()
                        .map(claim -> ObjectRef.of(claim).name())
                        .toList());
        return found;
    }

    private boolean isNamed(String claim) {
        return isTracked(claim)
                || command.objects().stream()
                        .anyMatch(object -> ClaimMountFinder.of(object).contains(claim));
    }

    /** Whether the component lists the claim, or has a StatefulSet that creates the claim and never deletes it. */
    private boolean isTracked(String claim) {
        return command.objects().stream().anyMatch(object -> {
            ObjectRef ref = ObjectRef.of(object);
            return VolumeClaimManager.isClaim(ref)
                    ? ref.name().equals(claim)
                    : ref.kind().equals("StatefulSet")
                            && !object.at("/spec/persistentVolumeClaimRetentionPolicy/whenScaled")
                                    .asText()
                                    .equals("Delete")
                            && VolumeClaimManager.isCreatedFrom(claim, VolumeClaimManager.createdNames(object));
        });
    }

    /**
     * Returns the Jobs that are to fill a new claim, and deletes those that ran for the lost one. No Job runs while the
     * application is paused or if somebody has filled the claim from a snapshot, since the Job could overwrite restored
     * data.
     */
    private List<String> deleteFillingJobs(JsonNode claim) throws ApiFailure {
        List<String> names = new ArrayList<>();
        if (command.paused()
                || claim.path("spec").has("dataSource")
                || claim.path("spec").has("dataSourceRef")) {
            return names;
        }
        ObjectRef lost = ObjectRef.of(claim);
        for (JsonNode object : command.objects()) {
            ObjectRef ref = ObjectRef.of(object);
            if (JobRunPolicy.isJob(ref)
                    && editor.entry().has(ref)
                    && ClaimMountFinder.of(object).contains(lost.name())) {
                JsonNode live = api.find(ref).orElse(null);
                if (live != null
                        && !KubeObjects.isBeingDeleted(live)
                        && created(live).compareTo(created(claim)) < 0) {
                    deleter.deleteToReplace(
                            live,
                            () -> api.deleteAfterPods(ref, live),
                            "it must run again to fill the new " + lost.text());
                }
                names.add(ref.name());
            }
        }
        return names;
    }

    /** Returns the creation time as text, which sorts by time because Kubernetes writes whole seconds in UTC. */
    private static String created(JsonNode object) {
        return object.at("/metadata/creationTimestamp").asText();
    }
}
