package io.qonnect.testbed.bench.load;

import io.qonnect.connections.kafka.topics.ProducerOrderingConfig;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates Kafka producers for measurements, with {@code acks=all} and no linger time. */
public final class BenchmarkProducerFactory {
    private BenchmarkProducerFactory() {}

    public static KafkaProducer<byte[], byte[]> bytes(String bootstrap) {
        Map<String, Object> config = new HashMap<>();
        config.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        config.put(ProducerConfig.ACKS_CONFIG, "all");
        config.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        config.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, ProducerOrderingConfig.MAX_IN_FLIGHT_REQUESTS);
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }
}
