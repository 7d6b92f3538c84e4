package io.qonnect.it.federation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import java.nio.charset.StandardCharsets;

/** Parses Kubernetes objects written in YAML. */
final class Yaml {
    private Yaml() {}

    static JsonNode tree(String yaml) {
        return StrictDocumentParser.read(yaml.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}
