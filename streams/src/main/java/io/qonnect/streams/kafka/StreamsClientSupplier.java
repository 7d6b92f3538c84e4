package io.qonnect.streams.kafka;

import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.KafkaClientSupplier;

/**
 * Creates the Kafka clients of a Kafka Streams application. The producer passes events and dead letters to an
 * {@link AuxiliaryRecordWriter}.
 */
public final class StreamsClientSupplier implements KafkaClientSupplier {
    private final String source;
    private final Consumer<String> topicCreator;
    private final PollTimeoutPolicy pollTimeoutPolicy;

    /**
     * Creates the supplier for one process.
     *
     * @param source name of the process, used as source of its events
     * @param topicCreator creates a topic unless it exists; throws when that fails
     */
    public StreamsClientSupplier(String source, Consumer<String> topicCreator, PollTimeoutPolicy pollTimeoutPolicy) {
        this.pollTimeoutPolicy = pollTimeoutPolicy;
        this.source = source;
        this.topicCreator = topicCreator;
    }

    @Override
    public Admin getAdmin(Map<String, Object> config) {
        return Admin.create(config);
    }

    @Override
    public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
        Map<String, Object> own = new HashMap<>(config);
        own.put(ProducerConfig.CLIENT_ID_CONFIG, config.get(ProducerConfig.CLIENT_ID_CONFIG) + "-notes");
        own.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, 0);

        // this producer also writes the topic "history", whose records are kept for weeks and compress well
        own.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "gzip");
        AuxiliaryRecordWriter auxiliaryWriter = new AuxiliaryRecordWriter(
                new KafkaProducer<>(own, new ByteArraySerializer(), new ByteArraySerializer()), topicCreator, source);
        return new OutputProducer(config, auxiliaryWriter);
    }

    @Override
    public org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> getConsumer(Map<String, Object> config) {
        RepeatedCommitFilter commits = new RepeatedCommitFilter(System::nanoTime);
        return new SizeLimitedConsumer(config) {
            @Override
            public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                return super.poll(pollTimeoutPolicy.limit(timeout));
            }

            @Override
            public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
                commits.commit(offsets, groupMetadata().generationId(), () -> super.commitSync(offsets));
            }
        };
    }

    @Override
    public org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config) {
        return new SizeLimitedConsumer(config);
    }

    @Override
    public org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config) {
        return new SizeLimitedConsumer(config);
    }

    private static final class OutputProducer extends KafkaProducer<byte[], byte[]> {
        private final AuxiliaryRecordWriter auxiliaryWriter;

        OutputProducer(Map<String, Object> config, AuxiliaryRecordWriter auxiliaryWriter) {
            super(config, new ByteArraySerializer(), new ByteArraySerializer());
            this.auxiliaryWriter = auxiliaryWriter;
        }

        /**
         * Sends a record. The callback is not called for auxiliary records: Kafka Streams expects callbacks from one
         * thread only, and {@link AuxiliaryRecordWriter} reports failures itself.
         */
        @Override
        public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
            if (!AuxiliaryRecordWriter.isAuxiliaryTopic(record.topic())) {
                return super.send(record, callback);
            }
            auxiliaryWriter.write(record);
            return CompletableFuture.completedFuture(null);
        }

        /**
         * Fails at once when a topic is missing, whereas Kafka Streams would retry for five minutes. The process exits,
         * and creates missing topics when it is restarted.
         */
        @Override
        public List<PartitionInfo> partitionsFor(String topic) {
            try {
                return super.partitionsFor(topic);
            } catch (TimeoutException missing) {
                throw new KafkaException("topic " + topic + " is missing, or no broker answers", missing);
            }
        }

        @Override
        public void flush() {
            super.flush();
            auxiliaryWriter.awaitPending();
        }

        @Override
        public void close(Duration timeout) {
            auxiliaryWriter.close();
            super.close(timeout);
        }
    }
}
