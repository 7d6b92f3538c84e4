package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Where the calls to one Service go from one cluster. A Service with pods in several components has a route for each.
 *
 * @param service name of the Service
 * @param component the component that has the pods
 * @param cluster the cluster that answers
 * @param way how the calls get there, such as {@code node ports}
 * @param empty whether the route is known to have no endpoint
 * @param foreign whether another application calls by this route
 * @param insteadOf the planned cluster, if this route leads to its {@link RunnerUp}; null = this is the planned route
 */
public record ServiceRoute(
        String service,
        String component,
        String cluster,
        String way,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean empty,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean foreign,
        @Nullable String insteadOf) {
    /** The network path ({@code way}) of calls that stay in the caller's own cluster. */
    public static final String LOCAL = "same cluster";

    /** The network path of calls whose endpoints istiod reads from other clusters. */
    public static final String MESH = "Istio's mesh";
}
