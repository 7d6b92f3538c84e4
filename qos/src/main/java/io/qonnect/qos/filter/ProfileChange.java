package io.qonnect.qos.filter;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.score.EgressPrices;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.objective.ObjectiveCalculators;
import io.qonnect.qos.traffic.TrafficFlow;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two versions of a {@link ClusterProfile} to find the applications that must be scored again.
 *
 * <p>An application is affected if the filters now give a different result for one of its components. It is also
 * affected if the cluster can take one of its components and a value that the application ranks clusters by has
 * changed. Most changes affect few applications. For example, free capacity changes with every pod that starts, but
 * rarely decides whether a component fits.
 */
public final class ProfileChange {
    private final ClusterProfile before;
    private final ClusterProfile after;

    /** Ids of the metrics whose {@link Fact}s differ between the old and the new cluster profile. */
    private final Set<String> metrics = new TreeSet<>();

    private final boolean staticAttributesDiffer;
    private final NodePoolChange pools;

    public ProfileChange(ClusterProfile before, ClusterProfile after) {
        this.before = before;
        this.after = after;
        this.pools = new NodePoolChange(before, after);
        this.staticAttributesDiffer = !before.withoutVolatileFields().equals(after.withoutVolatileFields());
        Stream.concat(before.facts().keySet().stream(), after.facts().keySet().stream())
                .filter(m -> !same(before.facts().get(m), after.facts().get(m)))
                .forEach(metrics::add);
        if (!CarbonKind.of(before).equals(CarbonKind.of(after))) {
            metrics.add(Metric.CARBON.id());
        }
    }

    ClusterProfile before() {
        return before;
    }

    ClusterProfile after() {
        return after;
    }

    /** Whether any field of the cluster profile other than metric values and capacity differs. */
    boolean staticAttributesChanged() {
        return staticAttributesDiffer;
    }

    /** Whether a metric differs between the old and the new cluster profile. */
    boolean factChanged(String metric) {
        return metrics.contains(metric);
    }

    /**
     * Returns a copy of this change that ignores updated values from the topic {@code readings}, such as a new
     * electricity price. Callers use it to tell these frequent updates, whose rescoring is throttled, from all other
     * changes. Values from that topic are recognised by their {@link ValueTrend}.
     */
    public ProfileChange withoutReadings() {
        Map<String, Fact> facts = new TreeMap<>(after.facts());
        facts.replaceAll((metric, fact) ->
                fact.course() != null && before.fact(metric).course() != null ? before.fact(metric) : fact);
        return new ProfileChange(before, after.withFacts(facts).withPools(pools.withoutReadings()));
    }

    /** Returns the ids of the metrics that have a new value, in the cluster or in one of its pools. */
    public List<String> newValues() {
        Stream<String> ofCluster = metrics.stream()
                .filter(metric -> after.fact(metric).value() != null
                        && !Objects.equals(
                                before.fact(metric).value(), after.fact(metric).value()));
        return Stream.concat(ofCluster, pools.newValues()).distinct().toList();
    }

    /**
     * Whether the old and the new {@link ClusterProfile} are equal for the purpose of scoring. Timestamps and the
     * sequence numbers of the agent's reports are ignored.
     */
    public boolean isUnchanged() {
        return !staticAttributesDiffer
                && metrics.isEmpty()
                && pools.isEmpty()
                && before.capacity().equals(after.capacity());
    }

    /**
     * Whether only the cluster's capacity has changed, and {@code request} fits into both the old and the new capacity.
     * If so, applications that request at most that much need not be scored again.
     */
    public boolean onlyChangesSpareCapacity(MaxResourceRequest request) {
        return !staticAttributesDiffer
                && metrics.isEmpty()
                && pools.isEmpty()
                && request.fitsIn(before.capacity())
                && request.fitsIn(after.capacity());
    }

