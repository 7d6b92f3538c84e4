package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** Why one component changed its cluster. A {@link DecisionTrigger} cannot tell, because a decision has one trigger for all components. */
public enum MoveCause {
    /** Another cluster scored better. The component could have stayed. */
    Gain,

    /** The component's cluster was lost. */
    Failover,

    /** The component's cluster was drained or removed. */
    Drain,

    /** The component missed its service level. */
    ServiceLevel,

    /** A new wish did not allow the component to stay. */
    Wish,

    /** The component could not stay for another reason, such as a broken constraint or a copy that failed. */
    Other,

    /** A cause that only a newer release knows, or none was recorded. */
    @JsonEnumDefaultValue
    UNKNOWN;

    /** Whether the component is known to have had no choice but to leave. */
    public boolean isForced() {
        return this != Gain && this != UNKNOWN;
    }
}
