package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** Where a cluster stands: in a data centre (cloud), close to devices and users (edge), or in between (fog). */
public enum Tier {
    cloud,
    fog,
    edge,
    /**
     * A tier that this version does not know. A cluster of this tier is never chosen for a component that lists tiers.
     */
    @JsonEnumDefaultValue
    UNKNOWN
}
