package io.qonnect.agent.reconcile.handover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.inventory.OperatorClaim;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.command.InventoryEditor;
import io.qonnect.agent.reconcile.fields.ConfigChangePropagator;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Takes over objects from other applications of the namespace, without deleting or restarting anything. Three writes
 * follow each other: the taker's inventory gets the records of Jobs, the giver's inventory loses the objects, and the
 * objects get the taker's labels. Each write can be repeated, so the agent may stop between any two.
 */
public final class ApplicationHandover {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final Command command;

    public ApplicationHandover(MemberClusterApi api, OwnershipLabeler objectLabels, Command command) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.command = command;
    }

    /** Returns the applications from which a command takes objects. */
    public static List<AppKey> givers(Command command) {
        return command.takeOver().values().stream()
                .distinct()
                .map(name -> new AppKey(command.component().application().namespace(), name))
                .toList();
    }

    /**
     * Whether a command takes an object from the given application. The agent's copies of a ConfigMap or Secret go with
     * the original.
     */
    public static boolean takes(Command command, ObjectRef ref, AppKey giver) {
        return giver.name()
                .equals(command.takeOver()
                        .getOrDefault(ref.id(), command.takeOver().get(ConfigChangePropagator.originalOf(ref))));
    }

    /** Whether a live object still has the marks of an application from which the command takes it. */
    public boolean isToBeTaken(JsonNode live) {
        return givers(command).stream()
                .anyMatch(giver -> takes(command, ObjectRef.of(live), giver)
                        && (objectLabels.isOf(live, giver) || objectLabels.isReleasedBy(live, giver)));
    }

    /**
     * Makes the objects the component's own.
     *
     * @param live the live objects of the command; updated with their new state
     */
    public void take(Map<ObjectRef, Optional<JsonNode>> live, InventoryEditor editor) throws ApiFailure {
        for (AppKey giver : givers(command)) {
            takeRecords(api.inventory(giver), editor);
        }
        for (JsonNode object : command.objects()) {
            ObjectRef ref = ObjectRef.of(object);
            JsonNode existing = live.getOrDefault(ref, Optional.empty())
                    .filter(this::isToBeTaken)
                    .orElse(null);
            if (existing != null) {
                ObjectNode metadata = Json.mapper().createObjectNode();
                metadata.set("labels", objectLabels.labelsOf(command.component()));
                // the stamps of two applications cannot be compared
                ObjectNode annotations = metadata.putObject("annotations").putNull(OwnershipLabeler.STAMP);
                AdoptedPodTemplatePreserver.passOn(
                        objectLabels.mark(object, command.component(), command.stamp()), existing, annotations);
                api.patchMetadata(ref, existing, metadata);
                live.put(ref, api.get(ref));
            }
        }
    }

    private void takeRecords(AppInventory giver, InventoryEditor editor) throws ApiFailure {
        if (giver.problem() != null) {
            throw new ApiFailure(503, "InventoryUnreadable", giver.problem());
        }
        List<JsonNode> objects = command.objects().stream()
                .filter(object -> takes(command, ObjectRef.of(object), giver.application()))
                .toList();
        List<ObjectRef> wanted = objects.stream().map(ObjectRef::of).toList();
        Set<String> prefixes = VolumeClaimManager.createdNames(command.withObjects(objects, List.of(), List.of()));
        Map<String, CreatedJob> jobs = new TreeMap<>(editor.entry().jobs());
        Map<String, OperatorClaim> claims =
                new TreeMap<>(editor.entry().details().operatorClaims());
        Map<String, InventoryEntry> entries = new TreeMap<>(giver.components());
        entries.replaceAll((name, other) -> {
            List<ObjectRef> taken = other.objects().stream()
                    .filter(ref -> wanted.stream().anyMatch(ref::isSameObjectAs)
                            || VolumeClaimManager.isCreatedFrom(ref, other.claimed(), prefixes))
                    .toList();
            List<String> ids = taken.stream().map(ObjectRef::id).toList();
            // generation 0 is no version of the taker, so only the manifest decides whether the Job runs again
            other.jobs().forEach((job, created) -> {
                if (ids.contains("Job/" + job)) {
                    jobs.putIfAbsent(job, new CreatedJob(0, created.manifest(), created.end()));
                }
            });
            other.details().operatorClaims().forEach((claim, record) -> {
                if (ids.contains(record.object())) {
                    claims.putIfAbsent(claim, record);
                }
            });
            Set<String> claimed = new TreeSet<>(other.claimed());
            claimed.removeAll(prefixes);
            Set<String> handedOver = new TreeSet<>(other.details().handedOver());
            handedOver.addAll(ids);
            return other.givingUp(taken)
                    .withClaimed(claimed)
                    .withDetails(details -> details.withHandedOver(handedOver));
        });
        editor.update(entry -> entry.withJobs(jobs).withDetails(details -> details.withOperatorClaims(claims)));
        if (!entries.equals(giver.components())) {
            api.write(giver.withComponents(entries));
        }
    }
}
