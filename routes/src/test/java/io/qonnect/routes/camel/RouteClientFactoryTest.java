package io.qonnect.routes.camel;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class RouteClientFactoryTest {
    private final RouteClientFactory clients = new RouteClientFactory(
            new KafkaConnectionSettings("kafka:9093", Map.of("security.protocol", "SASL_SSL")), "fold", refusal -> {});

    private String protocol(String brokers, String written) {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", brokers);
        settings.put("security.protocol", written);
        return clients.withCredentials(settings).getProperty("security.protocol");
    }

    @Test
    void usesReplicaCredentialsForOwnBrokersOnly() {
        assertThat(protocol("kafka:9093", "PLAINTEXT")).isEqualTo("SASL_SSL");
        assertThat(protocol("elsewhere:9092", "PLAINTEXT")).isEqualTo("PLAINTEXT");
        assertThat(protocol("kafka:9093", "SSL")).isEqualTo("SSL");
    }
}
