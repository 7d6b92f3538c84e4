package io.qonnect.streams.history;

import io.qonnect.kb.history.FixedClusterComparison;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.traffic.TrafficCharge;
import io.qonnect.qos.traffic.TrafficVolume;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Adds up how much more each group of an application's components would have used in every cluster, until the total is written. */
final class FixedClusterTotals {
    private record Key(String group, String unit) {}

    private final Map<Key, Sums> sums = new LinkedHashMap<>();

    /** The sums of the clusters that existed when the period began. A sum that becomes NaN stays so, which rules its cluster out. */
    private static final class Sums {
        private final List<String> clusters;
        private final double[] extra;

        Sums(List<String> clusters) {
            this.clusters = clusters;
            this.extra = new double[clusters.size()];
        }

        /** Adds an amount for each cluster. The function gets the position of a cluster in the sorted {@code names}. */
        void add(List<String> names, IntToDoubleFunction amount) {
            boolean same = names.equals(clusters);
            for (int i = 0; i < extra.length; i++) {
                int position = same ? i : Collections.binarySearch(names, clusters.get(i));
                extra[i] += position < 0 ? Double.NaN : amount.applyAsDouble(position);
            }
        }
    }

    /**
     * Adds a component, in the units that are known where it runs. A stale value rules another cluster out, unless the value at home is stale too, as when the one source of all clusters is down.
     *
     * @param home the hourly charge where the component runs
     * @param used that charge plus the one of a second copy
     */
    void add(RunningComponent component, ChargeTable table, Charge home, EstimatedConsumption used, double hours) {
        List<String> names = table.clusters().names();
        int homePosition = Collections.binarySearch(names, component.where().home());
        Map<String, Double> usedByUnit = used.byUnit();
        home.total().byUnit().forEach((unit, atHome) -> {
            ChargeTable.Column column = table.column(unit);
            double actual = usedByUnit.getOrDefault(unit, atHome);
            boolean staleCounts = home.stale().contains(ChargeTable.quantityOf(unit));
            sums.computeIfAbsent(new Key(component.group(), unit), absent -> new Sums(names))
                    .add(names, cluster -> {
                        double there =
                                staleCounts || !column.stale().get(cluster) ? column.amounts()[cluster] : Double.NaN;
                        return ((cluster == homePosition ? atHome : there) - actual) * hours;
                    });
        });
    }

    /**
     * Adds a connection whose price is known. Within a group it would have been free. Between groups, each end is priced against the cluster in which the other end really ran.
     *
     * @param paid what the connection costs in an hour
     */
    void add(RunningCall call, TrafficCharge paid, HourlyRates rates, double hours) {
        List<String> names = rates.clusters().names();
        boolean together = call.caller().group().equals(call.called().group());
        sums.forEach((key, sum) -> {
            boolean calls = key.group().equals(call.caller().group());
            if (ChargeTable.quantityOf(key.unit()) != Charge.Quantity.money
                    || !(calls || key.group().equals(call.called().group()))) {
                return;
            }
            double actual = paid.amountIn(key.unit());
            if (together) {
                sum.add(names, cluster -> -actual * hours);
            } else if (paid.isKnownIn(key.unit())) {
                TrafficVolume volume = call.volume();
                double[] there = calls
                        ? rates.traffic()
                                .perHourFromEachCluster(
                                        call.called().where().home(), volume.requests(), volume.responses(), key.unit())
                        : rates.traffic()
                                .perHourFromEachCluster(
                                        call.caller().where().home(),
                                        volume.responses(),
                                        volume.requests(),
                                        key.unit());
                sum.add(names, cluster -> (there[cluster] - actual) * hours);
            }
        });
    }

    /** Returns the comparisons, each with at most {@code listed} clusters. */
    List<FixedClusterComparison> comparisons(int listed, DoubleUnaryOperator rounding) {
        List<FixedClusterComparison> comparisons = new ArrayList<>();
        sums.forEach((key, sum) -> {
            Map<String, Double> extra = new HashMap<>();
            // one cluster more than is listed gives the bound for the others
            IntStream.range(0, sum.extra.length)
                    .filter(i -> Double.isFinite(sum.extra[i]))
                    .boxed()
                    .sorted(Comparator.comparingDouble(i -> sum.extra[i]))
                    .limit(listed + 1L)
                    .forEach(i -> extra.put(sum.clusters.get(i), rounding.applyAsDouble(sum.extra[i])));
            comparisons.add(
                    new FixedClusterComparison(key.group(), key.unit(), extra, null, Set.of()).limitedTo(listed));
        });
        return comparisons;
    }
}
