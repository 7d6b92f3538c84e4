package io.qonnect.agent.kafka;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.util.HashMap;
import java.util.Map;

/** Settings shared by both Kafka clients of an agent. */
final class AgentKafkaSettings {
    private AgentKafkaSettings() {}

    /**
     * Returns the given settings merged with those that both Kafka clients share. Client metrics are disabled, since
     * nobody reads them in a member cluster.
     */
    static Map<String, Object> with(KafkaConnectionSettings kafka, String cluster, Map<String, String> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("client.id", "agent-" + cluster);
        settings.put("reconnect.backoff.max.ms", "1000");
        // give up on an unreachable broker before QONNECT's lead process considers the cluster lost
        settings.put("socket.connection.setup.timeout.ms", "2000");
        settings.put("socket.connection.setup.timeout.max.ms", "2000");
        settings.put("metric.reporters", "");
        settings.put("enable.metrics.push", "false");
        return kafka.client(settings);
    }
}
