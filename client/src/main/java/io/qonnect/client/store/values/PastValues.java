package io.qonnect.client.store.values;

import io.qonnect.kb.cluster.ClusterProfile;
import java.util.NavigableMap;

/** The source of the earlier values of cluster metrics. */
@FunctionalInterface
public interface PastValues {

    /** Returns the values in the unit of the cluster's present value, by the Unix time in seconds from which each holds; empty = none is known. */
    NavigableMap<Long, Double> of(ClusterProfile cluster, String metric);
}
