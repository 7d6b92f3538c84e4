package io.qonnect.kb.data;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The contents of a component's claims in one cluster. */
public enum DataState {
    /** The cluster has no data of the component. */
    None,
    /** The claims have the current data. Pods may start while the lead wants them to. */
    Current,
    /** No pod may start, and a snapshot has all data. Next: Released, or Current if the move is given up. */
    Saved,
    /** The data has moved on, and the claims are an old copy. Next: None, or Restoring if the component returns. */
    Released,
    /** The claims are being filled, and are incomplete. */
    Restoring,
    /** The claims are a verified copy of the saved data. Next: Current, or None if the move is given up. */
    Restored,
    @JsonEnumDefaultValue
    UNKNOWN;

    /** Whether pods were permitted in the stay that the claims belong to. */
    public boolean hasPermittedPods() {
        return this == Current || this == Saved || this == Released;
    }

    /** Whether the claims have all data of their stay, so that the lead may let pods start on them. */
    public boolean isComplete() {
        return this == Current || this == Saved || this == Restored;
    }
}
