package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The method that turns weighted objectives into a ranking. */
public enum Algorithm {
    Borda,
    WeightedSum,
    TOPSIS,
    /** Compares by how much values differ, and on what the component itself would use. */
    Proportional,
    @JsonEnumDefaultValue
    UNKNOWN
}
