package io.qonnect.qos.charge;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.quantity.PriceUnitParser;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes what a component adds in a cluster: money, power and emissions. Scoring, {@code explain}, {@code whatif}, {@code report} and {@code backtest} all charge through this class.
 *
 * <p>A cluster's value for a component does not depend on whether the component runs there. The value does depend on the other candidates where the cluster lacks a value: a missing power is taken from theirs, and a missing node price is unknown if one of them has a price.
 */
public final class ChargeCalculator {
    /** The ids of the metrics that {@link #watts} may read. */
    public static final List<String> POWER_METRICS = ids(
            Metric.POWER,
            Metric.IDLE_POWER,
            Metric.CORE_POWER,
            Metric.MEMORY_POWER,
            Metric.GPU_POWER,
            Metric.PUE,
            Metric.SPARE_CPU);

    /** The ids of the metrics that {@link #money} may read beside those of power. */
    public static final List<String> PRICE_METRICS =
            ids(Metric.COST, Metric.ENERGY_PRICE, Metric.CORE_COST, Metric.MEMORY_COST, Metric.GPU_COST);

    private static final double WATTS_PER_KILOWATT = 1000;
    private static final String GRAMS_PER_HOUR = "gCO2eq/h";

    private final List<ClusterProfile> candidates;
    private final boolean anyNodePrice;
    private @Nullable PowerModel power;
    private @Nullable CarbonKindRule carbonKinds;

    /** Creates a calculator for clusters that are compared with each other. */
    public ChargeCalculator(Collection<ClusterProfile> candidates) {
        this.candidates = List.copyOf(candidates);
        this.anyNodePrice = this.candidates.stream().anyMatch(NodePriceModel::isStated);
    }

    /** Returns a calculator for those clusters whose tier and labels allow a component, whatever room they have now. */
    public static ChargeCalculator forCandidates(ComponentSpec component, Collection<ClusterProfile> all) {
        return new ChargeCalculator(all.stream()
                .filter(cluster -> cluster.registered()
                        && (component.tiers().isEmpty() || component.tiers().contains(cluster.tier()))
                        && component.affinity().allows(cluster.cluster())
                        && cluster.labels()
                                .entrySet()
                                .containsAll(component.affinity().matchLabels().entrySet()))
                .toList());
    }

    /** Returns the charge for one hour at the last known values. */
    public Charge perHour(Demand demand, ClusterProfile cluster) {
        Map<Charge.Quantity, ChargeFormula> known = new EnumMap<>(Map.of(
                Charge.Quantity.money,
                money(demand, cluster),
                Charge.Quantity.energy,
                watts(demand, cluster),
                Charge.Quantity.carbon,
                grams(demand, cluster)));
        known.values().removeIf(formula -> !Double.isFinite(formula.total().now()));
        double running = demand.isAsleep() ? 0 : 1;
        return new Charge(
                amounts(known, formula -> running * formula.total().now()),
                amounts(known, formula -> running * formula.idle().now()),
                matching(known, ChargeFormula::isEstimated),
                matching(
                        known,
                        formula ->
                                formula.inputs().values().stream().anyMatch(fact -> fact.state() == FactState.Stale)));
    }

    /** Returns the formula of the power drawn, in W. */
    public ChargeFormula watts(Demand demand, ClusterProfile whole) {
        ClusterProfile cluster = demand.viewOf(whole);
        NodeUse use = NodeUse.of(demand, cluster);
        return power().stated(cluster, use)
                .orElseGet(() -> ChargeFormula.product(Metric.POWER, cluster.fact(Metric.POWER), use.share())
                        .asIdle());
    }

    /** Returns the demand by which the candidates' power is compared. Estimated power is compared for the component's request under every algorithm, because a comparison of whole nodes would only find the smallest instance type. */
    public Demand forComparingPower(Demand demand) {
        boolean byRequest = demand.wholeNode()
                && candidates.stream()
                        .anyMatch(cluster -> cluster.fact(Metric.CORE_POWER).isEstimate()
                                && !cluster.fact(Metric.POWER).isUsable());
        return byRequest ? demand.comparedBy(RankingAlgorithm.Proportional) : demand;
    }

    /** Whether a cluster has a usable power of its own for a demand, so that none is assumed. */
    public boolean hasPower(Demand demand, ClusterProfile whole) {
        ClusterProfile cluster = demand.viewOf(whole);
        return power().stated(cluster, NodeUse.of(demand, cluster)).isPresent();
    }

