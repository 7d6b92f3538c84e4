package io.qonnect.testbed.bench.whatif;

import io.qonnect.testbed.NodeSpec;
import java.util.Map;

/** The operations that {@link WhatIfAccuracyBenchmark} performs directly on member clusters, bypassing Kafka. */
public interface MemberClusterControl {
    /** Returns the node of each cluster. */
    Map<String, NodeSpec> nodes();

    void setNode(String cluster, NodeSpec node);

    /** Suspends the agent of a cluster, so that the cluster sends no heartbeats. */
    void silence(String cluster);

    void revive(String cluster);
}
