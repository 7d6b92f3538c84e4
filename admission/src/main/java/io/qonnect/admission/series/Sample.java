package io.qonnect.admission.series;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One zone's value at one time, with the cells that it was read from.
 *
 * @param until the end that the row states; null = none
 * @param value NaN = the row says that there is no value
 */
record Sample(
        TableReader table,
        RawSample raw,
        Instant from,
        @Nullable Instant until,
        double value) {
    boolean hasValue() {
        return !Double.isNaN(value);
    }

    Sample with(Instant start, double newValue) {
        return new Sample(table, raw, start, null, newValue);
    }
}
