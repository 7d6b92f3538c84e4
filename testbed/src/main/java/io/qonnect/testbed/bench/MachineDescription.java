package io.qonnect.testbed.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** Describes the machine and software versions of a measurement. */
public final class MachineDescription {
    private MachineDescription() {}

    /** Returns the load averages over 1, 5 and 15 minutes; empty if the system has none. */
    public static String load() {
        try {
            String[] parts = Files.readString(Path.of("/proc/loadavg")).split(" ", -1);
            return parts[0] + " " + parts[1] + " " + parts[2];
        } catch (IOException e) {
            return "";
        }
    }

    static Map<String, Object> versions() {
        Map<String, Object> versions = new LinkedHashMap<>();
        versions.put("java", Runtime.version().toString());
        versions.put("kafkaClients", AppInfoParser.getVersion());
        versions.put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        return versions;
    }

    static Map<String, Object> conditions(BenchmarkTarget target) {
        Map<String, Object> conditions = new LinkedHashMap<>();
        conditions.put("cores", Runtime.getRuntime().availableProcessors());
        conditions.put("rung", target.clusterKind());
        conditions.put("clusters", target.kubeconfigs().size());
        return conditions;
    }
}
