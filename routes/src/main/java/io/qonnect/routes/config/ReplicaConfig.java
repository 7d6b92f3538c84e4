package io.qonnect.routes.config;

import io.qonnect.connections.KeyringFile;
import io.qonnect.connections.TimeoutProfile;
import io.qonnect.connections.etcd.EtcdConnectionSettings;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.planner.lead.LeadCoreSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Configuration of one replica.
 *
 * @param kafka addresses and credentials of Kafka
 * @param etcd addresses and credentials of etcd
 * @param settings timeouts, limits and names
 * @param profile determines how often Kafka is polled while the replica is idle
 * @param partitions partition count of the topics that are partitioned by application; used only in a new installation
 * @param readyFile file to create when the replica is a hot standby; null = none
 * @param routesFolder folder with users' Camel routes; null = none
 * @param keys file with the private keys of the federation; null = none
 */
public record ReplicaConfig(
        KafkaConnectionSettings kafka,
        EtcdConnectionSettings etcd,
        LeadCoreSettings settings,
        TimeoutProfile profile,
        int partitions,
        @Nullable Path readyFile,
        @Nullable Path routesFolder,
        @Nullable KeyringFile keys) {}
