package io.qonnect.qos.filter;

import java.util.Optional;

/** Result of a filter for one component and one cluster. */
public sealed interface Feasibility {
    /** The cluster may take the component, as far as this filter is concerned. */
    Feasibility FEASIBLE = new Feasible();

    static Feasibility no(RejectionCode code, String text) {
        return new Infeasible(code, text);
    }

    /** Returns the refusal if there is one, else {@link #FEASIBLE}. */
    static Feasibility unless(Optional<Infeasible> refusal) {
        return refusal.isPresent() ? refusal.get() : FEASIBLE;
    }

    /** The cluster can take the component. */
    record Feasible() implements Feasibility {}

    /**
     * The cluster cannot take the component.
     *
     * @param code reason code
     * @param text one sentence with names and values
     */
    record Infeasible(RejectionCode code, String text) implements Feasibility {}
}
