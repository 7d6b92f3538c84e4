package io.qonnect.kb.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes version and the kinds that the API server of a cluster serves.
 *
 * @param version as {@code /version} states it, such as {@code v1.33.4+k3s1}
 * @param kinds names of kinds by API version, such as {@code Deployment} under {@code apps/v1}
 * @param operators which of {@link #CAMEL_K} and {@link #KEDA} work in the cluster; null = the agent does not report
 *     them
 * @param kamelets Kamelets as {@code NAMESPACE/NAME}, or as {@code NAME} if every namespace can use them; null =
 *     unknown
 * @param data null = the agent cannot move data
 * @param classes null = the agent is too old to report them
 */
public record ServedApi(
        String version,
        Map<String, List<String>> kinds,
        @Nullable List<String> operators,
        @Nullable List<String> kamelets,
        @Nullable DataSupport data,
        @Nullable ClusterClasses classes) {
    public static final String CAMEL_K = "Camel K";
    public static final String KEDA = "KEDA";

    /**
     * Listed in {@code operators} if the cluster's watchdog can stop Camel K integrations. The watchdog is the process
     * that stops components which must never run twice when the cluster is cut off.
     */
    public static final String CAMEL_K_WATCHDOG = "watchdog for Camel K";

    /** Listed in {@code operators} if Istio refuses plain text in all namespaces that do not say otherwise. */
    public static final String STRICT_MESH = "Istio with strict mutual TLS";

    /** A version that every release of Istio serves. */
    public static final String ISTIO_API = "networking.istio.io/v1alpha3";

    public ServedApi {
        Map<String, List<String>> sorted = new TreeMap<>();
        if (kinds != null) {
            kinds.forEach((apiVersion, names) -> sorted.put(apiVersion, List.copyOf(new TreeSet<>(names))));
        }
        kinds = Collections.unmodifiableMap(sorted);
    }

    public ServedApi withData(DataSupport support) {
        return new ServedApi(version, kinds, operators, kamelets, support, classes);
    }

    public ServedApi withClasses(ClusterClasses found) {
        return new ServedApi(version, kinds, operators, kamelets, data, found);
    }

    public boolean serves(String apiVersion, String kind) {
        return kinds.getOrDefault(apiVersion, List.of()).contains(kind);
    }

    public boolean hasIstio() {
        return kinds.keySet().stream().anyMatch(version -> version.startsWith("networking.istio.io/"));
    }

    /** Whether the agent runs hooks in order. The release that brought this also brought {@link #classes}. */
    public boolean runsHooks() {
        return classes != null;
    }
}
