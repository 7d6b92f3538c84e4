package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;

/** Decides whether a cluster can take a component. {@link ClusterFilterChain} lists all filters. */
public interface ClusterFilter {
    Feasibility check(FilterInput filterInput);

    /**
     * Whether a changed cluster profile can change the result for any component of an application. Returning true is
     * always safe. Filters that read few fields should override this method: it is called for every application
     * whenever a pod starts anywhere.
     */
    default boolean mayChange(ProfileChange change, ApplicationSpec spec, MaxResourceRequest maxRequest) {
        return true;
    }
}
