package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How other clusters reach the pods of a cluster, as declared by its operator.
 *
 * @param driver the declared driver; null = {@link #effectiveDriver} chooses one
 * @param network name of the cluster's pod network: pods of clusters with the same network name reach each other by
 *     their addresses; null = no other cluster reaches its pods directly
 * @param expose how clusters of other networks reach its pods; null = not at all
 * @param distances declared round-trip times to other clusters, such as {@code "12 ms"}; these take precedence over
 *     measured round trips
 * @param loadBalancer the fields of its load balancers; null = none are declared
 */
public record Connectivity(
        @Nullable ConnectivityDriverType driver,
        @Nullable String network,
        @Nullable ServiceExposureMode expose,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> distances,
        @Nullable LoadBalancerSettings loadBalancer) {
    /** The connectivity of a cluster that declares none. */
    public static final Connectivity NONE = new Connectivity(null, null, null, Map.of(), null);

    public Connectivity {
        distances = distances == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(distances));
        loadBalancer = LoadBalancerSettings.NONE.equals(loadBalancer) ? null : loadBalancer;
    }

    public LoadBalancerSettings loadBalancerOrNone() {
        return loadBalancer == null ? LoadBalancerSettings.NONE : loadBalancer;
    }

    /**
     * Returns the mechanism that routes this cluster's cross-cluster calls. If none is declared, it is
     * {@link ConnectivityDriverType#SERVICE} when {@code network} or {@code expose} makes the pods reachable, and otherwise
     * {@link ConnectivityDriverType#VALUES}.
     */
    public ConnectivityDriverType effectiveDriver() {
        if (driver != null) {
            return driver;
        }
        return network == null && expose == null ? ConnectivityDriverType.VALUES : ConnectivityDriverType.SERVICE;
    }

    /** Whether the pods of both clusters reach each other by their addresses. */
    public boolean sharesNetworkWith(Connectivity other) {
        return network != null && network.equals(other.network);
    }
}
