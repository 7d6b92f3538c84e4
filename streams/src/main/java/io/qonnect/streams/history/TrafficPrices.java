package io.qonnect.streams.history;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.score.EgressPrices;
import io.qonnect.qos.traffic.TrafficCharge;
import io.qonnect.qos.traffic.TrafficPriceCalculator;
import io.qonnect.qos.traffic.TrafficVolume;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Prices traffic between named clusters. An instance lasts until a price of traffic or the list of clusters changes. */
final class TrafficPrices {
    private static final TrafficVolume ONE_BYTE_SENT = new TrafficVolume(1, 0);

    private record Route(String peer, boolean toPeer, String currency) {}

    private final Map<String, EgressPrices> prices = new TreeMap<>();

    /** What one byte per second costs in an hour between each cluster and a peer, in the order of the clusters' names. */
    private final Map<Route, double[]> unitPrices = new HashMap<>();

    TrafficPrices(List<ClusterProfile> clusters) {
        clusters.forEach(cluster -> prices.put(cluster.cluster(), EgressPrices.of(cluster)));
    }

    /** Returns the prices of these clusters, which are this object if none has changed. */
    TrafficPrices next(List<ClusterProfile> clusters) {
        TrafficPrices next = new TrafficPrices(clusters);
        return next.prices.equals(prices) ? this : next;
    }

    TrafficCharge perHour(TrafficVolume volume, String caller, String called) {
        return TrafficPriceCalculator.perHour(volume, of(caller), of(called));
    }

    /**
     * Returns what the traffic with a peer costs in an hour from each cluster, in the order of their names; NaN = not known in that currency.
     *
     * @param sent bytes per second to the peer
     * @param received bytes per second from the peer
     */
    double[] perHourFromEachCluster(String peer, double sent, double received, String currency) {
        double[] out = unitPrices.computeIfAbsent(new Route(peer, true, currency), this::unitPricesOf);
        double[] in = unitPrices.computeIfAbsent(new Route(peer, false, currency), this::unitPricesOf);
        double[] amounts = new double[out.length];
        Arrays.setAll(amounts, i -> (sent == 0 ? 0 : sent * out[i]) + (received == 0 ? 0 : received * in[i]));
        return amounts;
    }

    private double[] unitPricesOf(Route route) {
        return prices.keySet().stream()
                .map(cluster -> route.toPeer()
                        ? perHour(ONE_BYTE_SENT, cluster, route.peer())
                        : perHour(ONE_BYTE_SENT, route.peer(), cluster))
                .mapToDouble(
                        charge -> charge.isKnownIn(route.currency()) ? charge.amountIn(route.currency()) : Double.NaN)
                .toArray();
    }

    private EgressPrices of(String cluster) {
        EgressPrices known = prices.get(cluster);
        return known == null ? new EgressPrices(cluster, null, Map.of()) : known;
    }
}
