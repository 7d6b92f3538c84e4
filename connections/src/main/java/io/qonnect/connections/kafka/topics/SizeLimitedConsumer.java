package io.qonnect.connections.kafka.topics;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;

/**
 * A consumer that limits the uncompressed size of each poll, and leaves further records for the next poll. Kafka's own
 * limits count compressed bytes, so one fetch of 1 MiB can otherwise fill the heap.
 *
 * <p>The deserializers end a full poll by throwing. Kafka then returns the records that it has collected, and
 * deserializes the same record again in the next poll. The first record of a poll is always returned.
 */
public class SizeLimitedConsumer extends KafkaConsumer<byte[], byte[]> {
    private static final int MAX_POLL_BYTES = 8 * 1024 * 1024;

    // counted separately, so that a large key cannot hold back its own value
    private final CountingDeserializer keys;
    private final CountingDeserializer values;

    public SizeLimitedConsumer(Map<String, Object> config) {
        this(config, new CountingDeserializer(), new CountingDeserializer());
    }

    private SizeLimitedConsumer(Map<String, Object> config, CountingDeserializer keys, CountingDeserializer values) {
        super(config, keys, values);
        this.keys = keys;
        this.values = values;
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        keys.bytes = 0;
        values.bytes = 0;
        return super.poll(timeout);
    }

    private static final class CountingDeserializer extends ByteArrayDeserializer {
        private long bytes;

        @Override
        public byte[] deserialize(String topic, Headers headers, ByteBuffer data) {
            if (bytes >= MAX_POLL_BYTES) {
                throw new SerializationException("this poll is full; the next poll continues with topic " + topic);
            }
            bytes += data.remaining();
            for (Header header : headers) {
                bytes += header.key().length() + (header.value() == null ? 0 : header.value().length);
            }
            return Utils.toArray(data);
        }
    }
}
