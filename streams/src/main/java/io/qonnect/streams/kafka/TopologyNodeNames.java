package io.qonnect.streams.kafka;

/**
 * Names of the topology nodes that receive the outputs of one stream stage.
 *
 * @param store name of the state store
 * @param publish name of the sink node of the output topic
 * @param type CloudEvents type of the records in the output topic
 * @param events name of the sink node of {@code events}
 * @param deadLetters name of the sink node of dead letters
 */
public record TopologyNodeNames(String store, String publish, String type, String events, String deadLetters) {
    /** Name of the sink node of {@code versions}, which only the Intake stage has. */
    public static final String VERSIONS = "intake-versions";

    /** Name of the sink node of {@code tenants}, which only the Intake stage has. */
    public static final String TENANTS = "intake-tenants";

    /** Name of the sink node of {@code keys}, which only the Intake stage has. */
    public static final String KEYS = "intake-keys";
}
