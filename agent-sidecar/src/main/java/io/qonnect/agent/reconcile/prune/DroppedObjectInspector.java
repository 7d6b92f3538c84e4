package io.qonnect.agent.reconcile.prune;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.IngressAddressReader;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ObjectNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the facts for {@link DroppedObjectPolicy} from the API server, and words its decisions as notes. */
public final class DroppedObjectInspector {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final Command command;
    private final InventoryEntry entry;

    public DroppedObjectInspector(
            MemberClusterApi api, OwnershipLabeler objectLabels, Command command, InventoryEntry entry) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.command = command;
        this.entry = entry;
    }

    /** Returns, for each load balancer, Ingress and Gateway of a command, the command that first listed it. */
    public static Map<String, Stamp> entriesSince(Command command, EntryDetails before) {
        Map<String, Stamp> since = new TreeMap<>();
        for (JsonNode object : command.objects()) {
            if (IngressAddressReader.of(object, object.path("kind").asText()) != null) {
                since.put(
                        ObjectIds.of(object),
                        before.entriesSince().getOrDefault(ObjectIds.of(object), command.stamp()));
            }
        }
        return since;
    }

    /** Returns a note for each of the dropped objects that must stay. */
    public List<ObjectNote> staying(List<ObjectRef> refs, boolean available) throws ApiFailure {
        List<ObjectNote> notes = new ArrayList<>(neededToServe(refs, available));
        LeavingPodFinder pods = new LeavingPodFinder(api, command, refs);
        for (ObjectRef ref : refs) {
            pods.selectedBy(ref)
                    .ifPresent(pod -> notes.add(
                            note(ref.id(), new DroppedObjectPolicy.Stay(DroppedObjectPolicy.Cause.InUse, pod))));
        }
        return notes;
    }

    private List<ObjectNote> neededToServe(List<ObjectRef> refs, boolean available) throws ApiFailure {
        boolean fenced = command.lastReport() != null;
        boolean hasClaims = ObsoleteObjectFinder.hasClaims(entry);
        List<JsonNode> live = new ArrayList<>();
        for (ObjectRef ref : refs) {
            if (DroppedObjectPolicy.mayStay(ref.id(), fenced || hasClaims)) {
                api.find(ref)
                        .filter(object -> objectLabels.belongsToAnyComponent(
                                        object, command.component().application())
                                && !KubeObjects.isBeingDeleted(object))
                        .ifPresent(live::add);
            }
        }
        if (live.isEmpty()) {
            return List.of();
        }
        List<DroppedObjectPolicy.Dropped> dropped = new ArrayList<>();
        Set<String> usable = new TreeSet<>();
        for (JsonNode object : live) {
            String id = ObjectIds.of(object);
            dropped.add(new DroppedObjectPolicy.Dropped(
                    id, ObjectUseFinder.usedBy(object, live, command.objects()), successorsWithoutAddress(object)));
            if (!ObjectIds.needsHandover(id) || ObjectIds.isClaim(id)) {
                usable.add(id);
            }
        }
        Map<String, String> users = ObjectUseFinder.users(api, command, usable);
        return DroppedObjectPolicy.staying(dropped, new DroppedObjectPolicy.Facts(available, fenced, hasClaims, users))
                .entrySet()
                .stream()
                .map(each -> note(each.getKey(), each.getValue()))
                .toList();
    }

    /**
     * Returns the successors of a dropped entry that have no address. Successors are the entries that came after the
     * last command that listed the dropped one, so that an unrelated entry never keeps a removed one open.
     */
    private List<String> successorsWithoutAddress(JsonNode object) throws ApiFailure {
        List<String> waiting = new ArrayList<>();
        String kind = object.path("kind").asText();
        if (IngressAddressReader.of(object, kind) == null || IngressAddressReader.awaitsAddress(object, kind)) {
            return waiting;
        }
        for (ObjectRef ref : KubeObjects.refsOf(command)) {
            boolean successor = entry.details()
                    .entriesSince()
                    .getOrDefault(ref.id(), Stamp.NONE)
                    .isAbove(objectLabels.stampOf(object));
            if (successor
                    && api.find(ref)
                            .map(next -> IngressAddressReader.awaitsAddress(next, ref.kind()))
                            .orElse(true)) {
                waiting.add(ref.id());
            }
        }
        return waiting;
    }

    private static ObjectNote note(String id, DroppedObjectPolicy.Stay stay) {
        String until = switch (stay.cause()) {
            case NotAvailable -> "until that version is available";
            case NoAddress -> "until " + stay.other() + " has an address";
            case InUse -> "while " + stay.other() + " uses it";
        };
        return new ObjectNote(ObjectNote.Kind.StillInUse, id, id + " is not in the newest version, and stays " + until);
    }
}
