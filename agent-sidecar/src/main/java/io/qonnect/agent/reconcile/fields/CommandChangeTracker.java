package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.prune.ObsoleteObjectFinder;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.JsonHash;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects that a paused command must still apply: all of a new copy, and otherwise those that differ from the
 * last applied command, for example by a new version or another address. Thread safe.
 */
public final class CommandChangeTracker {
    private static final String BINDINGS_HASH = "qonnect.io/bindings-hash";
    private static final int DIGEST_LENGTH = 12;

    /** The new copies whose objects have never been applied completely, so that nobody can have repaired them. */
    private final Set<ComponentKey> starting = Collections.synchronizedSet(new HashSet<>());

    /**
     * Hashes of the whole objects of each component's last applied command. They cover Secrets, so they are never
     * stored.
     */
    private final Map<ComponentKey, Map<String, String>> applied = Collections.synchronizedMap(new HashMap<>());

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
        Set<String> due = new TreeSet<>();
        for (JsonNode object : command.paused() ? command.objects() : List.<JsonNode>of()) {
            String id = ObjectIds.of(object);
            if (before == null
                    || starting.contains(command.component())
                    || details.due().contains(id)
                    || isChanged(object, command, before)) {
                due.add(id);
            }
        }
        List<String> restarting =
                command.restartOn().stream().filter(due::contains).toList();
        for (JsonNode object : command.objects()) {
            // the pods of such a workload see a changed file only after a restart
            if (ObsoleteObjectFinder.isWorkload(ObjectRef.of(object))
                    && (!Collections.disjoint(due, ConfigReferenceFinder.bySubPath(object.at("/spec/template")))
                            || !Collections.disjoint(
                                    restarting, ConfigReferenceFinder.mounted(object.at("/spec/template"))))) {
                due.add(ObjectIds.of(object));
            }
        }
        return details.withDigests(digests).withDue(due);
    }

    /**
     * Whether an object differs from the last applied one. An agent that has just started has only the stored digests,
     * and assumes that a new version changes what they do not cover.
     */
    private boolean isChanged(JsonNode object, Command command, InventoryEntry before) {
        String id = ObjectIds.of(object);
        Map<String, String> known = applied.get(command.component());
        if (known != null) {
            return !JsonHash.of(object).equals(known.get(id));
        }
        Map<String, String> stored = before.details().digests();
        boolean covered = !stored.isEmpty()
                && !id.startsWith("Secret/")
                && object.findValue(ConfigReferenceFinder.CONFIG_HASH) == null;
        return (!covered && before.generation() != command.generation())
                || (!stored.isEmpty() && !digest(object, command).equals(stored.get(id)));
    }

    /** Records that a command is done. */
    public void recordDone(Command command) {
        starting.remove(command.component());
        Map<String, String> hashes = new HashMap<>();
        Stream.concat(command.shared().stream(), command.objects().stream())
                .forEach(object -> hashes.put(ObjectIds.of(object), JsonHash.of(object)));
        applied.compute(command.component(), (key, old) -> command.action() == Command.Action.Run ? hashes : null);
    }

    /**
     * Returns the hash of an object without anything that would let a reader of the inventory try out a Secret's
     * values. Within a version, only addresses change in a Secret, and these show in the pod templates that read the
     * Secret.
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
