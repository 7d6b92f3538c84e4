package io.qonnect.qos.traffic;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.reading.TrafficDirection;
import io.qonnect.kb.score.EgressPrices;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Prices the traffic of a connection, for the lead, {@code whatif} and {@code report}. The sender pays: the caller's cluster for the requests, and the called component's cluster for the responses. Traffic within a cluster is free.
 */
public final class TrafficPriceCalculator {
    private TrafficPriceCalculator() {}

    public static TrafficCharge perHour(TrafficVolume volume, ClusterProfile caller, ClusterProfile called) {
        return perHour(volume, EgressPrices.of(caller), EgressPrices.of(called));
    }

    public static TrafficCharge perHour(TrafficVolume volume, EgressPrices caller, EgressPrices called) {
        if (caller.cluster().equals(called.cluster())) {
            return TrafficCharge.NONE;
        }
        Map<String, Double> money = new TreeMap<>();
        List<String> unpriced = new ArrayList<>();
        for (TrafficDirection direction : TrafficDirection.values()) {
            double gigabytes = volume.gigabytesPerHour(direction);
            if (gigabytes == 0) {
                continue;
            }
            boolean callerSends = direction == TrafficDirection.requests;
            EgressPrices sender = callerSends ? caller : called;
            EgressPrices.Price price = sender.to(callerSends ? called : caller).orElse(null);
            if (price == null || price.perGigabyte() == null) {
                unpriced.add(sender.cluster());
            } else if (price.perGigabyte() != 0) {
                // a price of 0 is the same in every currency
                money.merge(price.currency(), gigabytes * price.perGigabyte(), Double::sum);
            }
        }
        return new TrafficCharge(money, volume.gigabytesPerHour(), unpriced);
    }

    /**
     * Returns the cluster to which a caller's traffic is priced: its own if the called component runs there, else that of
     * the first slot. Calls really go to the nearest copy, but charges know no distances.
     *
     * @param called the clusters of the called component, in the order of its slots; must not be empty
     */
    public static String providerFor(String caller, List<String> called) {
        return called.contains(caller) ? caller : called.get(0);
    }
}
