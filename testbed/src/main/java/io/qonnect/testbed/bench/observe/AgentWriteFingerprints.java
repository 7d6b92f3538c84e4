package io.qonnect.testbed.bench.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.util.Map;
import java.util.TreeMap;

/**
 * Computes fingerprints that reveal whether the agent has written to an object. A fingerprint changes only when the
 * agent changes the object; writes by the cluster's own controllers do not affect it.
 */
public final class AgentWriteFingerprints {
    private AgentWriteFingerprints() {}

    /** Returns the fingerprints of all objects of a kind in a namespace, by name. */
    public static Map<String, String> in(ClusterApiClient view, ApiResource kind, String namespace) {
        Map<String, String> written = new TreeMap<>();
        view.list(kind, namespace, null)
                .forEach(object -> written.put(object.at("/metadata/name").asText(), of(object)));
        return written;
    }

    /**
     * Returns a string that changes when the agent changes the object. It consists of the uid, the generation, the
     * {@code qonnect.io/stamp} annotation, and the times of the agent's {@code managedFields} entries.
     */
    public static String of(JsonNode object) {
        StringBuilder text = new StringBuilder(object.at("/metadata/uid").asText());
        text.append(' ').append(object.at("/metadata/generation").asText());
        text.append(' ').append(object.at("/metadata/annotations/qonnect.io~1stamp"));
        for (JsonNode field : object.at("/metadata/managedFields")) {
            if (field.path("manager").asText().equals("qonnect-agent")) {
                text.append(' ').append(field.path("time").asText());
            }
        }
        return text.toString();
    }
}
