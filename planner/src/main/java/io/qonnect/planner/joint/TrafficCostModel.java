package io.qonnect.planner.joint;

import io.qonnect.kb.score.CostSheet;
import io.qonnect.planner.selection.CurrentPlacement;
import io.qonnect.qos.gain.MinimumGain;
import io.qonnect.qos.objective.AmountFormatter;
import io.qonnect.qos.traffic.TrafficCharge;
import io.qonnect.qos.traffic.TrafficFlow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Puts the components that exchange data, and their traffic, on one scale of money.
 *
 * <p>Scores count a tenth of a small component's cost as much as a tenth of a large one's, so traffic cannot be subtracted from them. For these components the objective cost is therefore the money per hour, whatever the algorithm. The other objectives count in proportion to a component's size, which is its median cost among its candidates.
 *
 * <p>A move never counts for more than it lowers the total of a placement. That total does not depend on where the components run now, so at steady values no sequence of moves returns to its start.
 */
final class TrafficCostModel {
    /** The highest total of a placement, in scores. Violating a Preferred limit costs more. */
    private static final double MAX_TOTAL = 4000;

    private static final long NOT_COMPUTED = Long.MIN_VALUE;

    private final List<JointPlacementComponent> members;
    private final RoundTripTimeTable table;
    private final CostSheet costs;
    private final double weight;
    private final MinimumGain minimum;
    private final List<TrafficPriceTable> prices = new ArrayList<>();
    private final Map<String, Share> shares = new HashMap<>();

    /** What an unknown price counts for: more than all known prices and other differences of cost together. */
    private final double unknown;

    /** The money per hour that counts as one whole score. */
    private final double scale;

    /**
     * A component's part in the total.
     *
     * @param cheapest the component's lowest cost; NaN = no candidate has a known one
     * @param spread by how much the highest known cost exceeds the lowest
     */
    private record Share(int member, double size, double cheapest, double spread) {}

    TrafficCostModel(
            List<JointPlacementComponent> members,
            RoundTripTimeTable table,
            PricedTraffic traffic,
            MinimumGain minimum) {
        this.members = members;
        this.table = table;
        this.costs = traffic.costs();
        this.weight = traffic.weight();
        this.minimum = minimum;
        Map<String, Integer> indexes = new HashMap<>();
        members.forEach(member -> indexes.put(member.name(), indexes.size()));
        for (TrafficFlow flow : traffic.flows()) {
            Integer from = indexes.get(flow.caller());
            Integer to = indexes.get(flow.called());
            if (from != null && to != null) {
                prices.add(new TrafficPriceTable(from, to, flow, costs, table.clusters()));
            }
        }
        double dearest = costs.egress().values().stream()
                .flatMap(cluster -> cluster.prices().values().stream())
                .filter(price -> price.currency().equals(costs.currency()))
                .mapToDouble(price -> Math.abs(Objects.requireNonNullElse(price.perGigabyte(), 0.0)))
                .max()
                .orElse(0);
        for (TrafficPriceTable price : prices) {
            for (int member : List.of(price.from, price.to)) {
                shares.computeIfAbsent(members.get(member).name(), name -> share(member, dearest));
            }
        }
        double sizes = shares.values().stream().mapToDouble(Share::size).sum();
        unknown = sizes
                + shares.values().stream().mapToDouble(Share::spread).sum()
                + prices.stream().mapToDouble(price -> price.highest(dearest)).sum();
        scale = Math.max(sizes / Math.max(1, shares.size()), unknown * (2 + shares.size() + prices.size()) / MAX_TOTAL);
    }

    private Share share(int member, double dearestGigabyte) {
        double[] known = Stream.ofNullable(
                        costs.components().get(members.get(member).name()))
                .flatMap(all -> all.clusters().values().stream())
                .flatMap(cost -> Stream.ofNullable(cost.perHour()))
                .mapToDouble(Double::doubleValue)
                .sorted()
                .toArray();
        double[] sizes = Arrays.stream(known).map(Math::abs).sorted().toArray();
        double size = sizes.length == 0 ? 0 : (sizes[sizes.length / 2] + sizes[(sizes.length - 1) / 2]) / 2;
        if (size == 0) {
            // the pods cost nothing that is known, so only traffic can give the component a size
            size = pricesOf(member)
                    .mapToDouble(price -> price.highest(dearestGigabyte > 0 ? dearestGigabyte : 1))
                    .sum();
        }
        return known.length == 0
                ? new Share(member, size, Double.NaN, 0)
                : new Share(member, size, known[0], known[known.length - 1] - known[0]);
    }

    /** Whether a component exchanges data with another one, so that this model rates its clusters. */
    boolean covers(JointPlacementComponent member) {
        return shares.containsKey(member.name());
    }

    /** Returns the {@link PlacementCost} of a covered component in a candidate, without its traffic. */
    long cost(JointPlacementComponent member, String cluster) {
        Share share = shareOf(member);
        CostSheet.ClusterCost cost =
                costs.costOf(member.name(), cluster).orElse(new CostSheet.ClusterCost(null, 0, 0, 0));
        double money = Double.isNaN(share.cheapest())
                ? 0
                : cost.perHour() == null ? unknown : cost.perHour() - share.cheapest();
        return of(weight * money + share.size() * (1 - weight - cost.otherPoints()));
    }

    /** Returns what a move must gain at least: the minimum improvement of what the component costs now, with half of its traffic. */
    long threshold(JointPlacementComponent member, String present) {
        Share share = shareOf(member);
        double pods = costs.costOf(member.name(), present)
                .map(CostSheet.ClusterCost::perHour)
                .filter(money -> money != 0)
                .map(Math::abs)
                .orElse(share.size());
        double traffic = pricesOf(share.member())
                .mapToDouble(price -> known(presentPrice(price).now()))
                .sum();
        return of(minimum.share() * (weight * (pods + traffic / 2) + (1 - weight) * share.size()));
    }

