package io.qonnect.client.analysis.whatif;

import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.qos.score.SlotCopy;
import io.qonnect.qos.traffic.TrafficCharge;
import io.qonnect.qos.traffic.TrafficFlow;
import io.qonnect.qos.traffic.TrafficPriceCalculator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Returns the charge of the pods of a component in a cluster; {@code cluster} is null if the slot has none. */
    Charge pods(AppKey application, ComponentSpec component, @Nullable String cluster) {
        ClusterProfile profile = profileOf(cluster);
        if (profile == null) {
            return Charge.NONE;
        }
        Demand demand = demandIn(application, component, profile);
        return demand.isAsleep()
                ? Charge.NONE
                : calculators
                        .computeIfAbsent(
                                List.of(component.tiers(), component.affinity()),
                                allowed -> ChargeCalculator.forCandidates(component, profiles.values()))
                        .perHour(demand, profile);
    }

    /** Returns the demand in a cluster. Each copy of a spread component has its own autoscaler, and a site may have an override. */
    private Demand demandIn(AppKey application, ComponentSpec component, ClusterProfile cluster) {
        ComponentKey key = application.component(component.name());
        Spread spread = component.spread();
        if (spread == null) {
            return running.demand(key);
        }
        Optional<SlotCopy> present = running.copies(key).stream()
                .filter(copy -> copy.cluster().equals(cluster.cluster()))
                .findFirst();
        if (!spread.isAll()) {
            return present.map(copy -> running.demand(application, copy)).orElseGet(() -> running.demand(key));
        }
        int replicas = spread.replicasFor(cluster.labels()).orElse(component.replicas());
        return running.demand(
                application,
                new SlotCopy(
                        Slot.site(component.name(), cluster.cluster()),
                        cluster.cluster(),
                        replicas,
                        false,
                        present.map(SlotCopy::scaled).orElse(null)));
    }

    /**
     * Returns the charge of a connection's traffic. There is none while either end has no cluster or sleeps.
     *
     * @param clusters the clusters of each component, in the order of its slots
     */
    TrafficCharge traffic(AppKey application, TrafficFlow flow, Map<String, List<String>> clusters) {
        List<String> callers = clusters.getOrDefault(flow.caller(), List.of());
        List<String> providers = clusters.getOrDefault(flow.called(), List.of());
        boolean staysAtSites = running.components(application).stream()
                .anyMatch(one -> one.name().equals(flow.called()) && one.runsAtAllSites());
        if (staysAtSites
                || providers.isEmpty()
                || isAsleep(application, flow.caller())
                || isAsleep(application, flow.called())) {
            return TrafficCharge.NONE;
        }
        return callers.stream()
                .map(cluster -> {
                    ClusterProfile caller = profileOf(cluster);
                    ClusterProfile called = profileOf(TrafficPriceCalculator.providerFor(cluster, providers));
                    return caller == null || called == null
                            ? TrafficCharge.NONE
                            : TrafficPriceCalculator.perHour(
                                    flow.volume().dividedAmong(callers.size()), caller, called);
                })
                .reduce(TrafficCharge::plus)
                .orElse(TrafficCharge.NONE);
    }

    /** Whether a component would have no pod in a cluster. */
    boolean isAsleep(AppKey application, ComponentSpec component, String cluster) {
        ClusterProfile profile = profileOf(cluster);
        return profile == null
                ? isAsleep(application, component.name())
                : demandIn(application, component, profile).isAsleep();
    }

    private boolean isAsleep(AppKey application, String component) {
        return running.demand(application.component(component)).isAsleep();
    }

    private @Nullable ClusterProfile profileOf(@Nullable String cluster) {
        return cluster == null ? null : profiles.get(cluster);
    }
}
