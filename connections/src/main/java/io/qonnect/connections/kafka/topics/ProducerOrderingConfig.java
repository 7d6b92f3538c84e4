package io.qonnect.connections.kafka.topics;

/** Producer setting that keeps the records of a partition in order, even when the partition's leader changes. */
public final class ProducerOrderingConfig {
    /**
     * Value of {@code max.in.flight.requests.per.connection}. Records that are produced while a request is in flight
     * are batched into the next request.
     */
    public static final int MAX_IN_FLIGHT_REQUESTS = 1;

    private ProducerOrderingConfig() {}
}
