package io.qonnect.client.changes.input.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValue.Form;
import io.qonnect.admission.generated.ObjectField;
import io.qonnect.kb.application.ObjectIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the values that a chart generates, by comparing the objects of two renderings field by field. */
public final class GeneratedValueFinder {
    private static final Pattern POD_ANNOTATION = Pattern.compile(".*/template/metadata/annotations/[^/]*");
    private static final Pattern CHECKSUM_NAME = Pattern.compile("(?i)checksum|hash|digest|sha\\d");
    private static final Pattern CHECKSUM_TEXT = Pattern.compile("\\p{XDigit}{40,}");

    /**
     * The differences of two renderings.
     *
     * @param generated the values that can be kept
     * @param changing the places and objects that change with each publishing: times, generated names, what refers to
     *     these names, and the random annotations by which charts restart their pods on purpose
     */
    public record Result(List<GeneratedValue> generated, List<String> changing) {}

    private GeneratedValueFinder() {}

    public static Result compare(List<JsonNode> first, List<JsonNode> second) {
        Map<String, ObjectField> others = ObjectField.byPlace(second);
        Set<String> otherObjects = second.stream().map(ObjectIds::of).collect(Collectors.toSet());
        Set<String> changing = new LinkedHashSet<>();
        List<FieldDifference> differences = new ArrayList<>();
        ObjectField.byPlace(first).forEach((place, field) -> {
            ObjectField other = others.get(place);
            String object = ObjectIds.of(field.object());
            if (other == null) {
                changing.add(otherObjects.contains(object) ? place : object);
            } else if (!field.value().equals(other.value())) {
                differences.add(FieldDifference.of(place, field, other));
            }
        });
        Set<String> names = FieldDifference.words(String.join(" ", changing));
        List<FieldDifference> kept = new ArrayList<>();
        for (FieldDifference difference : differences) {
            if (difference.isOnlyTime()
                    || !Collections.disjoint(difference.generatedWords(), names)
                    || (isPodAnnotation(difference) && !isChecksum(difference))) {
                changing.add(difference.place());
            } else {
                kept.add(difference);
            }
        }
        int[] groups = groups(kept);
        return new Result(
                IntStream.range(0, kept.size())
                        .mapToObj(i -> new GeneratedValue(
                                kept.get(i).place(),
                                form(kept.get(i), kept),
                                groups[i],
                                kept.get(i).lines()))
                        .toList(),
                List.copyOf(changing));
    }

    private static boolean isPodAnnotation(FieldDifference difference) {
        return POD_ANNOTATION.matcher(difference.field().pointer().toString()).matches();
    }

    private static boolean isChecksum(FieldDifference difference) {
        return isPodAnnotation(difference)
                && (CHECKSUM_NAME
                                .matcher(difference.field().pointer().last().toString())
                                .find()
                        || CHECKSUM_TEXT.matcher(difference.first()).matches());
    }

    private static Form form(FieldDifference difference, List<FieldDifference> all) {
        if (isChecksum(difference)) {
            return Form.CHECKSUM;
        }
        if (difference.isPem()) {
            return difference.first().contains("CERTIFICATE-----") ? Form.CERTIFICATE : Form.RANDOM;
        }
        List<FieldDifference> parts = all.stream()
                .filter(part -> difference.contains(part) && !part.contains(difference) && !part.hasFixedText())
                .toList();
        if (parts.isEmpty()) {
            return difference.hasFixedText() ? Form.MIXED : Form.RANDOM;
        }
        String composed = difference.first();
        for (FieldDifference part : parts) {
            composed = composed.replace(part.first(), part.second());
        }
        return composed.equals(difference.second()) ? Form.COMPOSED : Form.MIXED;
    }

    /** Returns a number for each value, which is equal for values that are related directly or through others. */
    private static int[] groups(List<FieldDifference> values) {
        List<Set<String>> origins =
                values.stream().map(FieldDifference::origins).toList();
        int[] groups = IntStream.range(0, values.size()).toArray();
        for (int i = 0; i < groups.length; i++) {
            for (int j = 0; j < i; j++) {
                if (values.get(i).contains(values.get(j))
                        || values.get(j).contains(values.get(i))
                        || !Collections.disjoint(origins.get(i), origins.get(j))) {
                    int from = groups[i];
                    int to = groups[j];
                    Arrays.setAll(groups, index -> groups[index] == from ? to : groups[index]);
                }
            }
        }
        return groups;
    }
}
