package io.qonnect.qos.pool;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactBuilder;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.ValueTrend;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Some pools of a cluster, seen as one kind of node with their mean size, prices and power.
 *
 * <p>Where nodes come and go with the pods, each pool counts once. Otherwise the nodes that are added for a component would change the mean, and the component could flee its own nodes. In a fixed cluster, each node counts once.
 */
public final class PoolMix {
    private static final Set<String> GPU_METRICS = Set.of(Metric.GPU_COST.id(), Metric.GPU_POWER.id());

    private final List<NodePool> pools;
    private final boolean elastic;

    /**
     * Creates the mix of at least one pool. A pool without nodes is left out if it lacks a value that the pools with nodes have, since no source would supply that value.
     *
     * @param elastic whether nodes come and go with the pods
     */
    public PoolMix(List<NodePool> pools, boolean elastic) {
        Set<String> stated = pools.stream()
                .filter(pool -> pool.nodes() > 0)
                .flatMap(pool -> statedMetrics(pool).stream())
                .collect(Collectors.toSet());
        this.pools = pools.stream()
                .filter(pool -> pool.nodes() > 0 || statedMetrics(pool).containsAll(stated))
                .toList();
        this.elastic = elastic;
    }

    /** Returns the pools by which pods with these needs are priced in a cluster; empty = there is none. */
    public static Optional<PoolMix> of(ClusterProfile cluster, NodeNeeds needs) {
        List<NodePool> counted = needs.poolsAmong(cluster.pools());
        return counted.isEmpty() ? Optional.empty() : Optional.of(new PoolMix(counted, cluster.hasElasticNodes()));
    }

    public List<NodePool> pools() {
        return pools;
    }

    /** Returns the mean of an amount that each node has. */
    public double mean(ToDoubleFunction<NodePool> amount) {
        return mean(pools, amount);
    }

    /** Returns the mean value of a metric, which is unknown if one pool lacks it; empty = no pool has the metric. */
    public Optional<Fact> fact(String metric) {
        List<NodePool> concerned = GPU_METRICS.contains(metric)
                ? pools.stream().filter(pool -> pool.gpus() > 0).toList()
                : pools;
        List<Fact> facts = concerned.stream()
                .map(pool -> pool.facts().get(metric))
                .filter(Objects::nonNull)
                .toList();
        if (facts.isEmpty()) {
            return Optional.empty();
        }
        // an estimate taints the mean; a reading is named before a label because the mean has its trend
        Fact model = Collections.min(
                facts,
                Comparator.comparing((Fact fact) -> !fact.isEstimate()).thenComparing(fact -> !fact.isReading()));
        if (concerned.size() == 1) {
            return Optional.of(model);
        }
        return Optional.of(concerned.stream()
                .flatMap(pool -> problem(pool, metric, model).stream())
                .findFirst()
                .map(problem -> Fact.unknown(model.unit(), model.source(), problem))
                .orElseGet(() -> blend(concerned, metric, model)));
    }

    private static Optional<String> problem(NodePool pool, String metric, Fact model) {
        Fact fact = pool.facts().get(metric);
        if (fact == null || !fact.isUsable()) {
            return Optional.of("pool " + pool.name() + " has no " + metric
                    + (fact == null || fact.problem() == null ? "" : ": " + fact.problem()));
        }
        return fact.unit().equals(model.unit())
                ? Optional.empty()
                : Optional.of("pool " + pool.name() + " has its " + metric + " in " + fact.unit() + " and another in "
                        + model.unit() + ", and the cluster has no exchange.rate between them");
    }

    private Fact blend(List<NodePool> concerned, String metric, Fact model) {
        Function<NodePool, Fact> factOf =
                pool -> Objects.requireNonNull(pool.facts().get(metric));
        ToDoubleFunction<ToDoubleFunction<Fact>> mean =
                part -> mean(concerned, pool -> part.applyAsDouble(factOf.apply(pool)));
        // sources say nothing about nodes that are gone, which is no outage
        Optional<Fact> stale = concerned.stream()
                .filter(pool -> pool.nodes() > 0)
                .map(factOf)
                .filter(fact -> fact.state() == FactState.Stale)
                .findFirst();
        List<Fact> facts = concerned.stream().map(factOf).toList();
        String basis = facts.stream()
                .map(Fact::basis)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(", "));
        return new FactBuilder()
                .from(model)
                .value(mean.applyAsDouble(PoolMix::valueOf))
                .state(stale.isPresent() ? FactState.Stale : FactState.Fresh)
                .problem(stale.map(Fact::problem).orElse(null))
                .course(trend(facts, mean))
                .hidden(null)
                .basis(basis.isEmpty() ? null : basis)
                .build();
    }

    /** Returns the mean of the trends, in which a value without a trend is constant; null = no value has one. */
    private static @Nullable ValueTrend trend(List<Fact> facts, ToDoubleFunction<ToDoubleFunction<Fact>> mean) {
        List<ValueTrend> trends =
                facts.stream().map(Fact::course).filter(Objects::nonNull).toList();
        if (trends.isEmpty()) {
            return null;
        }
        Function<Instant, Double> meanAt = time -> mean.applyAsDouble(
                fact -> fact.course() == null ? valueOf(fact) : fact.course().valueAt(time, valueOf(fact)));
        List<ValueTrend.Step> steps = trends.stream()
                .flatMap(trend -> trend.steps().stream())
                .map(ValueTrend.Step::from)
                .distinct()
                .sorted()
                .map(time -> new ValueTrend.Step(time, meanAt.apply(time)))
                .toList();
        ValueTrend.Hours later = trends.stream()
                .map(ValueTrend::later)
                .filter(Objects::nonNull)
                .max(Comparator.comparing(ValueTrend.Hours::from))
                .map(hours -> new ValueTrend.Hours(
                        hours.from(), hours.starts().map(meanAt).toList()))
                .orElse(null);
        Function<Function<ValueTrend, ValueTrend.Range>, ValueTrend.Range> range = part -> new ValueTrend.Range(
                mean.applyAsDouble(fact -> fact.course() == null
                        ? valueOf(fact)
                        : part.apply(fact.course()).low()),
                mean.applyAsDouble(fact -> fact.course() == null
                        ? valueOf(fact)
                        : part.apply(fact.course()).high()));
        return new ValueTrend(
                Collections.max(trends.stream().map(ValueTrend::until).toList()),
                range.apply(ValueTrend::recent),
                range.apply(ValueTrend::lately),
                null,
                Collections.max(trends.stream().map(ValueTrend::outlook).toList()),
                steps,
                later);
    }

    /** Returns the mean as the first amount plus the mean difference from it, so that equal amounts give exactly that amount. */
    private double mean(List<NodePool> some, ToDoubleFunction<NodePool> amount) {
        double first = amount.applyAsDouble(some.get(0));
        double differences = 0;
        double weights = 0;
        for (NodePool pool : some) {
            int weight = elastic ? 1 : Math.max(1, pool.nodes());
            differences += weight * (amount.applyAsDouble(pool) - first);
            weights += weight;
        }
        return first + differences / weights;
    }

    private static double valueOf(Fact fact) {
        return Objects.requireNonNull(fact.value());
    }

    private static Set<String> statedMetrics(NodePool pool) {
        return pool.facts().entrySet().stream()
                .filter(fact -> fact.getValue().isUsable() && !GPU_METRICS.contains(fact.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
