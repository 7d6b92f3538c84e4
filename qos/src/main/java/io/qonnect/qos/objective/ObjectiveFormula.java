package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.Fact;
import java.util.function.ToDoubleFunction;

/** Recomputes the value of an objective from substituted metric values, such as those expected at a later time. */
@FunctionalInterface
public interface ObjectiveFormula {

    /** Returns the objective's value, given the value of each input metric; NaN = no value. */
    double apply(ToDoubleFunction<Fact> valueOf);
}
