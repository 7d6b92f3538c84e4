package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** How a cluster lets clusters of other networks reach its pods. */
public enum ServiceExposureMode {
    NODES("nodes"),
    LOAD_BALANCER("load-balancer");

    private final String id;

    ServiceExposureMode(String id) {
        this.id = id;
    }

    /** Returns this mode's name as operators write it in a cluster's configuration. */
    @JsonValue
    public String id() {
        return id;
    }

    /** Returns all values by their ids. */
    public static Map<String, ServiceExposureMode> byId() {
        Map<String, ServiceExposureMode> all = new LinkedHashMap<>();
        Arrays.stream(values()).forEach(exposure -> all.put(exposure.id, exposure));
        return all;
    }
}
