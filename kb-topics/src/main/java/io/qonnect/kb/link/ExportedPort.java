package io.qonnect.kb.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The original name and number of a Service port that is exposed to other clusters. Those clusters call a second,
 * generated Service (the export), whose ports may have other names and numbers. An annotation of the export maps its
 * ports back to the original ones.
 *
 * @param name the name in the original Service; empty = it has none
 * @param number the number that callers use, with the protocol, such as {@code 80/TCP}
 */
public record ExportedPort(String name, String number) {
    /**
     * Annotation that maps the ports of an export, the Service that other clusters call, to those of the original
     * Service. Each list item, such as {@code port-80-tcp=http=80/TCP}, has the port's name in the export, its name in
     * the original Service, and its number.
     */
    private static final String ANNOTATION = "qonnect.io/ports";

    /** Reads an item of a Service's {@code spec.ports}. */
    public static ExportedPort of(JsonNode port) {
        return new ExportedPort(
                port.path("name").asText(),
                port.path("port").asText() + "/" + port.path("protocol").asText("TCP"));
    }

    /**
     * Returns the original Service's ports, keyed by their names in {@code export}, the Service that other clusters
     * call; empty = the export has no such annotation.
     */
    public static Map<String, ExportedPort> read(JsonNode export) {
        Map<String, ExportedPort> ports = new TreeMap<>();
        for (String item :
                export.at("/metadata/annotations").path(ANNOTATION).asText().split(",", -1)) {
            String[] parts = item.split("=", -1);
            if (parts.length == 3) {
                ports.put(parts[0], new ExportedPort(parts[1], parts[2]));
            }
        }
        return ports;
    }

    /**
     * Annotates {@code export}, the Service that other clusters call, with the original port behind each of its port
     * names.
     */
    public static void write(Map<String, ExportedPort> ports, ObjectNode export) {
        export.withObject("/metadata/annotations")
                .put(
                        ANNOTATION,
                        new TreeMap<>(ports)
                                .entrySet().stream()
                                        .map(port -> String.join(
                                                "=", port.getKey(), port.getValue().name, port.getValue().number))
                                        .collect(Collectors.joining(",")));
    }
}
