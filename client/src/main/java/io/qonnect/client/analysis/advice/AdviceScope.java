package io.qonnect.client.analysis.advice;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.function.Predicate;

/**
 * The applications for which advice is given.
 *
 * @param perHour what they use together
 * @param components how many components they have
 */
record AdviceScope(Predicate<AppKey> includes, EstimatedConsumption perHour, int components) {
    /** Returns the share that some components have of all, from 0 to 1. */
    double shareOf(int some) {
        return (double) some / Math.max(some, components);
    }
}
