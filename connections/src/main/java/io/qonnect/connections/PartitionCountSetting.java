package io.qonnect.connections;

import io.qonnect.kb.topic.ApplicationTopicPartitionCount;

/** Reads the partition count of the topics that are partitioned by application. */
public final class PartitionCountSetting {
    private static final String VARIABLE = "QONNECT_PARTITIONS";

    /**
     * Maximum partition count. Each update of a cluster's metrics is written to every partition of the topic
     * {@code cluster-profiles}, so the write load grows with the count.
     */
    private static final int MAX = 256;

    private PartitionCountSetting() {}

    /** Returns the value of {@code QONNECT_PARTITIONS}, which applies only when the topics are first created. */
    public static int read(EnvironmentReader environment) {
        return (int) environment.number(VARIABLE, 1, MAX, ApplicationTopicPartitionCount.DEFAULT);
    }
}
