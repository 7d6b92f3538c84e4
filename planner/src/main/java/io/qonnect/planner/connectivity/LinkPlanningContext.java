package io.qonnect.planner.connectivity;

import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Facts about an application and the clusters when its cross-cluster links are planned. */
public interface LinkPlanningContext {
    /** Returns the call graph of the application version with that generation. */
    CallGraph calls(long generation);

    ClusterNetwork network(String cluster);

    /** Returns the endpoints that a cluster reports for a Service of the application. */
    ServiceEndpoints endpoints(String cluster, String service);

    /** Returns the copies of other applications that call Services of this one. */
    List<CrossAppCaller> externalCallers();

    /** Returns the last known round-trip time between two clusters in milliseconds; null = none is known. */
    @Nullable
    Double millis(String from, String to);

    /** Whether a cluster has tried to measure the round-trip time to another, with or without success. */
    boolean hasProbed(String from, String to);

    /** Returns the clusters to which a cluster's last record leads a component's calls: the planned one, then the runner-up. */
    List<String> previousTargets(String cluster, String service, String component);
}
