package io.qonnect.signals.config;

import java.util.Map;

/**
 * One entry of the file of sources.
 *
 * @param kamelet name of the Kamelet that polls the source
 * @param properties properties of the Kamelet
 */
public record Source(String name, String kamelet, Map<String, String> properties) {
    public Source {
        properties = Map.copyOf(properties);
    }
}
