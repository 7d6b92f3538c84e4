package io.qonnect.streams.history;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.filter.ClusterFilterChain;
import io.qonnect.qos.filter.Feasibility;
import io.qonnect.qos.filter.FilterInput;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one demand adds in an hour in every cluster of a snapshot. Components that are alike share a table. */
final class ChargeTable {
    /**
     * All that a table depends on, beside the clusters.
     *
     * @param required the application's Required constraints, and nothing else of its wish
     */
    record Key(Demand demand, List<Tier> tiers, ClusterAffinity affinity, QosSpec required) {
        static Key of(ComponentSpec component, QosSpec qos, Demand demand) {
            List<Constraint> required = qos.constraints().stream()
                    .filter(constraint -> !constraint.preferred())
                    .toList();
            return new Key(
                    demand,
                    component.tiers(),
                    component.affinity(),
                    new QosSpec(
                            Map.of(), RankingAlgorithm.Proportional, required, UnknownValuePolicy.Penalize, List.of()));
        }
    }

    /** The amounts of one unit, in the order of the snapshot's clusters; NaN = unknown, or the demand may not run there. */
    @SuppressWarnings("ArrayRecordComponent") // columns are never compared, and boxing would triple their size
    record Column(double[] amounts, BitSet stale) {}

    private final Key key;
    private final ComponentSpec example;
    private final ClusterSnapshot clusters;
    private final ChargeCalculator calculator;
    private final Map<String, Column> columns = new HashMap<>();
    private final Set<Charge.Quantity> estimated = EnumSet.noneOf(Charge.Quantity.class);

    /** The charges that were asked for since {@link #chargedAt} was the newest snapshot. */
    private final Map<String, Charge> charges = new HashMap<>();

    private ClusterSnapshot chargedAt;

    /**
     * Computes a table.
     *
     * @param example any component with this key
     */
    ChargeTable(Key key, ComponentSpec example, ClusterSnapshot clusters) {
        this.key = key;
        this.example = example;
        this.clusters = clusters;
        this.chargedAt = clusters;
        this.calculator = clusters.calculatorFor(example);
        for (int i = 0; i < clusters.profiles().size(); i++) {
            ClusterProfile cluster = clusters.profiles().get(i);
            if (mayRunIn(cluster)) {
                enter(i, calculator.perHour(key.demand(), cluster));
            }
        }
    }

    /** Whether the demand could stay in a cluster. Room is not checked, and the snapshot overlooks short losses of readiness. */
    private boolean mayRunIn(ClusterProfile cluster) {
        FilterInput staying = FilterInput.of(example, key.required(), cluster.withReady(true), true);
        return !clusters.isClosed(cluster.cluster())
                && ClusterFilterChain.check(staying).feasibility() instanceof Feasibility.Feasible;
    }

    private void enter(int cluster, Charge charge) {
        estimated.addAll(charge.estimated());
        charge.total().byUnit().forEach((unit, amount) -> {
            Column column = columns.computeIfAbsent(unit, absent -> unknownColumn());
            column.amounts()[cluster] = amount;
            column.stale().set(cluster, charge.stale().contains(quantityOf(unit)));
        });
    }

    private Column unknownColumn() {
        double[] amounts = new double[clusters.names().size()];
        Arrays.fill(amounts, Double.NaN);
        return new Column(amounts, new BitSet());
    }

    static Charge.Quantity quantityOf(String unit) {
        return Charge.Quantity.valueOf(EstimatedConsumption.quantityOf(unit));
    }

    ChargeTable recomputed(ClusterSnapshot now) {
        return new ChargeTable(key, example, now);
    }

    ClusterSnapshot clusters() {
        return clusters;
    }

    Column column(String unit) {
        return columns.computeIfAbsent(unit, absent -> unknownColumn());
    }

    /** Returns the quantities that rest on an estimate in any cluster where the demand may run. */
    Set<Charge.Quantity> estimated() {
        return estimated;
    }

    /** Returns the charge in one cluster at the values of the newest snapshot, even if the rest of this table is older. */
    Charge chargeIn(String cluster, ClusterSnapshot newest) {
        if (!newest.equals(chargedAt)) {
            charges.clear();
            chargedAt = newest;
        }
        return charges.computeIfAbsent(
                cluster,
                absent -> newest.profile(cluster)
                        .map(profile -> calculator.perHour(key.demand(), profile))
                        .orElse(Charge.NONE));
    }
}
