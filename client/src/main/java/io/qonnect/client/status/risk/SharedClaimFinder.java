package io.qonnect.client.status.risk;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimPolicy;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Finds the components that mount a claim away from the component with which they are meant to share it. */
public final class SharedClaimFinder {
    private SharedClaimFinder() {}

    /**
     * A claim that two components cannot share.
     *
     * @param component the component whose pods mount the claim without listing it
     * @param other the component that lists the claim or, if none does, the first one that mounts it
     */
    public record SplitClaim(String claim, String component, String other) {}

    /**
     * Returns the claims whose users are apart. A claim may be listed once for each tier, so one listing component
     * beside the mounting one is enough.
     *
     * @param together whether two components are in one cluster
     */
    public static List<SplitClaim> apart(ApplicationSpec spec, ClaimUsage usage, BiPredicate<String, String> together) {
        List<String> components =
                spec.components().stream().map(ComponentSpec::name).toList();
        List<SplitClaim> split = new ArrayList<>();
        for (String component : components) {
            for (String claim : usage.borrowed(component)) {
                List<String> holders = holders(spec, usage, components, claim);
                if (!holders.isEmpty()
                        && holders.stream()
                                .noneMatch(other -> other.equals(component) || together.test(component, other))) {
                    split.add(new SplitClaim(claim, component, holders.get(0)));
                }
            }
        }
        return split;
    }

    /** Returns the components in whose clusters a claim has its data; empty = it has the data in every cluster. */
    private static List<String> holders(ApplicationSpec spec, ClaimUsage usage, List<String> components, String claim) {
        List<String> listing = components.stream()
                .filter(component -> usage.listed(component).contains(claim))
                .toList();
        if (!listing.isEmpty() || spec.claimPolicy(claim).equals(Optional.of(ClaimPolicy.SameEverywhere))) {
            return listing;
        }
        return components.stream()
                .filter(component -> usage.borrowed(component).contains(claim))
                .limit(1)
                .toList();
    }
}
