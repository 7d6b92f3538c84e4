package io.qonnect.client.analysis.backtest;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.quantity.PriceUnitParser;
import io.qonnect.kb.reading.LenientMetricValueParser;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.traffic.TrafficVolume;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the values of a series to what a workload is charged in a year. Charges are proportional to the values, so {@link ChargeCalculator} is asked once, for the value 1. */
final class WorkloadCharger {
    private static final double HOURS_PER_YEAR = 365 * 24;
    private static final double GRAMS_PER_KILOGRAM = 1000;

    private final BacktestWorkload workload;
    private final String unit;
    private final boolean money;
    private final @Nullable Double watts;

    /** The charge of a year at the value 1. */
    private final double perValue;

    WorkloadCharger(BacktestWorkload workload, String metricId, String unitOfValues) {
        this.workload = workload;
        // the price of a core is that of a node with one core
        Metric metric = Metric.byId(metricId)
                .map(known -> known == Metric.CORE_COST ? Metric.COST : known)
                .orElseThrow();
        Map<Metric, Amount> values = new EnumMap<>(Map.of(
                metric,
                LenientMetricValueParser.parse(metricId, "1 " + unitOfValues)
                        .value()
                        .orElseThrow()));
        if (workload.wattsPerCore() != null) {
            values.put(Metric.POWER, new Amount(workload.wattsPerCore() * workload.nodeCores(), Metric.POWER.unit()));
        }
        Map<String, Fact> facts = new HashMap<>();
        values.forEach((known, amount) -> facts.put(known.id(), ZoneProfiles.declared(amount)));
        ClusterProfile cluster = ZoneProfiles.of(0, workload.nodeCores(), facts);
        ChargeCalculator calculator = new ChargeCalculator(List.of(cluster));
        Demand demand = Demand.of(new Resources(Math.round(workload.cores() * 1000), 0, 0, 1));
        EstimatedConsumption hour = calculator.perHour(demand, cluster).total();
        money = metric.isMoney();
        unit = money ? hour.money().keySet().iterator().next() : "kgCO2eq";
        perValue = HOURS_PER_YEAR
                * (money
                        ? hour.money().values().iterator().next()
                        : Objects.requireNonNull(hour.grams()) / GRAMS_PER_KILOGRAM);
        watts = metric == Metric.COST ? null : wattsOf(demand);
    }

    /** Returns the power of a demand, stated or assumed. At 1000 g/kWh, an hour's grams equal the watts. */
    private @Nullable Double wattsOf(Demand demand) {
        Double stated = workload.wattsPerCore();
        if (stated != null) {
            return stated * workload.cores();
        }
        ClusterProfile cluster = ZoneProfiles.of(
                0, 1, Map.of(Metric.CARBON.id(), ZoneProfiles.declared(new Amount(1000, Metric.CARBON.unit()))));
        return new ChargeCalculator(List.of(cluster))
                .perHour(demand, cluster)
                .total()
                .grams();
    }

    /** Returns what traffic adds to the values of the zones away from home; 0 if the values are not money. */
    double surcharge() {
        return money ? yearOfTraffic(workload.bytesPerSecond()) / perValue : 0;
    }

    private double yearOfTraffic(double bytesPerSecond) {
        Amount price = workload.egressPrice();
        return price == null
                ? 0
                : HOURS_PER_YEAR * new TrafficVolume(bytesPerSecond, 0).gigabytesPerHour() * price.value();
    }

    /**
     * Returns the yearly figures for the means of a backtest.
     *
     * @param shareAway the part of the time for which the rules kept the component outside the best fixed zone
     */
    YearlyResult perYear(double mean, double bestFixed, double optimum, List<Double> zoneMeans, double shareAway) {
        DoubleSummaryStatistics zones =
                zoneMeans.stream().mapToDouble(Double::doubleValue).summaryStatistics();
        double saved = perValue * (bestFixed - mean);
        return new YearlyResult(
                unit,
                workload.cores(),
                watts,
                perValue * mean,
                perValue * bestFixed,
                perValue * optimum,
                perValue * zones.getAverage(),
                perValue * zones.getMax(),
                perValue * (zones.getAverage() - bestFixed),
                saved,
                traffic(saved, shareAway));
    }

    private YearlyResult.@Nullable Traffic traffic(double saved, double shareAway) {
        Amount price = workload.egressPrice();
        if (price == null) {
            return null;
        }
        double perByteAndSecond = shareAway * yearOfTraffic(1);
        return new YearlyResult.Traffic(
                workload.bytesPerSecond(),
                price.value(),
                PriceUnitParser.currency(price.unit()),
                perByteAndSecond * workload.bytesPerSecond(),
                money && saved > 0 && perByteAndSecond > 0
                        ? workload.bytesPerSecond() + saved / perByteAndSecond
                        : null);
    }
}
