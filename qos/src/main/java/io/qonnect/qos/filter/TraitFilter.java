package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;

/** Base of filters that read neither facts nor capacity, which are the fields that change often. */
interface TraitFilter extends Filter {
    @Override
    default boolean mayChange(ProfileChange change, ApplicationSpec spec, LargestRequest most) {
        return change.isOfTraits();
    }
}
