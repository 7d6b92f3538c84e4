package io.qonnect.planner.connectivity;

import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.List;

/** Facts about an application and the clusters when its cross-cluster links are planned. */
public interface LinkPlanningContext {
    /** Returns the call graph of the application version with that generation. */
    CallGraph calls(long generation);

    ClusterNetwork network(String cluster);

    /** Returns the endpoints that a cluster reports for a Service of the application. */
    ServiceEndpoints endpoints(String cluster, String service);

    /** Returns the copies of other applications that call Services of this one. */
    List<CrossAppCaller> externalCallers();
}