    /**
     * Whether an application must be scored again because of this change. This method may run for every application on
     * every change, so it runs the filters only if cheaper checks cannot rule out an effect.
     *
     * @param maxRequest the largest resource request among the application's components
     * @param present the clusters that host each component, by component name
     */
    public boolean affects(
            ApplicationSpec spec,
            MaxResourceRequest maxRequest,
            Map<String, Set<String>> present,
            Map<String, Demand> demands) {
        boolean weighed = before.tier() != after.tier()
                || Billing.of(before) != Billing.of(after)
                || affectsRanking(spec.qos())
                || affectsTraffic(spec);
        return (weighed || ClusterFilterChain.mayChange(this, spec, maxRequest))
                && spec.components().stream().anyMatch(c -> affects(spec, c, present, demands, weighed));
    }

    private boolean affectsTraffic(ApplicationSpec spec) {
        return (staticAttributesDiffer || metrics.stream().anyMatch(EgressPrices::isPrice))
                && (TrafficFlow.mayCount(spec) || spec.components().stream().anyMatch(ComponentSpec::movesDataForGain));
    }

    private boolean affectsRanking(QosSpec qos) {
        return !metrics.isEmpty()
                && (ObjectiveCalculators.weighted(qos).stream()
                                .flatMap(objective -> ObjectiveCalculators.of(objective, qos).metrics().stream())
                                .anyMatch(this::factChanged)
                        || qos.constraints().stream()
                                .anyMatch(limit -> limit.preferred() && factChanged(limit.metric())));
    }

    private boolean affects(
            ApplicationSpec spec,
            ComponentSpec component,
            Map<String, Set<String>> present,
            Map<String, Demand> demands,
            boolean weighed) {
        if (component.runsAtAllSites()) {
            return false;
        }
        boolean hasCopy = present.getOrDefault(component.name(), Set.of()).contains(after.cluster());
        NodeNeeds needs = demands.getOrDefault(component.name(), Demand.NODE).needs();
        Function<ClusterProfile, ClusterFilterChain.Verdict> verdict =
                profile -> ClusterFilterChain.check(new FilterInput(component, spec.qos(), profile, hasCopy, needs));
        ClusterFilterChain.Verdict now = verdict.apply(after);
        return (weighed && now.feasibility().equals(Feasibility.FEASIBLE))
                || changesSpreadLabel(component)
                || !now.equals(verdict.apply(before));
    }

    private boolean changesSpreadLabel(ComponentSpec component) {
        String across = component.spread() == null ? null : component.spread().across();
        return across != null
                && !Objects.equals(before.labels().get(across), after.labels().get(across));
    }

    /** Whether an application must be scored again because the pools that one of its components is charged by have changed.
     *
     * @param demands what each component asks of nodes, by component name
     */
    public boolean affectsThroughPools(
            ApplicationSpec spec, Map<String, Demand> demands, Map<String, Set<String>> present) {
        return !pools.isEmpty()
                && spec.components().stream()
                        .anyMatch(component -> pools.seenBy(Objects.requireNonNull(demands.get(component.name()))
                                                .needs())
                                        .affectsRanking(spec.qos())
                                && affects(spec, component, present, demands, true));
    }

    private static boolean same(@Nullable ValueTrend a, @Nullable ValueTrend b) {
        return (a == null || b == null)
                ? Objects.equals(a, b)
                : a.recent().equals(b.recent())
                        && a.lately().equals(b.lately())
                        && a.steps().equals(b.steps())
                        && Objects.equals(a.later(), b.later());
    }

    private static boolean same(@Nullable Fact a, @Nullable Fact b) {
        return a != null
                && b != null
                && Objects.equals(a.value(), b.value())
                && a.unit().equals(b.unit())
                && a.state() == b.state()
                && a.source().equals(b.source())
                && a.kind() == b.kind()
                && Objects.equals(a.basis(), b.basis())
                && Objects.equals(a.problem(), b.problem())
                && same(a.course(), b.course());
    }
}
