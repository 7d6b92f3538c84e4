package io.qonnect.kb.reading;

import io.qonnect.kb.name.DnsLabel;
import java.util.Arrays;
import java.util.Optional;

/**
 * The metric of a reading about the traffic of a calling component: {@code traffic.requests.TARGET} or {@code traffic.responses.TARGET}.
 *
 * @param target the name of the called component, or of its Service
 */
public record TrafficMetric(TrafficDirection direction, String target) {
    private static final String PREFIX = "traffic.";

    /** Returns the metric that an id names; empty = the id is not one of traffic. */
    public static Optional<TrafficMetric> of(String id) {
        if (!id.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String[] parts = id.split("\\.", 3);
        return Arrays.stream(TrafficDirection.values())
                .filter(direction -> parts.length == 3 && parts[1].equals(direction.name()) && DnsLabel.is(parts[2]))
                .findFirst()
                .map(direction -> new TrafficMetric(direction, parts[2]));
    }

    public String id() {
        return PREFIX + direction + "." + target;
    }
}
