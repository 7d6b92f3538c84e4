package io.qonnect.agent.reconcile.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.JsonHash;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a Job has to run. A Job runs once for each version of the application that changes it. A deleted Job
 * is not created again: either the cluster deleted the Job after it finished, or a person deleted the Job to keep it
 * from running.
 */
public final class JobRunPolicy {
    private JobRunPolicy() {}

    public static boolean isJob(ObjectRef ref) {
        return ref.kind().equals("Job") && ref.group().equals("batch");
    }

    /**
     * Returns whether the object is a Job that was created and that no version of the application has changed since. If
     * such a Job does not exist, it has already run.
     */
    public static boolean hasAlreadyRun(JsonNode object, Command command, @Nullable InventoryEntry entry) {
        ObjectRef ref = ObjectRef.of(object);
        CreatedJob created =
                entry == null || !entry.hasCreatedJob(ref) ? null : entry.jobs().get(ref.name());
        return created != null
                && (created.generation() == command.generation()
                        || created.manifest().equals(manifest(object)));
    }

    /** Returns whether a live Job was created from the same manifest as the given object. */
    public static boolean hasSameManifest(JsonNode live, JsonNode object) {
        return !desiredVersion(object).isEmpty() && desiredVersion(object).equals(desiredVersion(live));
    }

    /**
     * Returns the inventory record of a Job that was created.
     *
     * @param entry earlier inventory entry of the component
     */
    public static CreatedJob toInventory(Command command, JsonNode job, InventoryEntry entry) {
        CreatedJob before = hasAlreadyRun(job, command, entry)
                ? entry.jobs().get(ObjectRef.of(job).name())
                : null;
        return new CreatedJob(command.generation(), manifest(job), before == null ? null : before.end());
    }

    /** Returns the inventory records of all Jobs of a command that was executed completely. */
    public static Map<String, CreatedJob> toInventory(Command command, InventoryEntry entry) {
        Map<String, CreatedJob> created = new TreeMap<>();
        for (JsonNode object : command.objects()) {
            ObjectRef ref = ObjectRef.of(object);
            if (isJob(ref)) {
                created.put(ref.name(), toInventory(command, object, entry));
            }
        }
        return created;
    }

    /**
     * Returns the hash that identifies a Job's manifest. The hash of the manifest as the user wrote it is preferred if
     * the command includes it, so that changed addresses of dependencies do not count as a change of the Job.
     */
    private static String manifest(JsonNode object) {
        String desired = desiredVersion(object);
        if (!desired.isEmpty()) {
            return desired;
        }
        // hash of the JSON tree, independent of the order of fields
        return JsonHash.of(object);
    }

    private static String desiredVersion(JsonNode object) {
        return object.path("metadata")
                .path("annotations")
                .path(Command.MANIFEST_HASH_ANNOTATION)
                .asText();
    }
}
