package io.qonnect.cli.access;

/** Where Kafka has stored a record. */
public record RecordPosition(String topic, int partition, long offset) {
    @Override
    public String toString() {
        return topic + " partition " + partition + " offset " + offset;
    }
}
