package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.PaperTestbed.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Creates the clusters of a simulated federation: the nine clusters of the QONNECT paper, and further clusters modelled
 * on those nine.
 */
public final class ClusterFactory {
    private static final List<Kind> KINDS = List.of(Kind.values());

    private ClusterFactory() {}

    /** Returns the given number of empty, ready clusters; with three or more, every tier has one. */
    public static List<ClusterProfile> profiles(int count) {
        List<ClusterProfile> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Tier tier = PaperTestbed.TIERS.get(i % 3);
            ClusterProfile paper = PaperTestbed.profile(tier, KINDS.get(i / 3 % 3));
            all.add(i < 9 ? paper : named(paper, paper.cluster() + "-" + (i / 9 + 1)));
        }
        return all;
    }

    /**
     * Returns a cluster's registration, with its own address at which other clusters reach its Services. A move
     * therefore changes the address of a component, which causes a roll-out of its callers.
     */
    public static ClusterRegistration registration(ClusterProfile profile) {
        return ClusterRegistration.open(
                profile.cluster(),
                profile.tier(),
                profile.region(),
                profile.cluster() + ".example",
                profile.labels(),
                Map.of());
    }

    private static ClusterProfile named(ClusterProfile template, String name) {
        return ClusterProfile.builder(name)
                .registered(template.registered())
                .tier(template.tier())
                .region(template.region())
                .gatewayAddress(template.gatewayAddress())
                .labels(template.labels())
                .cordoned(template.cordoned())
                .ready(template.ready())
                .notReadyReason(template.notReadyReason())
                .facts(template.facts())
                .capacity(template.capacity())
                .incarnation(template.incarnation())
                .sequence(template.sequence())
                .build();
    }
}
