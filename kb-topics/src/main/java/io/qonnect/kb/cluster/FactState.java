package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** Whether a cluster's metric value is reliable. Only a Fresh value can improve a cluster's rank. */
public enum FactState {
    Fresh,
    /** The value was known, and has expired. */
    Stale,
    /** The value was never known, or is invalid. */
    @JsonEnumDefaultValue
    Unknown
}
