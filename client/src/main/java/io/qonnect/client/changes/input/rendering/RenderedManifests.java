package io.qonnect.client.changes.input.rendering;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.GeneratedValue;
import java.util.List;
import java.util.Map;

/**
 * The manifests that a program rendered from a chart or a Kustomization.
 *
 * @param files texts by the name that messages use, in the order of the output
 * @param remarks warnings for the user, one sentence each
 * @param generated the values that another rendering would give otherwise
 * @param definitions the definitions of custom resources in the folders {@code crds}
 */
public record RenderedManifests(
        Map<String, String> files, List<String> remarks, List<GeneratedValue> generated, List<JsonNode> definitions) {}
