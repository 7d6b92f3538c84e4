package io.qonnect.kb.quantity;

import io.qonnect.kb.reading.LenientMetricValueParser;
import java.math.BigDecimal;

/**
 * A value in the base unit of its metric. The unit of money names its currency, such as {@code USD/h}.
 *
 * @param unit empty = a plain number
 */
public record Amount(double value, String unit) {

    /** Returns the amount as text that {@link LenientMetricValueParser} reads. */
    public String text() {
        return (BigDecimal.valueOf(value).stripTrailingZeros().toPlainString() + " " + unit).strip();
    }
}
