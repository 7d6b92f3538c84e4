package io.qonnect.signals.config;

import java.util.Map;

/**
 * An external source of metric values, such as a price feed, as the configuration file lists it.
 *
 * @param kamelet name of the Kamelet that polls the source
 * @param properties properties of the Kamelet
 */
public record MetricSource(String name, String kamelet, Map<String, String> properties) {
    public MetricSource {
        properties = Map.copyOf(properties);
    }
}