    /** Returns the formula of the emissions, in gCO2eq per hour. */
    public ChargeFormula grams(Demand demand, ClusterProfile whole) {
        ClusterProfile cluster = demand.viewOf(whole);
        return power().statedOrAssumed(cluster, NodeUse.of(demand, cluster))
                .times(Metric.CARBON, intensity(cluster), WATTS_PER_KILOWATT, GRAMS_PER_HOUR);
    }

    /** Returns the formula of the emissions, which has no value if the cluster does not state its power. */
    public ChargeFormula gramsOfStatedPower(Demand demand, ClusterProfile cluster) {
        return watts(demand, cluster).times(Metric.CARBON, intensity(cluster), WATTS_PER_KILOWATT, GRAMS_PER_HOUR);
    }

    /** Returns the carbon intensity by which a cluster is charged; see {@link CarbonKindRule}. */
    public Fact intensity(ClusterProfile cluster) {
        if (carbonKinds == null) {
            carbonKinds = new CarbonKindRule(candidates);
        }
        return carbonKinds.intensity(cluster);
    }

    /** Returns the formula of the cost per hour: the nodes, plus their electricity unless they are rented. */
    public ChargeFormula money(Demand demand, ClusterProfile whole) {
        ClusterProfile cluster = demand.viewOf(whole);
        NodeUse use = NodeUse.of(demand, cluster);
        if (!paysForElectricity(cluster)) {
            return NodePriceModel.price(cluster, use);
        }
        Fact tariff = cluster.fact(Metric.ENERGY_PRICE);
        ChargeFormula electricity = power().statedOrAssumed(cluster, use)
                .times(Metric.ENERGY_PRICE, tariff, WATTS_PER_KILOWATT, PriceUnitParser.currency(tariff.unit()) + "/h");
        boolean needsNoPrice =
                Billing.of(cluster) == Billing.Owned && !cluster.facts().containsKey(Metric.COST.id());
        if (!NodePriceModel.isStated(cluster) && (!anyNodePrice || needsNoPrice)) {
            return electricity;
        }
        ChargeFormula nodes = NodePriceModel.price(cluster, use);
        if (Double.isNaN(nodes.total().now())) {
            return nodes;
        }
        return nodes.unit().equals(electricity.unit())
                ? nodes.plus(electricity)
                : ChargeFormula.unknown(
                        Metric.EXCHANGE_RATE.id(),
                        Fact.unknown(
                                "",
                                "none",
                                "its nodes are priced in " + PriceUnitParser.currency(nodes.unit())
                                        + " and its electricity in " + PriceUnitParser.currency(tariff.unit())
                                        + ", and it has no exchange.rate between them"));
    }

    /** Whether the price of electricity counts in a cluster's cost. */
    public static boolean paysForElectricity(ClusterProfile cluster) {
        return cluster.fact(Metric.ENERGY_PRICE).value() != null && Billing.of(cluster) != Billing.Rented;
    }

    private PowerModel power() {
        if (power == null) {
            power = new PowerModel(candidates);
        }
        return power;
    }

    private static EstimatedConsumption amounts(
            Map<Charge.Quantity, ChargeFormula> known, Function<ChargeFormula, Double> amount) {
        ChargeFormula money = known.get(Charge.Quantity.money);
        return new EstimatedConsumption(
                money == null ? Map.of() : Map.of(PriceUnitParser.currency(money.unit()), amount.apply(money)),
                Optional.ofNullable(known.get(Charge.Quantity.energy))
                        .map(amount)
                        .orElse(null),
                Optional.ofNullable(known.get(Charge.Quantity.carbon))
                        .map(amount)
                        .orElse(null));
    }

    private static Set<Charge.Quantity> matching(
            Map<Charge.Quantity, ChargeFormula> known, Predicate<ChargeFormula> test) {
        Set<Charge.Quantity> found = EnumSet.noneOf(Charge.Quantity.class);
        known.forEach((quantity, formula) -> {
            if (test.test(formula)) {
                found.add(quantity);
            }
        });
        return found;
    }

    private static List<String> ids(Metric... metrics) {
        return Arrays.stream(metrics).map(Metric::id).toList();
    }
}
