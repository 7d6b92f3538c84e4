package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the fields of {@code ignoreDifferences} to others once their object exists. The agent applies their live values,
 * because a server-side apply without these fields would remove those that only the agent owns. Thread safe.
 */
public final class IgnoredFieldPreserver {
    private static final String ANNOTATIONS = "/metadata/annotations";

    /** The objects as last read by commands that are not yet applied, so that a replaced object passes its values on. */
    private final Map<ComponentKey, Map<ObjectRef, JsonNode>> lastRead = Collections.synchronizedMap(new HashMap<>());

    /** Returns the command with the live values of its ignored fields. */
    public Command withLiveValues(Command command, MemberClusterApi api) throws ApiFailure {
        if (command.ignoreDifferences().isEmpty()) {
            return command;
        }
        Map<ObjectRef, JsonNode> known = lastRead.computeIfAbsent(command.component(), none -> new HashMap<>());
        List<JsonNode> objects = new ArrayList<>();
        for (JsonNode object : command.objects()) {
            ObjectRef ref = ObjectRef.of(object);
            ObjectNode desired = object.deepCopy();
            if (!pointers(command, object, any -> true).isEmpty()) {
                api.find(ref).ifPresent(live -> known.put(ref, live));
                Optional.ofNullable(known.get(ref)).ifPresent(live -> copyIgnored(desired, live, command));
            }
            objects.add(desired);
        }
        return command.withObjects(objects, command.shared(), command.keep());
    }

    /** Forgets the objects of a component whose command is done. */
    public void forget(ComponentKey component) {
        lastRead.remove(component);
    }

    /**
     * Returns an object to apply, in which everything that others own has the value of exactly the given live object.
     *
     * @param live null = the object does not exist
     */
    public static ObjectNode preserve(JsonNode object, @Nullable JsonNode live, Command command) {
        ObjectNode desired = object.deepCopy();
        QueuedJobPreserver.preserve(desired, live, command.stamp());
        if (live != null) {
            copyIgnored(desired, live, command);
            CronJobSuspension.preserve(desired, live, command);
        }
        return desired;
    }

    private static void copyIgnored(ObjectNode desired, JsonNode live, Command command) {
        List<JsonPointer> fields = pointers(command, desired, any -> true);
        if (fields.isEmpty()) {
            return;
        }
        JsonNode annotations = desired.at(ANNOTATIONS).deepCopy();
        toStoredForm(desired);
        fields.forEach(field -> FieldCopier.copy(desired, live, field));
        // QONNECT's own annotations follow the command, also if all annotations are ignored
        if (desired.at(ANNOTATIONS) instanceof ObjectNode copied) {
            copied.properties().removeIf(annotation -> isOwn(annotation.getKey()));
        }
        annotations
                .propertyStream()
                .filter(annotation -> isOwn(annotation.getKey()))
                .forEach(annotation -> desired.withObject(ANNOTATIONS).set(annotation.getKey(), annotation.getValue()));
    }

    private static boolean isOwn(String annotation) {
        return annotation.startsWith("qonnect.io/");
    }

    /** Moves a Secret's {@code stringData} to {@code data}, where the live object has it. */
    static void toStoredForm(ObjectNode manifest) {
        if (isSecret(manifest)) {
            OwnershipLabeler.encodeStringData(manifest);
        }
    }

    /** Returns the ignored fields of an object, except a CronJob's {@code suspend}, which {@link CronJobSuspension} decides. */
    static List<JsonPointer> pointers(Command command, JsonNode object, Predicate<IgnoredFields> filter) {
        return command.ignoreDifferences().stream()
                .filter(fields -> fields.matches(object) && filter.test(fields))
                .flatMap(fields -> fields.jsonPointers().stream())
                .map(pointer -> JsonPointer.compile(
                        isSecret(object) ? pointer.replaceFirst("^/stringData(?=/|$)", "/data") : pointer))
                .filter(pointer ->
                        !(ObjectView.isCronJob(ObjectRef.of(object)) && pointer.equals(CronJobSuspension.SUSPEND)))
                .distinct()
                .toList();
    }

    private static boolean isSecret(JsonNode object) {
        return ObjectIds.of(object).startsWith("Secret/");
    }
}
