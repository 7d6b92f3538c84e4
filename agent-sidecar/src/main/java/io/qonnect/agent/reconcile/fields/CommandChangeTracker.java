package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.JsonHash;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects that a paused command must still apply: all for a new version or a new copy, and otherwise those that
 * the lead has rendered differently, for example with another address. Thread safe.
 */
public final class CommandChangeTracker {
    private static final String BINDINGS_HASH = "qonnect.io/bindings-hash";
    private static final int DIGEST_LENGTH = 12;

    /** The new copies whose objects have never been applied completely, so that nobody can have repaired them. */
    private final Set<ComponentKey> starting = Collections.synchronizedSet(new HashSet<>());

    /**
     * Returns the details with the digests of a command to run, and with the objects that are due in spite of a pause.
     *
     * @param before the component's entry if the component runs here already
     */
    public EntryDetails record(Command command, @Nullable InventoryEntry before, EntryDetails details) {
        Map<String, String> digests = new TreeMap<>();
        command.objects().forEach(object -> digests.put(ObjectIds.of(object), digest(object, command)));
        if (before == null) {
            starting.add(command.component());
        }
        Set<String> due = new TreeSet<>(command.paused() ? digests.keySet() : Set.of());
        if (before != null && before.generation() == command.generation() && !starting.contains(command.component())) {
            // an earlier release of the agent has stored no digests
            Map<String, String> earlier = details.digests().isEmpty() ? digests : details.digests();
            due.removeIf(id -> !details.due().contains(id) && Objects.equals(earlier.get(id), digests.get(id)));
        }
        return details.withDigests(digests).withDue(due);
    }

    /** Records that a component's command is done. */
    public void forget(ComponentKey component) {
        starting.remove(component);
    }

    /**
     * Returns the hash of an object without anything that would let a reader of the inventory try out a Secret's values. Within a
     * version, only addresses change in a Secret, and these show in the pod templates that read the Secret.
     */
    private static String digest(JsonNode object, Command command) {
        ObjectNode visible = object.deepCopy();
        visible.findParents(ConfigReferenceFinder.CONFIG_HASH)
                .forEach(parent -> ((ObjectNode) parent).remove(ConfigReferenceFinder.CONFIG_HASH));
        String id = ObjectIds.of(object);
        if (id.startsWith("Secret/")) {
            visible.remove("stringData");
            ArrayNode addresses = visible.putArray("data");
            for (JsonNode reader : command.objects()) {
                String template = OwnershipLabeler.template(ObjectRef.of(reader));
                if (template != null
                        && ConfigReferenceFinder.of(reader.at(template)).contains(id)) {
                    addresses.addAll(reader.findValues(BINDINGS_HASH));
                }
            }
        }
        return JsonHash.of(visible).substring(0, DIGEST_LENGTH);
    }
}
