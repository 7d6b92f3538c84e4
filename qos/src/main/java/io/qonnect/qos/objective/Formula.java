package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.Fact;
import java.util.function.ToDoubleFunction;

/** Computes the value of an objective again from other values of the same facts, such as those of a later time. */
@FunctionalInterface
public interface Formula {

    /** Returns the value, given that of each fact; NaN stands for none. */
    double apply(ToDoubleFunction<Fact> valueOf);
}
