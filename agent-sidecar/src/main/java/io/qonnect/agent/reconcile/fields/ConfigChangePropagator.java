package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.prune.ObsoleteObjectFinder;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.Stamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes pods see the new content of a ConfigMap or Secret in the two cases in which the kubelet keeps the old content:
 * immutable objects and {@code subPath} mounts.
 *
 * <p>A kubelet stops watching an object once it has seen that the object is immutable. It then serves the cached
 * content to every pod, including new ones, for as long as any pod on its node refers to the name. So when an immutable
 * object changes, pods get the new content from a copy with a different name. Files that are mounted with a
 * {@code subPath} are never updated, so their pods are restarted. So are all pods that mount an object of {@link Command#restartOn}.
 *
 * <p>Annotations of the live object record the name of the copy and the revision that triggers the restart. An object
 * that has never changed has neither annotation, and its pods stay as they are.
 */
public final class ConfigChangePropagator {
    /**
     * Annotation that identifies the command that last changed a ConfigMap's or Secret's content. It is copied to pod
     * templates that mount the object with a {@code subPath}, so that a change restarts their pods.
     */
    private static final String REVISION = "qonnect.io/config-revision";

    /** Like {@link #REVISION}, for every kind of mount. Only changes under {@link Command#restartOn} count, so adding waves restarts nothing. */
    private static final String MOUNT_REVISION = "qonnect.io/mount-revision";

    /** Annotation with the name of the renamed copy of a ConfigMap or Secret that pods read instead of the original. */
    private static final String READ_AS = "qonnect.io/read-as";

    /**
     * Longest part of the original name that is kept in the name of a ConfigMap's or Secret's copy. A name may have 253
     * characters, and the suffix needs some of them.
     */
    private static final int MAX_PREFIX_LENGTH = 210;

    private static final Pattern SUFFIX = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})");

    private final Command command;
    private final @Nullable InventoryEntry before;
    private final OwnershipLabeler objectLabels;
    private final Map<ObjectRef, JsonNode> live;

    /**
     * Creates an instance for one command.
     *
     * @param live the command's ConfigMaps and Secrets that exist
     */
    public ConfigChangePropagator(
            Command command,
            @Nullable InventoryEntry before,
            OwnershipLabeler objectLabels,
            Map<ObjectRef, JsonNode> live) {
        this.command = command;
        this.before = before;
        this.objectLabels = objectLabels;
        this.live = live;
    }

    public static boolean isConfiguration(ObjectRef ref) {
        return isSecret(ref) || (ref.apiVersion().equals("v1") && ref.kind().equals("ConfigMap"));
    }

    /** Returns the id of the ConfigMap or Secret of which an object is a renamed copy, or else the object's own id. */
    public static String originalOf(ObjectRef ref) {
        return isConfiguration(ref) ? ref.id().replaceFirst("-rev-" + SUFFIX.pattern() + "$", "") : ref.id();
    }

    public static boolean isSecret(ObjectRef ref) {
        return ref.apiVersion().equals("v1") && ref.kind().equals("Secret");
    }

    /**
     * Updates the annotations and configuration references of the objects in place. Returns the objects with the copies
     * added, each directly after its original.
     */
    public List<JsonNode> propagateChanges(List<JsonNode> objects) {
        List<JsonNode> all = new ArrayList<>();
        for (JsonNode object : objects) {
            all.add(object);
            if (isConfiguration(ObjectRef.of(object))) {
                ObjectNode copy = propagateChanges((ObjectNode) object, objects);
                if (copy != null) {
                    all.add(copy);
                }
            }
        }
        return all;
    }

    /** Returns the renamed copy of a ConfigMap or Secret that pods read; null = pods read the original object. */
    private @Nullable ObjectNode propagateChanges(ObjectNode object, List<JsonNode> objects) {
        ObjectRef ref = ObjectRef.of(object);
        JsonNode existing = live.getOrDefault(ref, MissingNode.getInstance());
        boolean differs = !existing.isMissingNode()
                && differs(objectLabels.mark(object, command.component(), command.stamp()), existing);
        boolean changes = differs
                && objectLabels.belongsToInstallation(existing)
                && (!objectLabels.isOf(existing, command.component().application())
                        || objectLabels.stampOf(existing).isBelow(command.stamp()));
        JsonNode liveAnnotations = existing.at("/metadata/annotations");
        String revision = changes
                ? command.stamp().text()
                : liveAnnotations.path(REVISION).asText();
        String mountRevision = liveAnnotations.path(MOUNT_REVISION).asText();
        if (changes) {
            mountRevision = command.restartOn().contains(ref.id()) ? revision : "";
        }
        String readAs = liveAnnotations.path(READ_AS).asText();
        if (changes && existing.path("immutable").asBoolean()) {
            readAs = prefix(ref) + command.stamp().epoch() + "-"
                    + command.stamp().seq();
        } else if (existing.isMissingNode() || (differs && !changes)) {
            // reuse the newest copy of the ConfigMap or Secret, because the original is being replaced or another
            // component has written a newer version
            readAs = lastCopy(ref);
        }
        ObjectNode copy = object.deepCopy();
        boolean read = false;
        for (JsonNode workload : objects) {
            String path = OwnershipLabeler.template(ObjectRef.of(workload));
            if (path != null && workload.at(path) instanceof ObjectNode template) {
                String awaited =
                        ConfigReferenceFinder.bySubPath(template).contains(ref.id()) ? revision : mountRevision;
                if (!awaited.isEmpty()
                        && ObsoleteObjectFinder.isWorkload(ObjectRef.of(workload))
                        && ConfigReferenceFinder.mounted(template).contains(ref.id())) {
                    ObjectNode annotations = template.withObject("/metadata/annotations");
                    annotations.put(REVISION, (annotations.path(REVISION).asText() + " " + awaited).strip());
                }
                read |= !readAs.isEmpty() && ConfigReferenceFinder.redirect(template, ref.id(), readAs);
            }
        }
        annotate(object, REVISION, revision);
        annotate(object, MOUNT_REVISION, mountRevision);
        annotate(object, READ_AS, readAs);
        copy.withObject("/metadata").put("name", readAs).remove(List.of("labels", "annotations"));
        return read ? copy : null;
    }

    private static void annotate(ObjectNode object, String annotation, String value) {
        if (!value.isEmpty()) {
            object.withObject("/metadata/annotations").put(annotation, value);
        }
    }

    /**
     * Returns whether applying a manifest changes the content, or makes the object mutable. Keys that others added are
     * ignored.
     */
    private static boolean differs(ObjectNode desiredObject, JsonNode existing) {
        for (String part : List.of("data", "binaryData")) {
            JsonNode desired = desiredObject.path(part);
            JsonNode owned = AgentOwnedFields.tree(existing).path("f:" + part);
            if (desired.properties().stream()
                            .anyMatch(key ->
                                    !key.getValue().equals(existing.path(part).path(key.getKey())))
                    || existing.path(part).properties().stream()
                            .anyMatch(key -> !desired.has(key.getKey()) && owned.has("f:" + key.getKey()))) {
                return true;
            }
        }
        return existing.path("immutable").asBoolean()
                && !desiredObject.path("immutable").asBoolean()
                && AgentOwnedFields.tree(existing).has("f:immutable");
    }

    private static String prefix(ObjectRef ref) {
        String name = ref.name();
        return (name.length() > MAX_PREFIX_LENGTH
                        ? name.substring(0, MAX_PREFIX_LENGTH).replaceFirst("[.]$", "")
                        : name)
                + "-rev-";
    }

    /**
     * Returns the name of the newest renamed copy of a ConfigMap or Secret; empty = there is no copy. The name is taken
     * from the inventory, which records the copy before any object is replaced.
     */
    private String lastCopy(ObjectRef ref) {
        String prefix = prefix(ref);
        NavigableMap<Stamp, String> copies = new TreeMap<>();
        for (ObjectRef known : before == null ? List.<ObjectRef>of() : before.objects()) {
            Matcher suffix = SUFFIX.matcher(
                    known.name().startsWith(prefix) ? known.name().substring(prefix.length()) : "");
            if (known.kind().equals(ref.kind()) && suffix.matches()) {
                copies.put(new Stamp(Long.parseLong(suffix.group(1)), Long.parseLong(suffix.group(2))), known.name());
            }
        }
        return copies.isEmpty() ? "" : copies.lastEntry().getValue();
    }
}
