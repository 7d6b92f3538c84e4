package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;

/** A filter that reads only rarely changing attributes of a cluster: neither metric values nor capacity. */
interface StaticAttributeFilter extends ClusterFilter {
    @Override
    default boolean mayChange(ProfileChange change, ApplicationSpec spec, MaxResourceRequest maxRequest) {
        return change.staticAttributesChanged();
    }
}
