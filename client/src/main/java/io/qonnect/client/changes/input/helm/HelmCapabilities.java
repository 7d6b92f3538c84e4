package io.qonnect.client.changes.input.helm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a chart reads as {@code .Capabilities}.
 *
 * @param kubeVersion version of Kubernetes; null = the one that Helm was built with
 * @param apiVersions entries such as {@code apps/v1} and {@code apps/v1/Deployment}
 */
public record HelmCapabilities(@Nullable String kubeVersion, Set<String> apiVersions) {
    /** The maximum number of entries in one argument. Linux limits an argument to 128 KiB. */
    private static final int PER_ARGUMENT = 200;

    public HelmCapabilities {
        apiVersions = Collections.unmodifiableSet(new TreeSet<>(apiVersions));
    }

    /** Returns the flags for {@code helm template}. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        if (kubeVersion != null) {
            arguments.add("--kube-version=" + kubeVersion);
        }
        List<String> all = List.copyOf(apiVersions);
        for (int from = 0; from < all.size(); from += PER_ARGUMENT) {
            arguments.add("--api-versions="
                    + String.join(",", all.subList(from, Math.min(all.size(), from + PER_ARGUMENT))));
        }
        return arguments;
    }
}
