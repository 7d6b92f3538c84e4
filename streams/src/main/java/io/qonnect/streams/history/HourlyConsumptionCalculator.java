package io.qonnect.streams.history;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.history.EstimatedConsumption;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes the money, energy and carbon that a resource request consumes per hour in a cluster. Results are cached, so
 * an instance is valid for only one point in time.
 */
final class HourlyConsumptionCalculator {
    private record CacheKey(Resources request, String cluster) {}

    private final Function<String, Optional<ClusterProfile>> profiles;
    private final Map<CacheKey, EstimatedConsumption> cache = new HashMap<>();

    HourlyConsumptionCalculator(Function<String, Optional<ClusterProfile>> profiles) {
        this.profiles = profiles;
    }

    EstimatedConsumption of(Resources request, String cluster) {
        return cache.computeIfAbsent(
                new CacheKey(request, cluster),
                place -> profiles.apply(cluster)
                        .map(profile -> new ChargeCalculator(List.of(profile))
                                .perHour(new Demand(request), profile)
                                .total())
                        .orElse(EstimatedConsumption.NONE));
    }
}
