package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.demand.nodes.PodSet;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.copies.input.ComponentPods;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The pods of the applications in a dry run. They are read on demand, because a dry run touches few applications. */
final class SimulatedPods {
    private final Map<AppKey, Wish> wishes;
    private final Map<AppKey, ComponentPods> read = new HashMap<>();
    private final Map<ComponentKey, Map<String, Boolean>> proxies = new HashMap<>();

    SimulatedPods(Map<AppKey, Wish> wishes) {
        this.wishes = wishes;
    }

    /** Takes the version that is tried out, which the input of the dry run may lack. */
    void onWish(Wish wish) {
        if (!wish.equals(wishes.get(wish.application()))) {
            read.put(wish.application(), ComponentPods.of(wish));
        }
    }

    /** Notes which workloads have Istio's proxy by the report of a real agent. */
    void onReport(ComponentReport report) {
        report.proxies()
                .forEach((workload, has) -> proxies.computeIfAbsent(report.component(), none -> new HashMap<>())
                        .merge(workload, has, Boolean::logicalOr));
    }

    /** Returns which workloads of a component get a proxy in a cluster with Istio: those that have one now. */
    Map<String, Boolean> proxiesOf(ComponentKey component) {
        return proxies.getOrDefault(component, Map.of());
    }

    /** Returns the pods of a copy that requests a total. */
    PodSet of(ComponentKey component, Resources total) {
        return read.computeIfAbsent(
                        component.application(),
                        key -> Optional.ofNullable(wishes.get(key))
                                .map(ComponentPods::of)
                                .orElse(ComponentPods.NONE))
                .named(component.component())
                .resizedTo(total);
    }
}
