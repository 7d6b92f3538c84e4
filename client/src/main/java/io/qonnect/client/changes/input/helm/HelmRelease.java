package io.qonnect.client.changes.input.helm;

import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A release that Helm has installed.
 *
 * @param kubeContext the context of its cluster; null = the current one
 */
public record HelmRelease(AppKey key, @Nullable String kubeContext) {
    public String chartVersion() {
        return HelmDocuments.read(key.toString(), get("metadata"))
                .get(0)
                .path("version")
                .asText();
    }

    /** Returns the values that its user has given, as YAML; empty = there are none. */
    public Optional<String> values() {
        return Optional.of(get("values")).filter(text -> !List.of("null", "{}").contains(text.strip()));
    }

    private String get(String part) {
        List<String> arguments =
                new ArrayList<>(List.of("get", part, key.name(), "--namespace=" + key.namespace(), "--output=yaml"));
        if (kubeContext != null) {
            arguments.add("--kube-context=" + kubeContext);
        }
        return Chart.HELM.run("the release " + key, arguments).output();
    }
}
