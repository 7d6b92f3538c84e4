package io.qonnect.client.kafka;

import io.qonnect.client.store.TopicRecord;
import java.util.List;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Access to the topic of cluster registrations, which has one partition. */
interface RegistrationLog {
    /** Returns the records since the last call, up to the end of the topic. */
    List<TopicRecord> newRecords();

    /** Writes a registration; null = a tombstone, which removes it. */
    RecordMetadata append(byte @Nullable [] value);
}
