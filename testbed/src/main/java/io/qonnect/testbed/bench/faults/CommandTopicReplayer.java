package io.qonnect.testbed.bench.faults;

import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.load.BenchmarkProducerFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Replays the command topics of clusters. */
final class CommandTopicReplayer {
    private CommandTopicReplayer() {}

    /** Sends all records of a cluster's command topic again, in their order; returns the number of records. */
    static int replay(String bootstrap, String cluster) {
        List<ConsumerRecord<byte[], byte[]>> log = read(bootstrap, Topics.commands(cluster));
        try (KafkaProducer<byte[], byte[]> producer = BenchmarkProducerFactory.bytes(bootstrap)) {
            for (ConsumerRecord<byte[], byte[]> record : log) {
                var _ = producer.send(new ProducerRecord<>(
                        record.topic(), record.partition(), record.key(), record.value(), record.headers()));
            }
            producer.flush();
        }
        return log.size();
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(String bootstrap, String topic) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap);
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(p -> new TopicPartition(topic, p.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (ends.entrySet().stream().anyMatch(e -> consumer.position(e.getKey()) < e.getValue())) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }
}
