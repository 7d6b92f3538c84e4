package io.qonnect.client.whatif;

import io.qonnect.client.dryrun.simulation.DryRunInput;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.qos.traffic.TrafficCharge;
import io.qonnect.qos.traffic.TrafficFlow;
import io.qonnect.qos.traffic.TrafficPriceCalculator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Charges components and their traffic where a dry run has left them. The pods are those that run now. */
final class PlacementCharger {
    private final ScoreCore running;
    private final Map<String, ClusterProfile> profiles;
    private final Map<List<Object>, ChargeCalculator> calculators = new HashMap<>();

    /**
     * Creates a charger for one set of cluster profiles.
     *
     * @param running knows the pods that run; see {@link #runningPods}
     */
    PlacementCharger(ScoreCore running, Map<String, ClusterProfile> profiles) {
        this.running = running;
        this.profiles = profiles;
    }

    /** Returns a core that gives the demand of each component as Score does. */
    static ScoreCore runningPods(DryRunInput input) {
        ScoreCore core = new ScoreCore();
        input.wishes().values().forEach(core::putWish);
        input.decisions().forEach(core::putDecision);
        return core;
    }

    /** Returns the charge of a component's pods; {@code cluster} is null if the component has none. */
    Charge pods(AppKey application, ComponentSpec component, @Nullable String cluster) {
        ClusterProfile profile = profileOf(cluster);
        if (profile == null || isAsleep(application, component.name())) {
            return Charge.NONE;
        }
        return calculators
                .computeIfAbsent(
                        List.of(component.tiers(), component.affinity()),
                        allowed -> ChargeCalculator.forCandidates(component, profiles.values()))
                .perHour(running.demand(application.component(component.name())), profile);
    }

    /** Returns the charge of a connection's traffic. There is none while either end has no cluster or sleeps. */
    TrafficCharge traffic(AppKey application, TrafficFlow flow, Map<String, String> clusters) {
        ClusterProfile caller = profileOf(clusters.get(flow.caller()));
        ClusterProfile called = profileOf(clusters.get(flow.called()));
        return caller == null
                        || called == null
                        || isAsleep(application, flow.caller())
                        || isAsleep(application, flow.called())
                ? TrafficCharge.NONE
                : TrafficPriceCalculator.perHour(flow.volume(), caller, called);
    }

    boolean isAsleep(AppKey application, String component) {
        return running.demand(application.component(component)).isAsleep();
    }

    private @Nullable ClusterProfile profileOf(@Nullable String cluster) {
        return cluster == null ? null : profiles.get(cluster);
    }
}
