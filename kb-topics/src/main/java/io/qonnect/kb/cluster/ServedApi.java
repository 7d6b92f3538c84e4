package io.qonnect.kb.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The Kubernetes version and the kinds that the API server of a cluster serves.
 *
 * @param version as {@code /version} states it, such as {@code v1.33.4+k3s1}
 * @param kinds names of kinds by API version, such as {@code Deployment} under {@code apps/v1}
 */
public record ServedApi(String version, Map<String, List<String>> kinds) {
    public ServedApi {
        Map<String, List<String>> sorted = new TreeMap<>();
        if (kinds != null) {
            kinds.forEach((apiVersion, names) -> sorted.put(apiVersion, List.copyOf(new TreeSet<>(names))));
        }
        kinds = Collections.unmodifiableMap(sorted);
    }
}
