package io.qonnect.testbed.kafka;

import java.nio.file.Files;
import java.nio.file.Path;
import kafka.Kafka;
import kafka.tools.StorageTool;

/**
 * Main class of the broker's process: formats the log folder if necessary, then runs Kafka's main class. Doing both in
 * one process saves a second JVM start.
 */
public final class BrokerMain {
    private BrokerMain() {}

    /** Arguments: the properties file, the log folder, and the id of the Kafka cluster. */
    public static void main(String[] args) {
        if (!Files.exists(Path.of(args[1]).resolve("meta.properties"))) {
            String[] format = {"format", "--cluster-id", args[2], "--config", args[0]};
            int code = StorageTool.execute(format, System.out);
            if (code != 0) {
                Runtime.getRuntime().exit(code);
            }
        }
        Kafka.main(new String[] {args[0]});
    }
}
