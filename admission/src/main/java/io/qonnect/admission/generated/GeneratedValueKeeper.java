package io.qonnect.admission.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValue.Form;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.generated.EarlierObjects.EarlierObject;
import io.qonnect.admission.generated.KeptValues.Outcome;
import io.qonnect.admission.kubernetes.ManifestValueConverter;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Gives the generated values of a document their earlier values.
 *
 * <p>The writer of the document says which values are generated, and is not trusted. So a value is only copied to the
 * same field of the same object, that of a Secret only whole, and callers read the resulting document like any other.
 */
public final class GeneratedValueKeeper {
    /** A generated value in one of the document's components. */
    private record Occurrence(
            GeneratedValue value,
            JsonNode component,
            ObjectField field,
            Optional<EarlierObject> earlierObject,
            Optional<ObjectField> earlierField) {}

    private final JsonNode document;
    private final EarlierObjects earlier;

    private GeneratedValueKeeper(JsonNode document, EarlierObjects earlier) {
        this.document = document;
        this.earlier = earlier;
    }

    /**
     * Returns a document with the earlier values. Keeping the result again changes nothing, so both a writer and Intake
     * may do it.
     *
     * @param document a document that the reader accepts, which is not changed
     */
    public static KeptValues keep(LocatedValue document, EarlierObjects earlier, ConfigComparison comparison) {
        JsonNode copy = ManifestValueConverter.inApplication(document).value().deepCopy();
        return new GeneratedValueKeeper(copy, earlier).keepAll(comparison);
    }

    private KeptValues keepAll(ConfigComparison comparison) {
        Map<GeneratedValue, Outcome> outcomes = new LinkedHashMap<>();
        List<Occurrence> checksums = new ArrayList<>();
        for (Occurrence occurrence : occurrences()) {
            if (occurrence.value().form() == Form.CHECKSUM) {
                checksums.add(occurrence);
            } else {
                outcomes.put(occurrence.value(), keepValue(occurrence));
            }
        }
        if (!checksums.isEmpty()) {
            Set<String> changed = changedConfiguration(comparison);
            checksums.stream()
                    .filter(checksum -> !isAffected(checksum.field(), changed))
                    .forEach(checksum -> checksum.earlierField().ifPresent(checksum.field()::take));
        }
        return new KeptValues(document, outcomes);
    }

    private List<Occurrence> occurrences() {
        Map<String, GeneratedValue> generated = new HashMap<>();
        GeneratedValueAnnotation.read(document).forEach(value -> generated.put(value.place(), value));
        List<Occurrence> found = new ArrayList<>();
        forEachObject((component, object) -> {
            Map<String, ObjectField> fields = ObjectField.byPlace(object);
            fields.keySet().retainAll(generated.keySet());
            if (fields.isEmpty()) {
                return;
            }
            Optional<EarlierObject> before = earlier.find(nameOf(component), ObjectIds.of(object));
            Map<String, ObjectField> earlierFields =
                    before.map(known -> ObjectField.byPlace(known.manifest())).orElse(Map.of());
            fields.forEach((place, field) -> found.add(new Occurrence(
                    Objects.requireNonNull(generated.get(place)),
                    component,
                    field,
                    before,
                    Optional.ofNullable(earlierFields.get(place)).filter(field::mayTake))));
        });
        return found;
    }

    private Outcome keepValue(Occurrence occurrence) {
        Optional<ObjectField> before = occurrence.earlierField();
        Outcome outcome = before.map(field -> take(occurrence, field)).orElse(Outcome.NEW);
        boolean onlyClusterKnows = occurrence
                        .earlierObject()
                        .flatMap(object -> before.filter(object::leavesToCluster))
                        .isPresent()
                || earlier.mayDifferInCluster(
                        nameOf(occurrence.component()),
                        ObjectIds.of(occurrence.field().object()));
        if (onlyClusterKnows) {
            ignoreDifferences(occurrence.component(), occurrence.field());
            return Outcome.LEFT_TO_CLUSTER;
        }
        return outcome;
    }

    private static Outcome take(Occurrence occurrence, ObjectField before) {
        if (occurrence.field().takeLines(before, occurrence.value().lines())) {
            return Outcome.KEPT_BY_LINE;
        }
        occurrence.field().take(before);
        return Outcome.KEPT;
    }

    /** Lets the agent keep a field's live value, and a move wait while that value differs from the document's. */
    private static void ignoreDifferences(JsonNode component, ObjectField field) {
        ArrayNode entries = component.withArrayProperty("ignoreDifferences");
        ObjectNode entry = entries.objectNode()
                .put("kind", field.object().path("kind").asText())
                .put("name", field.object().at("/metadata/name").asText());
        entry.putArray("jsonPointers").add(field.livePointer());
        if (entries.valueStream().noneMatch(entry::equals)) {
            entries.add(entry);
        }
    }

    private Set<String> changedConfiguration(ConfigComparison comparison) {
        Set<String> changed = new HashSet<>();
        forEachObject((component, object) -> {
            String id = ObjectIds.of(object);
            if (List.of("ConfigMap", "Secret").contains(ObjectIds.kind(id))
                    && earlier.find(nameOf(component), id)
                            .filter(before -> comparison.isSame(before.manifest(), object))
                            .isEmpty()) {
                changed.add(id);
            }
        });
        return changed;
    }

    /** Whether the pods with a checksum read changed configuration. Pods that name none may read any through the API. */
    private static boolean isAffected(ObjectField checksum, Set<String> changed) {
        String template = checksum.pointer().toString().replaceFirst("/metadata/annotations/[^/]*$", "");
        Set<String> read = ConfigReferenceFinder.of(checksum.object().at(template));
        return read.isEmpty() ? !changed.isEmpty() : !Collections.disjoint(read, changed);
    }

    private void forEachObject(BiConsumer<JsonNode, JsonNode> action) {
        document.at("/spec/components")
                .forEach(component -> component.path("manifests").forEach(object -> action.accept(component, object)));
    }

    private static String nameOf(JsonNode component) {
        return component.path("name").asText();
    }
}
