package io.qonnect.client.analysis.whatif;

import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.charge.Charge;
import java.util.Map;

/**
 * What the pods of one copy are charged per hour without a hypothetical change, and with it.
 *
 * @param inBoth whether the copy exists in both cases. Otherwise one charge is {@link Charge#NONE}, and stands for 0
 */
record PodOutcome(Charge before, Charge after, boolean inBoth) {
    /** Returns the difference. An amount that is unknown in either the old or the new cluster counts as unchanged, not as saved. */
    EstimatedConsumption change() {
        EstimatedConsumption old = before.total();
        EstimatedConsumption next = after.total();
        EstimatedConsumption difference = next.minus(old);
        return !inBoth
                ? difference
                : new EstimatedConsumption(
                        old.money().isEmpty() || next.money().isEmpty() ? Map.of() : difference.money(),
                        old.wattHours() == null || next.wattHours() == null ? null : difference.wattHours(),
                        old.grams() == null || next.grams() == null ? null : difference.grams());
    }

    boolean isKnownOnOneSide() {
        EstimatedConsumption old = before.total();
        EstimatedConsumption next = after.total();
        return inBoth
                && (old.money().isEmpty() != next.money().isEmpty()
                        || (old.wattHours() == null) != (next.wattHours() == null)
                        || (old.grams() == null) != (next.grams() == null));
    }
}
