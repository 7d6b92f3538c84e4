package io.qonnect.testbed.bench.whatif;

import io.qonnect.testbed.NodeSpec;
import java.util.Map;

/** What the trial does to the member clusters outside of Kafka. */
public interface Members {
    /** Returns the node of each cluster. */
    Map<String, NodeSpec> nodes();

    void setNode(String cluster, NodeSpec node);

    /** Suspends the agent of a cluster, so that the cluster falls silent. */
    void silence(String cluster);

    void revive(String cluster);
}
