package io.qonnect.client.changes;

/** Where Kafka has stored a change. The topics of changes have one partition. */
public record RecordPosition(String topic, long offset) {
    @Override
    public String toString() {
        return topic + " partition 0 offset " + offset;
    }
}
