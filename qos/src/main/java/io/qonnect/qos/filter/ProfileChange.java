package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.qos.objective.Objectives;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two versions of a cluster's profile, to find the applications that must be scored again. An application is
 * affected if the filter result of one of its components changes. It is also affected if a value that it weights
 * changes in a cluster that can take one of its components. Most changes affect few applications: free capacity changes
 * with every pod that starts but rarely changes a filter result, and a price matters only to applications that weight
 * or limit it.
 */
public final class ProfileChange {
    private final ClusterProfile before;
    private final ClusterProfile after;

    /** Ids of the metrics whose {@link Fact}s differ between the old and the new cluster profile. */
    private final Set<String> metrics = new TreeSet<>();

    private final boolean staticAttributesDiffer;

    public ProfileChange(ClusterProfile before, ClusterProfile after) {
        this.before = before;
        this.after = after;
        this.staticAttributesDiffer = !before.withoutVolatileFields().equals(after.withoutVolatileFields());
        Stream.concat(before.facts().keySet().stream(), after.facts().keySet().stream())
                .filter(m -> !same(before.facts().get(m), after.facts().get(m)))
                .forEach(metrics::add);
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

    /** Returns this change without the updates of live metrics, which are those with a {@code course} over time. */
    public ProfileChange withoutReadings() {
        Map<String, Fact> facts = new TreeMap<>(after.facts());
        facts.replaceAll((metric, fact) ->
                fact.course() != null && before.fact(metric).course() != null ? before.fact(metric) : fact);
        return new ProfileChange(before, after.withFacts(facts));
    }

    /** Returns the ids of the metrics that have a new value. */
    public List<String> newValues() {
        return metrics.stream()
                .filter(metric -> after.fact(metric).value() != null
                        && !Objects.equals(
                                before.fact(metric).value(), after.fact(metric).value()))
                .toList();
    }

    /** Whether the cluster profiles are equal apart from times of observation and report sequences. */
    public boolean isUnchanged() {
        return !staticAttributesDiffer && metrics.isEmpty() && before.capacity().equals(after.capacity());
    }

    /**
     * Whether only the capacity differs, and the request fits both before and after. Such a change concerns no
     * application that requests at most that much.
     */
    public boolean onlyChangesSpareCapacity(MaxResourceRequest request) {
        return !staticAttributesDiffer
                && metrics.isEmpty()
                && request.fitsIn(before.capacity())
                && request.fitsIn(after.capacity());
    }

    /**
     * Whether the change can affect the score sheet of an application. This method runs for every application on every
     * change, so it must be fast in the common case that the application fits as before.
     */
    public boolean affects(ApplicationSpec spec, MaxResourceRequest maxRequest, Map<String, Set<String>> present) {
        boolean weighed = before.tier() != after.tier() || affectsRanking(spec.qos());
        return (weighed || ClusterFilterChain.mayChange(this, spec, maxRequest))
                && spec.components().stream().anyMatch(c -> affects(spec, c, present, weighed));
    }

    private boolean affectsRanking(QosSpec qos) {
        return !metrics.isEmpty()
                && (Objectives.weighted(qos).stream()
                                .flatMap(objective -> Objectives.of(objective, qos).metrics().stream())
                                .anyMatch(this::factChanged)
                        || qos.constraints().stream()
                                .anyMatch(limit -> limit.preferred() && factChanged(limit.metric())));
    }

    private boolean affects(
            ApplicationSpec spec, ComponentSpec component, Map<String, Set<String>> present, boolean weighed) {
        boolean hasCopy = present.getOrDefault(component.name(), Set.of()).contains(after.cluster());
        ClusterFilterChain.Verdict now = verdict(spec, component, after, hasCopy);
        return (weighed && now.feasibility().equals(Feasibility.FEASIBLE))
                || !now.equals(verdict(spec, component, before, hasCopy));
    }

    private static ClusterFilterChain.Verdict verdict(
            ApplicationSpec spec, ComponentSpec component, ClusterProfile profile, boolean hasCopy) {
        return ClusterFilterChain.check(new FilterInput(component, spec.qos(), profile, hasCopy));
    }

    private static boolean same(@Nullable ValueTrend a, @Nullable ValueTrend b) {
        return (a == null || b == null)
                ? Objects.equals(a, b)
                : a.recent().equals(b.recent())
                        && a.lately().equals(b.lately())
                        && a.steps().equals(b.steps());
    }

    private static boolean same(@Nullable Fact a, @Nullable Fact b) {
        return a != null
                && b != null
                && Objects.equals(a.value(), b.value())
                && a.unit().equals(b.unit())
                && a.state() == b.state()
                && a.source().equals(b.source())
                && Objects.equals(a.problem(), b.problem())
                && same(a.course(), b.course());
    }
}
