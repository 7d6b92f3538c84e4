package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * Condition of a component's deployment (copy) in one cluster, as the agent sees it for the newest command that it has
 * acted on.
 */
public enum CopyCondition {
    /** Objects are applied; its workloads are not yet all Available. */
    Progressing,
    /** Everything is applied, and every workload has rolled out as commanded and is available. */
    Available,
    /**
     * The component cannot become Available by itself: a roll-out failed or an object was refused; the message says
     * why.
     */
    Failed,
    /** An object already exists and is not managed by QONNECT. The agent left it untouched. */
    Blocked,
    /**
     * The component must never run twice, and the cluster's watchdog stopped it while the agent was silent. It stays
     * stopped until a newer command starts it.
     */
    Fenced,
    /** The component has no object left in the cluster. Reported only after the objects were seen to be gone. */
    Gone,
    @JsonEnumDefaultValue
    UNKNOWN
}
