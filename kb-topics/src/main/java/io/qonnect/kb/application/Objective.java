package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.qonnect.kb.cluster.Metric;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A criterion for ranking clusters, to which an application gives a weight. It is either built in, such as
 * {@code cost}, or any cluster metric, such as {@code water.usage}.
 *
 * @param name the name of a built-in objective, which has no dot, or the id of a metric, which always has a dot
 */
public record Objective(@JsonValue String name) implements Comparable<Objective> {

    public static final Objective energy = new Objective("energy");
    public static final Objective cost = new Objective("cost");

    /** The CPU, memory, storage and bandwidth of the nodes, combined into a single objective. */
    public static final Objective performance = new Objective("performance");

    /** The power of a node times the carbon intensity of its electricity. */
    public static final Objective carbon = new Objective("carbon");

    /** The round trip between the cluster and its users. */
    public static final Objective latency = new Objective("latency");

    /**
     * The built-in objectives, in the order in which records list them. The hash of an application's specification
     * depends on this order.
     */
    private static final List<Objective> BUILT_IN = List.of(energy, cost, performance, carbon, latency);

    private static final Map<Objective, String> TEXTS = Map.of(
            energy, "the least power",
            cost, "the lowest price",
            performance, "the most capable nodes",
            carbon, "the least greenhouse gas",
            latency, "the lowest latency to its users");

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Objective {}

    /**
     * Returns the built-in objectives by their names, in order. {@code pricing} is an alias for cost that the QONNECT
     * research paper uses.
     */
    public static Map<String, Objective> byName() {
        Map<String, Objective> all = new LinkedHashMap<>();
        BUILT_IN.forEach(objective -> all.put(objective.name(), objective));
        all.put("pricing", cost);
        return all;
    }

    /** Returns the objective that a user names; empty = there is none, or the name seems to misspell a built-in metric. */
    public static Optional<Objective> named(String name) {
        return Metric.isId(name) && Metric.hint(name).isEmpty()
                ? Optional.of(new Objective(name))
                : Optional.ofNullable(byName().get(name));
    }

    /**
     * Whether the name is a metric id, such as {@code water.usage}. Built-in objectives such as {@code cost} have no
     * dot.
     */
    public boolean isMetric() {
        return name.contains(".");
    }

    /** Describes what the objective prefers, such as "the least power". */
    public String text() {
        return TEXTS.getOrDefault(this, isMetric() ? "the best " + name : "something that this version does not know");
    }

    @Override
    public int compareTo(Objective other) {
        int byPlace = Integer.compare(sortIndex(), other.sortIndex());
        return byPlace == 0 ? name.compareTo(other.name) : byPlace;
    }

    private int sortIndex() {
        int place = BUILT_IN.indexOf(this);
        return place < 0 ? BUILT_IN.size() : place;
    }

    @Override
    public String toString() {
        return name;
    }
}
