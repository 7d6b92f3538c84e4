package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The connectivity drivers, which route calls between clusters, each with the kinds of objects that agents write for
 * it.
 */
public enum ConnectivityDriverType {
    /**
     * Writes no routing objects. Callers get addresses through placeholders such as <code>${db.host}</code> in their
     * manifests.
     */
    VALUES("values"),
    /** Services with EndpointSlices that point to the cluster where the called component serves. */
    SERVICE("service", LinkObjectKind.ENDPOINT_SLICE),
    /** Services with Istio's WorkloadEntries that point to the cluster where the called component serves. */
    ISTIO(
            "istio",
            LinkObjectKind.ENDPOINT_SLICE,
            LinkObjectKind.WORKLOAD_ENTRY,
            LinkObjectKind.DESTINATION_RULE,
            LinkObjectKind.GATEWAY),
    /** Services whose endpoints istiod reads from the other clusters with its remote secrets. */
    ISTIO_MULTICLUSTER(
            "istio-multicluster",
            LinkObjectKind.ENDPOINT_SLICE,
            LinkObjectKind.WORKLOAD_ENTRY,
            LinkObjectKind.GATEWAY,
            LinkObjectKind.DESTINATION_RULE,
            LinkObjectKind.SERVICE_EXPORT),
    /** The Multi-Cluster Services API, as Submariner, Cilium and GKE implement it. */
    MCS("mcs", LinkObjectKind.SERVICE_EXPORT);

    private final String id;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<LinkObjectKind> kinds;

    ConnectivityDriverType(String id, LinkObjectKind... kinds) {
        this.id = id;
        this.kinds = List.of(kinds);
    }

    /** Returns the driver's name as operators write it in a cluster's configuration. */
    @JsonValue
    public String id() {
        return id;
    }

    /** Returns the kinds that the driver writes, apart from Services. */
    public List<LinkObjectKind> kinds() {
        return kinds;
    }

    public boolean isIstio() {
        return this == ISTIO || this == ISTIO_MULTICLUSTER;
    }

    /** Returns all drivers by their ids. */
    public static Map<String, ConnectivityDriverType> byId() {
        Map<String, ConnectivityDriverType> all = new LinkedHashMap<>();
        Arrays.stream(values()).forEach(driver -> all.put(driver.id, driver));
        return all;
    }
}
