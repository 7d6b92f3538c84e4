package io.qonnect.routes.camel;

import io.qonnect.kb.topic.Topics;
import io.qonnect.routes.kafka.ApplicationPartitioner;
import io.qonnect.routes.kafka.KafkaSettings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.camel.builder.RouteBuilder;

/**
 * The two built-in Camel routes of every replica. One reads the topic {@code decisions}. The other writes to the topics
 * {@code commands.<cluster>} and {@code placements}.
 *
 * <p>The routes do not retry, because Camel's redelivery would lose each record's target topic. Instead, the main loop
 * sends the records of a failed batch again.
 */
final class InternalRoutes extends RouteBuilder {
    static final String OUT = "direct:carriage";

    private static final String BYTES_IN = "org.apache.kafka.common.serialization.ByteArrayDeserializer";
    private static final String BYTES_OUT = "org.apache.kafka.common.serialization.ByteArraySerializer";

    private final KafkaSettings settings;
    private final DecisionLogReader logReader;

    InternalRoutes(KafkaSettings settings, DecisionLogReader logReader) {
        this.settings = settings;
        this.logReader = logReader;
    }

    @Override
    public void configure() {
        errorHandler(noErrorHandler());
        from(source()).routeId("decisions").process(logReader);
        from(OUT).routeId("carriage").to(sink());
    }

    /**
     * Returns the group id of the Kafka consumer that reads {@code decisions}. The id only distinguishes that consumer
     * from those of users' routes; no offsets are committed for it.
     */
    static String group(KafkaSettings settings) {
        return "qonnect-" + settings.name();
    }

    private String source() {
        Map<String, Object> options = common("log");
        options.put("groupId", group(settings));
        options.put("autoOffsetReset", "earliest");
        options.put("autoCommitEnable", false);
        options.put("allowManualCommit", true);
        options.put("breakOnFirstError", true);
        // the other pollOnError strategies would skip a record after a client error
        options.put("pollOnError", "RECONNECT");
        options.put("maxPollRecords", 500);
        options.put("pollTimeoutMs", KafkaSettings.LONG_FETCH_WAIT_MILLIS);
        options.put("fetchWaitMaxMs", KafkaSettings.LONG_FETCH_WAIT_MILLIS);
        options.put("consumerRequestTimeoutMs", KafkaSettings.LONG_FETCH_TIMEOUT_MILLIS);
        options.put("keyDeserializer", BYTES_IN);
        options.put("valueDeserializer", BYTES_IN);
        return uri(Topics.DECISIONS, options);
    }

    private String sink() {
        Map<String, Object> options = common("carriage");
        // a 1 ms delay lets the producer send a list of records in one request, which saves more time than the delay
        // costs
        options.put("lingerMs", 1);
        options.put("partitioner", ApplicationPartitioner.class.getName());
        options.put("producerBatchSize", KafkaSettings.BATCH);
        // Idempotence is not needed: a duplicate command has no effect, and sending one request at a time keeps the
        // order. An idempotent producer could enter an error state that only a new producer resolves.
        options.put("enableIdempotence", false);
        options.put("maxInFlightRequest", 1);
        options.put("requestRequiredAcks", "all");
        options.put("recordMetadata", false);
        options.put("batchWithIndividualHeaders", true);
        options.put("maxRequestSize", KafkaSettings.MAX_RECORD_BYTES);
        options.put("deliveryTimeoutMs", 10_000);
        options.put("requestTimeoutMs", KafkaSettings.REQUEST_TIMEOUT_MILLIS);
        // one thread sends to all clusters and must not wait for a deleted topic; failed records are sent again
        options.put("maxBlockMs", 1_000);
        options.put("keySerializer", BYTES_OUT);
        options.put("valueSerializer", BYTES_OUT);
        // The endpoint needs a topic name, but this one is a placeholder: each message overrides it in a header.
        return uri("qonnect.no-topic", options);
    }

    private Map<String, Object> common(String use) {
        Map<String, Object> options = new LinkedHashMap<>();
        options.put("brokers", settings.access().bootstrapServers());
        options.put("clientId", settings.name() + "-" + use);
        options.put("reconnectBackoffMaxMs", 500);
        options.put("retryBackoffMs", 20);
        options.put("additionalProperties.socket.connection.setup.timeout.ms", KafkaSettings.CONNECT_TIMEOUT_MILLIS);
        options.put(
                "additionalProperties.socket.connection.setup.timeout.max.ms", KafkaSettings.CONNECT_TIMEOUT_MILLIS);
        return options;
    }

    private static String uri(String topic, Map<String, Object> options) {
        return options.entrySet().stream()
                .map(option -> option.getKey() + "=" + option.getValue())
                .collect(Collectors.joining("&", "kafka:" + topic + "?", ""));
    }
}
