package io.qonnect.client.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.keys.kubernetes.KubectlSecretClient;
import io.qonnect.client.keys.kubernetes.SecretClient;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The Secrets that the charts name. They belong to no release, so they outlive an uninstallation. */
record ClusterSecrets(KubeContext cluster) {
    void createNamespace() {
        if (cluster.get("namespace/" + KubeContext.NAMESPACE).isMissingNode()) {
            cluster.run("create", "namespace", KubeContext.NAMESPACE);
        }
    }

    /** Returns the content of a Secret; empty = it does not exist. */
    Map<String, String> read(String name) {
        return content(client().get(name));
    }

    /** Stores what a function makes of a Secret's content, and returns that. The write fails if somebody else has written meanwhile. */
    Map<String, String> update(String name, UnaryOperator<Map<String, String>> change) {
        Optional<ObjectNode> stored = client().get(name);
        Map<String, String> wanted = new TreeMap<>(change.apply(content(stored)));
        if (!wanted.equals(content(stored))) {
            ObjectNode secret = stored.orElseGet(() -> Json.mapper()
                    .valueToTree(Map.of("apiVersion", "v1", "kind", "Secret", "metadata", Map.of("name", name))));
            ObjectNode data = secret.putObject("data");
            wanted.forEach((key, text) ->
                    data.put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
            if (stored.isPresent()) {
                client().replace(secret);
            } else {
                client().create(secret);
            }
        }
        return wanted;
    }

    SecretClient client() {
        return new KubectlSecretClient(cluster.kubectl());
    }

    private static Map<String, String> content(Optional<ObjectNode> secret) {
        Map<String, String> texts = new TreeMap<>();
        secret.ifPresent(found -> found.path("data")
                .forEachEntry((key, value) -> texts.put(
                        key, new String(Base64.getDecoder().decode(value.asText()), StandardCharsets.UTF_8))));
        return texts;
    }
}
