package io.qonnect.kb.application;

import io.qonnect.kb.reading.TrafficDirection;
import org.jspecify.annotations.Nullable;

/**
 * The traffic that an entry of {@code connectivity} states: one total, or a rate for each direction.
 *
 * @param total both directions together; null = the directions are stated apart
 * @param requests null = not stated
 * @param responses null = not stated
 */
public record StatedTraffic(
        @Nullable Rate total,
        @Nullable Rate requests,
        @Nullable Rate responses) {
    /**
     * An amount of data per time.
     *
     * @param text the value as the user wrote it, with its unit
     */
    public record Rate(double bytesPerSecond, String text) {}

    /** Returns the bytes per second in one direction. A total counts half for each direction. */
    public double bytesPerSecond(TrafficDirection direction) {
        if (total != null) {
            return total.bytesPerSecond() / 2;
        }
        Rate rate = direction == TrafficDirection.requests ? requests : responses;
        return rate == null ? 0 : rate.bytesPerSecond();
    }
}
