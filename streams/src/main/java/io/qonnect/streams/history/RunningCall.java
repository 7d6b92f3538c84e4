package io.qonnect.streams.history;

import io.qonnect.kb.application.Dependency;
import io.qonnect.qos.traffic.TrafficCharge;
import io.qonnect.qos.traffic.TrafficPriceCalculator;
import io.qonnect.qos.traffic.TrafficVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A connection that carries traffic between two components that have pods.
 *
 * @param caller the calling component, or one of its slots
 * @param providers the called component, or each of its numbered slots
 * @param volume the caller's share of the connection
 */
record RunningCall(RunningComponent caller, List<RunningComponent> providers, TrafficVolume volume) {
    /** Returns the connections among the running components of one application. Calls to a site never leave it, and are left out. */
    static List<RunningCall> among(List<RunningComponent> components) {
        Map<String, List<RunningComponent>> byName = components.stream()
                .collect(Collectors.groupingBy(component -> component.spec().name()));
        List<RunningCall> calls = new ArrayList<>();
        for (RunningComponent caller : components) {
            int copies = byName.getOrDefault(caller.spec().name(), List.of()).size();
            for (Dependency call : caller.spec().connectivity()) {
                List<RunningComponent> called = byName.get(call.target());
                TrafficVolume volume = TrafficVolume.of(
                        caller.spec().name(), call, caller.where().traffic());
                if (called != null && called.get(0).kind() != RunningComponent.Kind.Site && !volume.isNone()) {
                    calls.add(new RunningCall(caller, called, volume.dividedAmong(copies)));
                }
            }
        }
        return calls;
    }

    /** Returns the called component, or its first slot. */
    RunningComponent called() {
        return providers.get(0);
    }

    /** Whether the cause of the last move of every end is known. */
    boolean hasKnownCauses() {
        return caller.where().chosen() != null
                && providers.stream().allMatch(provider -> provider.where().chosen() != null);
    }

    /** Returns the charge if each end were in the cluster that {@code place} picks from its locations. */
    TrafficCharge perHour(TrafficPrices prices, Function<ComponentLocations, String> place) {
        String from = place.apply(caller.where());
        List<String> to = providers.stream()
                .map(provider -> place.apply(provider.where()))
                .toList();
        return prices.perHour(volume, from, TrafficPriceCalculator.providerFor(from, to));
    }
}
