package io.qonnect.planner.lead;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;

/** Wishes for a small application in which the component front calls the component back. */
public final class ShopWishes {
    private ShopWishes() {}

    public static SpecBuilder one() {
        return new SpecBuilder()
                .component(Bookinfo.component("front", Tier.edge))
                .only(Objective.energy);
    }

    public static SpecBuilder two() {
        return new SpecBuilder()
                .component(Bookinfo.component("front", Tier.edge, "back"))
                .component(Bookinfo.component("back", Tier.edge))
                .only(Objective.energy);
    }

    /** Returns the components front and back, each with the given CPU request. */
    static SpecBuilder two(long cpuMillis) {
        return new SpecBuilder()
                .component(requesting(cpuMillis, Bookinfo.component("front", Tier.edge, "back")))
                .component(requesting(cpuMillis, Bookinfo.component("back", Tier.edge)))
                .only(Objective.energy);
    }

    public static SpecBuilder one(long cpuMillis) {
        return new SpecBuilder()
                .component(requesting(cpuMillis, Bookinfo.component("front", Tier.edge)))
                .only(Objective.energy);
    }

    private static ComponentSpec requesting(long cpuMillis, ComponentSpec component) {
        return ComponentSpec.builder(component.name(), component.replicas(), new Resources(cpuMillis, 0, 0, 1))
                .tiers(component.tiers())
                .affinity(component.affinity())
                .connectivity(component.connectivity())
                .manifests(component.manifests())
                .build();
    }

    public static Wish wish(SpecBuilder spec, long generation) {
        return spec.wish(LeadFixture.APP, generation);
    }
}
