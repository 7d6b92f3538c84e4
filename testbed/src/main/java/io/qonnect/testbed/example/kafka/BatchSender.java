package io.qonnect.testbed.example.kafka;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.testbed.TestbedException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends a list of records in their order, and waits for all acknowledgements. */
final class BatchSender {
    private BatchSender() {}

    static void send(KafkaConnectionSettings kafka, List<ProducerRecord<String, byte[]>> records) {
        // a new topic has no leader for a moment, and a retry must not overtake the batch before it
        Map<String, Object> settings = kafka.client(
                Map.of("retry.backoff.ms", 20, "max.in.flight.requests.per.connection", 1, "batch.size", 48 * 1024));
        try (KafkaProducer<String, byte[]> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            for (Future<RecordMetadata> sent :
                    records.stream().map(producer::send).toList()) {
                sent.get();
            }
        } catch (ExecutionException | KafkaException failed) {
            throw new TestbedException(
                    "the records of the example could not be written: " + failed.getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while the records of the example were written", interrupted);
        }
    }
}
