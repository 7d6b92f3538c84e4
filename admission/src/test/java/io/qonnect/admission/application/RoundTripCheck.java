package io.qonnect.admission.application;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.problem.ReadResult;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the properties of a schema that do not survive reading, exporting and reading again. Each property is varied in
 * the samples: left out, and given the other samples' values and those that the schema lists. Some valid variant must
 * read differently from its sample, and every valid variant must read the same after its export.
 */
record RoundTripCheck<T>(
        JsonNode schema, JsonNode samples, Function<JsonNode, ReadResult<T>> reader, Function<T, JsonNode> exporter) {
    enum Fault {
        /** No sample has the property, or none is valid with one of its listed values. */
        NO_SAMPLE,
        /** No valid change of the property changes what is read: the reader ignores it, or the samples have only its default. */
        NOT_READ,
        LOST_IN_EXPORT
    }

    /** A valid document that differs from a sample in the value of one property. */
    private record Variant<V>(JsonNode value, V read, V ofSample) {}

    Map<String, Fault> faults() {
        Map<String, Fault> faults = new TreeMap<>();
        SchemaProperty.allOf(schema)
                .forEach(property -> fault(property).ifPresent(fault -> faults.put(property.name(), fault)));
        return faults;
    }

    private Optional<Fault> fault(SchemaProperty property) {
        List<Variant<T>> variants = variants(property);
        if (variants.isEmpty()
                || !variants.stream().map(Variant::value).toList().containsAll(property.listedValues())) {
            return Optional.of(Fault.NO_SAMPLE);
        }
        if (!property.schema().has("const")
                && variants.stream().allMatch(variant -> variant.read().equals(variant.ofSample()))) {
            return Optional.of(Fault.NOT_READ);
        }
        return variants.stream().anyMatch(this::losesItsDifference)
                ? Optional.of(Fault.LOST_IN_EXPORT)
                : Optional.empty();
    }

    /** Blames a property only for its own difference, since a sample that loses one property has many others. */
    private boolean losesItsDifference(Variant<T> variant) {
        if (variant.read().equals(variant.ofSample())) {
            return false;
        }
        Optional<T> again = readAgain(variant.read());
        Optional<T> sampleAgain = readAgain(variant.ofSample());
        return again.equals(sampleAgain)
                || (sampleAgain.equals(Optional.of(variant.ofSample())) && !again.equals(Optional.of(variant.read())));
    }

    Optional<T> readAgain(T value) {
        return reader.apply(exporter.apply(value)).value();
    }

    private List<Variant<T>> variants(SchemaProperty property) {
        Set<JsonNode> values = new LinkedHashSet<>(property.listedValues());
        values.add(MissingNode.getInstance());
        samples.forEach(sample -> property.placesIn(sample).forEach(place -> values.add(sample.at(place))));
        List<Variant<T>> variants = new ArrayList<>();
        for (JsonNode sample : samples) {
            for (JsonPointer place : property.placesIn(sample)) {
                T ofSample = reader.apply(sample).orElseThrow();
                values.forEach(value -> reader.apply(with(sample, place, value))
                        .value()
                        .ifPresent(read -> variants.add(new Variant<>(value, read, ofSample))));
            }
        }
        return variants;
    }

    /** Returns a copy of a document with another value in one place; a missing node leaves the value out. */
    static JsonNode with(JsonNode document, JsonPointer place, JsonNode value) {
        JsonNode copy = document.deepCopy();
        JsonNode parent = copy.at(place.head());
        if (parent instanceof ArrayNode list) {
            list.set(place.last().getMatchingIndex(), value);
            list.removeIf(JsonNode::isMissingNode);
        } else if (parent instanceof ObjectNode fields) {
            fields.set(place.last().getMatchingProperty(), value);
            fields.removeIf(JsonNode::isMissingNode);
        }
        return copy;
    }
}
