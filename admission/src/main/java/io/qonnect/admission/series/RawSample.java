package io.qonnect.admission.series;

/**
 * The cells that give one zone's value at one time, not yet parsed.
 *
 * @param end when the value ends, as a time or a time of day; empty = the row does not say
 */
record RawSample(Row row, String time, String end, String zone, String value) {
    int line() {
        return row.line();
    }
}
