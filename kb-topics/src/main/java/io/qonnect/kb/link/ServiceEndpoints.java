package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cross-cluster Service in one cluster. The cluster that runs it reports the addresses of its ready
 * pods, and a calling cluster reports whether other clusters are reachable.
 *
 * @param pods the addresses of the ready pods
 * @param exposed the nodes of these pods with the node ports, or the load balancer; empty when no pod is ready
 * @param closed addresses of load balancers in other clusters that have not yet accepted a connection from this cluster
 * @param importedFrom the clusters in the Service's ServiceImport, by their ids in the cluster set; null = unknown
 * @param exportRefusal the message with which the cluster set refuses this cluster's ServiceExport; null = none
 * @param standby whether the mesh of this cluster may not pass calls on to the pods, see {@link LinkLabels#STANDBY}
 */
public record ServiceEndpoints(
        List<Endpoint> pods,
        List<Endpoint> exposed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> closed,
        @Nullable List<String> importedFrom,
        @Nullable String exportRefusal,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean standby) {
    public static final ServiceEndpoints NONE = of(List.of(), List.of());

    public ServiceEndpoints {
        pods = pods == null ? List.of() : List.copyOf(pods);
        exposed = exposed == null ? List.of() : List.copyOf(exposed);
        closed = closed == null ? List.of() : List.copyOf(closed);
        importedFrom = importedFrom == null ? null : List.copyOf(importedFrom);
    }

    public static ServiceEndpoints of(List<Endpoint> pods, List<Endpoint> exposed) {
        return new ServiceEndpoints(pods, exposed, List.of(), null, null, false);
    }

    public ServiceEndpoints withClosed(List<String> addresses) {
        return new ServiceEndpoints(pods, exposed, addresses, importedFrom, exportRefusal, standby);
    }

    public ServiceEndpoints withClusterSet(@Nullable List<String> clusters, @Nullable String refusal) {
        return new ServiceEndpoints(pods, exposed, closed, clusters, refusal, standby);
    }

    public ServiceEndpoints onStandby() {
        return new ServiceEndpoints(pods, exposed, closed, importedFrom, exportRefusal, true);
    }
}