    /** Whether the sheet's savings are those of leaving the given cluster. After a move they are not, until the next sheet. */
    boolean knowsSavings(JointPlacementComponent member, String present) {
        CostSheet.ComponentCosts own = costs.components().get(member.name());
        return own != null && own.from().equals(present);
    }

    /** Returns by how much a move exceeds its {@link #threshold}, without the change of traffic. */
    long moveBenefit(JointPlacementComponent member, String present, String offer) {
        double sure = costs.costOf(member.name(), offer)
                .map(cost -> weight * cost.saving() + shareOf(member).size() * cost.otherGain())
                .orElse(0.0);
        return Math.min(of(sure) - threshold(member, present), cost(member, present) - cost(member, offer));
    }

    /**
     * Returns the traffic as links of a search.
     *
     * @param forGain whether the search is for optional moves. Leaving an unknown price is no gain then
     */
    List<PlacementSearch.Link> links(boolean forGain) {
        return prices.stream()
                .<PlacementSearch.Link>map(price -> new TrafficLink(price, forGain))
                .toList();
    }

    /** Describes how the known cost of the covered components differs between two placements. */
    String describeChange(List<PlacementOption> before, List<PlacementOption> after) {
        if (!isKnown(before) || !isKnown(after)) {
            return "by its weights and the prices that are known, traffic included";
        }
        String unit = costs.currency() + "/h";
        double next = total(after);
        double now = total(before);
        if (AmountFormatter.isNearlyEqual(next, now)) {
            return "at nearly the same cost of " + AmountFormatter.brief(next, unit) + ", traffic included";
        }
        return "at a cost of " + AmountFormatter.briefBeside(next, unit, now) + " instead of "
                + AmountFormatter.briefBeside(now, unit, next) + ", traffic included";
    }

    /** Whether the cost of every covered component is known in a placement. */
    private boolean isKnown(List<PlacementOption> placement) {
        return prices.stream().allMatch(price -> priceIn(placement, price).isKnownIn(costs.currency()))
                && shares.values().stream()
                        .allMatch(share -> Double.isNaN(share.cheapest())
                                || podsIn(placement, share).isPresent());
    }

    private double total(List<PlacementOption> placement) {
        return shares.values().stream()
                        .mapToDouble(share -> podsIn(placement, share).orElse(0.0))
                        .sum()
                + prices.stream()
                        .mapToDouble(price -> known(priceIn(placement, price)))
                        .sum();
    }

    private Optional<Double> podsIn(List<PlacementOption> placement, Share share) {
        int cluster = placement.get(share.member()).cluster();
        return cluster == PlacementOption.NOWHERE
                ? Optional.empty()
                : costs.costOf(
                                members.get(share.member()).name(),
                                table.clusters().get(cluster))
                        .map(CostSheet.ClusterCost::perHour);
    }

    private static TrafficCharge priceIn(List<PlacementOption> placement, TrafficPriceTable price) {
        return price.between(
                        placement.get(price.from).cluster(),
                        placement.get(price.to).cluster())
                .now();
    }

    private TrafficPriceTable.Price presentPrice(TrafficPriceTable price) {
        return price.between(presentCluster(price.from), presentCluster(price.to));
    }

    private int presentCluster(int member) {
        CurrentPlacement present = members.get(member).present();
        return present == null ? PlacementOption.NOWHERE : table.index(present.cluster());
    }

    private Stream<TrafficPriceTable> pricesOf(int member) {
        return prices.stream().filter(price -> price.touches(member));
    }

    private Share shareOf(JointPlacementComponent member) {
        return Objects.requireNonNull(shares.get(member.name()));
    }

    private double known(TrafficCharge charge) {
        return charge.amountIn(costs.currency());
    }

    private long of(double money) {
        return PlacementCost.of(money / scale);
    }

    /** The traffic of one connection. A dearer path is charged for the recent peak, so that a lull does not part two components. */
    private final class TrafficLink implements PlacementSearch.Link {
        private final TrafficPriceTable prices;
        private final TrafficPriceTable.Price present;
        private final boolean forGain;

        /** The costs by calling and called cluster, which a search asks for very often. A row is made when first needed. */
        private final Map<Integer, long[]> rows = new HashMap<>();

        TrafficLink(TrafficPriceTable prices, boolean forGain) {
            this.prices = prices;
            this.present = presentPrice(prices);
            this.forGain = forGain;
        }

        @Override
        public int from() {
            return prices.from;
        }

        @Override
        public int to() {
            return prices.to;
        }

        @Override
        public long cost(PlacementOption caller, PlacementOption called) {
            if (called.cluster() == PlacementOption.NOWHERE) {
                return cost(TrafficPriceTable.Price.FREE);
            }
            long[] row = rows.computeIfAbsent(
                    caller.cluster(),
                    none -> LongStream.generate(() -> NOT_COMPUTED)
                            .limit(table.clusters().size())
                            .toArray());
            if (row[called.cluster()] == NOT_COMPUTED) {
                row[called.cluster()] = cost(prices.between(caller.cluster(), called.cluster()));
            }
            return row[called.cluster()];
        }

        private long cost(TrafficPriceTable.Price price) {
            double money =
                    Math.max(known(price.now()), known(present.now()) + known(price.peak()) - known(present.peak()));
            boolean isUnknown =
                    price.peak().addsUnknownTo(forGain ? present.peak() : TrafficCharge.NONE, costs.currency());
            return of(weight * (money + (isUnknown ? unknown : 0)));
        }
    }
}
