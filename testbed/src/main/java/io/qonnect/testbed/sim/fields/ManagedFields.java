package io.qonnect.testbed.sim.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.store.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The field owners of one object: {@code metadata.managedFields}. */
public final class ManagedFields {
    private static final String FIELD = "managedFields";
    private static final Set<String> SYSTEM_FIELDS = Set.of(
            "name",
            "namespace",
            "generateName",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "selfLink",
            "uid",
            "resourceVersion",
            "generation",
            FIELD);

    private final Kind kind;
    private final FieldComparison compare;
    private final Map<FieldManager, OwnedFields> owners = new LinkedHashMap<>();

    private record OwnedFields(FieldSet fields, String time) {}

    private ManagedFields(Kind kind) {
        this.kind = kind;
        this.compare = new FieldComparison(kind);
    }

    /** Reads the field owners of an object. */
    public static ManagedFields of(Kind kind, @Nullable JsonNode object) {
        ManagedFields managed = new ManagedFields(kind);
        if (object != null) {
            for (JsonNode entry : object.path("metadata").path(FIELD)) {
                FieldManager manager = new FieldManager(
                        entry.path("manager").asText(),
                        entry.path("operation").asText().equals("Apply"),
                        entry.path("subresource").asText());
                managed.owners.put(
                        manager,
                        new OwnedFields(
                                FieldSet.parse(entry.path("fieldsV1")),
                                entry.path("time").asText()));
            }
        }
        return managed;
    }

    /** Writes the field owners into an object. */
    public void write(ObjectNode object) {
        ArrayNode entries = Json.mapper().createArrayNode();
        owners.forEach((manager, owned) -> {
            ObjectNode entry = entries.addObject();
            entry.put("manager", manager.name()).put("operation", manager.operation());
            entry.put("apiVersion", kind.apiVersion()).put("time", owned.time()).put("fieldsType", "FieldsV1");
            entry.set("fieldsV1", owned.fields().json());
            if (!manager.subresource().isEmpty()) {
                entry.put("subresource", manager.subresource());
            }
        });
        ObjectNode metadata = object.withObject("/metadata");
        if (entries.isEmpty()) {
            metadata.remove(FIELD);
        } else {
            metadata.set(FIELD, entries);
        }
    }

    /** Records a change by any write other than apply. */
    public void updated(FieldManager manager, @Nullable JsonNode before, JsonNode after, String time) {
        JsonNode old = before == null ? Json.mapper().createObjectNode() : owned(before);
        JsonNode now = owned(after);
        FieldSet changed = compare.changed(old, now);
        FieldSet removed = compare.removed(old, now);
        if (changed.isEmpty() && removed.isEmpty()) {
            return;
        }
        owners.replaceAll((m, o) -> new OwnedFields(
                (m.equals(manager) ? o.fields() : o.fields().minus(changed)).without(removed), o.time()));
        if (!changed.isEmpty()) {
            OwnedFields own = owners.get(manager);
            owners.put(
                    manager,
                    new OwnedFields(own == null ? changed : own.fields().union(changed), time));
        }
        owners.values().removeIf(o -> o.fields().isEmpty());
    }

    /**
     * Applies a configuration and updates the field owners.
     *
     * @param live present state; null = the object does not exist
     * @return the new state
     * @throws ApplyConflict when other managers own fields that would change, unless forced
     */
    public ObjectNode apply(
            FieldManager manager, @Nullable ObjectNode live, ObjectNode config, boolean force, String time) {
        ObjectNode wanted = owned(config);
        FieldSet applied = compare.fields(wanted);
        ObjectNode old = live == null ? Json.mapper().createObjectNode() : live;
        ObjectNode merged = old.deepCopy();
        ApplyMerger merge = new ApplyMerger(kind);
        merge.into(merged, config);
        resolveConflicts(manager, compare.changed(owned(old), owned(merged)), force);

        OwnedFields last = owners.get(manager);
        FieldSet kept = applied;
        for (Map.Entry<FieldManager, OwnedFields> other : owners.entrySet()) {
            kept = other.getKey().equals(manager)
                    ? kept
                    : kept.union(other.getValue().fields());
        }
        if (last != null) {
            merge.remove(merged, last.fields().minus(applied), kept);
        }
        boolean same = last != null && last.fields().equals(applied);
        owners.put(manager, new OwnedFields(applied, same && last != null ? last.time() : time));
        owners.values().removeIf(o -> o.fields().isEmpty());
        return merged;
    }

    private void resolveConflicts(FieldManager manager, FieldSet changed, boolean force) {
        Map<FieldManager, FieldSet> conflicts = new LinkedHashMap<>();
        owners.forEach((other, owned) -> {
            FieldSet both = owned.fields().intersection(changed);
            if (!other.equals(manager) && !both.isEmpty()) {
                conflicts.put(other, both);
            }
        });
        if (!conflicts.isEmpty() && !force) {
            throw new ApplyConflict(kind, conflicts);
        }
        conflicts.forEach((other, fields) -> owners.computeIfPresent(
                other, (m, o) -> new OwnedFields(o.fields().minus(fields), o.time())));
    }

    /**
     * Returns the part of an object that managers can own. The result shares its JSON nodes with the object and must
     * not be changed.
     */
    private static ObjectNode owned(JsonNode object) {
        ObjectNode owned = shallow(object);
        owned.remove("apiVersion");
        owned.remove("kind");
        if (object.path("metadata").isObject()) {
            ObjectNode metadata = shallow(object.path("metadata"));
            metadata.remove(SYSTEM_FIELDS);
            if (metadata.isEmpty()) {
                owned.remove("metadata");
            } else {
                owned.set("metadata", metadata);
            }
        }
        return owned;
    }

    private static ObjectNode shallow(JsonNode object) {
        ObjectNode copy = Json.mapper().createObjectNode();
        object.properties().forEach(e -> copy.set(e.getKey(), e.getValue()));
        return copy;
    }

    /** Whether two states of an object are equal, ignoring the timestamps in {@code managedFields}. */
    public static boolean same(Kind kind, JsonNode a, JsonNode b) {
        return withoutManagers(a).equals(withoutManagers(b))
                && of(kind, a).fieldsByManager().equals(of(kind, b).fieldsByManager());
    }

    private static ObjectNode withoutManagers(JsonNode object) {
        ObjectNode copy = shallow(object);
        ObjectNode metadata = shallow(object.path("metadata"));
        metadata.remove(FIELD);
        copy.set("metadata", metadata);
        return copy;
    }

    private Map<FieldManager, FieldSet> fieldsByManager() {
        Map<FieldManager, FieldSet> fields = new LinkedHashMap<>();
        owners.forEach((m, o) -> fields.put(m, o.fields()));
        return fields;
    }
}
