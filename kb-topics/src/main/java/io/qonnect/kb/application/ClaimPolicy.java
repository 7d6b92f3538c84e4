package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** A user's statement about the data in a PersistentVolumeClaim, under {@code spec.claims}. */
public enum ClaimPolicy {
    /**
     * The data is in one cluster only, so the components that use the claim stay there. This is the default, also for
     * a value that only a newer release knows.
     */
    @JsonEnumDefaultValue
    Pinned,
    /** The claim leads to the same data in every cluster, as one on a shared file server does. */
    SameEverywhere,
    /** The data may be lost, as that of a cache. */
    Disposable
}
