package io.qonnect.routes.config;

import io.qonnect.kb.access.TimeProfile;
import io.qonnect.kb.access.etcd.EtcdAccess;
import io.qonnect.kb.access.kafka.KafkaAccess;
import io.qonnect.planner.lead.Settings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Configuration of one replica.
 *
 * @param kafka addresses and credentials of Kafka
 * @param etcd addresses and credentials of etcd
 * @param settings timeouts, limits and names
 * @param profile determines how often Kafka is polled while the replica is idle
 * @param partitions number of {@link io.qonnect.kb.topic.ApplicationPartitions} if the federation is new
 * @param readyFile file to create when the replica is a hot standby; null = none
 * @param routesFolder folder with users' Camel routes; null = none
 */
public record ReplicaConfig(
        KafkaAccess kafka,
        EtcdAccess etcd,
        Settings settings,
        TimeProfile profile,
        int partitions,
        @Nullable Path readyFile,
        @Nullable Path routesFolder) {}
