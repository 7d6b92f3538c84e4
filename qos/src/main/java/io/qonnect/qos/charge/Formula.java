package io.qonnect.qos.charge;

import io.qonnect.kb.cluster.Fact;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** Computes a value from metric values, which the caller may substitute, for example by those of a later time. */
@FunctionalInterface
public interface Formula {
    /** Returns the result, given the value of each input; NaN = no value. */
    double apply(ToDoubleFunction<Fact> valueOf);

    /** Returns the result for the last known values of the inputs. */
    default double now() {
        return apply(fact -> Objects.requireNonNullElse(fact.value(), Double.NaN));
    }
}
