package io.qonnect.signals.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The types of external metric sources. The Kamelet of a type defines its settings. */
enum MetricSourceType {
    PROMETHEUS,
    ELECTRICITY_MAPS,
    ENERGY_CHARTS,
    UK_CARBON_INTENSITY,
    CSV;

    /** Returns the types by their names in the file. */
    static Map<String, MetricSourceType> byName() {
        Map<String, MetricSourceType> types = new LinkedHashMap<>();
        Arrays.stream(values()).forEach(type -> types.put(type.id(), type));
        return types;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String kamelet() {
        return "qonnect-" + id() + "-source";
    }

    /** Returns the JSON schema of the Kamelet's properties. */
    JsonNode definition() {
        String resource = "/kamelets/" + kamelet() + ".kamelet.yaml";
        try (InputStream file =
                Objects.requireNonNull(MetricSourceType.class.getResourceAsStream(resource), resource)) {
            return StrictDocumentParser.read(file.readAllBytes())
                    .orElseThrow()
                    .value()
                    .at("/spec/definition");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
