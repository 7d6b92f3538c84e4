package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.kb.report.ObjectNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the ignored fields whose values a move would lose, because a new copy starts with the manifest's values. */
public final class ChangedFieldFinder {
    private ChangedFieldFinder() {}

    /**
     * Whether a move has to wait for changed fields of an object. A Job's fields never count, as a running Job does not
     * move.
     */
    public static boolean concerns(Command command, JsonNode object) {
        return !JobRunPolicy.isJob(ObjectRef.of(object))
                && !watched(command, object).isEmpty();
    }

    /** Returns a note for each object with such fields. The notes name no values, which may be secret. */
    public static List<ObjectNote> find(Command command, MemberClusterApi api) throws ApiFailure {
        List<ObjectNote> notes = new ArrayList<>();
        for (JsonNode object : command.objects()) {
            ObjectRef ref = ObjectRef.of(object);
            JsonNode live = concerns(command, object) ? api.find(ref).orElse(null) : null;
            if (live != null) {
                ObjectNode manifest = object.deepCopy();
                IgnoredFieldPreserver.toStoredForm(manifest);
                String changed = watched(command, object).stream()
                        .filter(field -> differs(manifest, live, field))
                        .map(JsonPointer::toString)
                        .collect(Collectors.joining(", "));
                if (!changed.isEmpty()) {
                    notes.add(new ObjectNote(
                            ObjectNote.Kind.FieldChanged,
                            ref.id(),
                            ref.id() + " differs from its manifest in " + changed));
                }
            }
        }
        return notes;
    }

    private static List<JsonPointer> watched(Command command, JsonNode object) {
        return IgnoredFieldPreserver.pointers(command, object, fields -> fields.onMove() == IgnoredFields.OnMove.Wait);
    }

    /**
     * Whether a field differs. What the live spec has beyond the manifest counts only if somebody set it, as servers
     * add defaults.
     */
    private static boolean differs(JsonNode manifest, JsonNode live, JsonPointer field) {
        JsonPointer inLive = FieldCopier.inLive(manifest, live, field);
        JsonNode wanted = manifest.at(field);
        JsonNode actual = live.at(inLive);
        boolean mayBeDefault = Set.of("spec", "metadata").contains(field.getMatchingProperty());
        return !contains(actual, wanted)
                || (!contains(wanted, actual) && (!mayBeDefault || AgentOwnedFields.isOwnedByOthers(live, inLive)));
    }

    /**
     * Whether a value has everything that another has. Quantities are equal in any notation, since the server rewrites
     * them.
     */
    private static boolean contains(JsonNode whole, JsonNode part) {
        if (part.isObject()) {
            return part.propertyStream().allMatch(field -> contains(whole.path(field.getKey()), field.getValue()));
        }
        if (part.isArray()) {
            return IntStream.range(0, part.size()).allMatch(index -> contains(whole.path(index), part.get(index)));
        }
        Optional<Long> quantity = KubernetesQuantityParser.millis(part.asText()).value();
        return part.isMissingNode()
                || part.isNull()
                || whole.asText().equals(part.asText())
                || (quantity.isPresent()
                        && quantity.equals(
                                KubernetesQuantityParser.millis(whole.asText()).value()));
    }
}
