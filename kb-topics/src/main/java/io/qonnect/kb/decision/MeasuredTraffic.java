package io.qonnect.kb.decision;

import io.qonnect.kb.reading.TrafficDirection;

/**
 * The measured traffic of one connection in one direction, as the lead counts it. The lead removes the entry from its decision when the reading expires.
 *
 * @param component the calling component
 * @param target the called component
 * @param peak the highest rate of about the last hour, in bytes per second
 * @param validSeconds for how long the reading was valid. A new lead counts on the entry for that long
 */
public record MeasuredTraffic(
        String component,
        String target,
        TrafficDirection direction,
        double bytesPerSecond,
        double peak,
        long validSeconds) {}
