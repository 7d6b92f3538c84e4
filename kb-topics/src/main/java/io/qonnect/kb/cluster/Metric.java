package io.qonnect.kb.cluster;

import io.qonnect.kb.problem.DidYouMean;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A built-in numeric property of a cluster: its id in records and constraints, its unit, and whether higher or lower
 * values are better.
 */
public enum Metric {
    /** Mean electrical power of one node, in W. A value given in kWh per hour is multiplied by 1000. */
    POWER("power.node", "W", false, "power energy"),
    /** Mean price of one node, in any currency per hour. */
    COST("cost.node", "EUR/h", false, "price cost"),
    /** Network bandwidth, bit/s. */
    BANDWIDTH("network.bandwidth", "bit/s", true, "bandwidth"),
    /** Carbon intensity of the electricity used, gCO2eq/kWh. */
    CARBON("carbon.intensity", "gCO2eq/kWh", false, "carbon"),
    /** Round trip between the cluster and its users, ms. */
    LATENCY("network.latency", "ms", false, "latency"),
    /** Mean allocatable CPU of one node, millicores. */
    CPU("cpu.allocatable", "m", true, "cpu"),
    /** Mean allocatable memory of one node, bytes. */
    MEMORY("memory.allocatable", "B", true, "memory"),
    /** Mean allocatable ephemeral storage of one node, bytes. */
    STORAGE("storage.allocatable", "B", true, "storage"),
    /** Price of electricity, in any currency per kWh; may be negative. */
    ENERGY_PRICE("energy.price", "EUR/kWh", false, "electricity"),
    /** Rate by which the prices of a cluster are converted: {@code 0.92 EUR/USD} turns dollars into euros. */
    EXCHANGE_RATE("exchange.rate", "EUR/USD", false, "rate"),
    /** Power of one node that does no work, in W. */
    IDLE_POWER("power.idle", "W", false, "idle-power"),
    /** Power that one core at work adds, in W. */
    CORE_POWER("power.core", "W", false, "core-power"),
    /** Power that one GiB of memory adds, in W. */
    MEMORY_POWER("power.memory", "W", false, "memory-power"),
    /** Power that one GPU at work adds, in W. */
    GPU_POWER("power.gpu", "W", false, "gpu-power"),
    /** Power usage effectiveness: the power of the whole site, cooling included, divided by that of its computers. */
    PUE("power.pue", "", false, "pue"),
    /** Price of one core, in any currency per hour. */
    CORE_COST("cost.core", "EUR/h", false, "core-price"),
    /** Price of one GiB of memory, in any currency per hour. */
    MEMORY_COST("cost.memory", "EUR/h", false, "memory-price"),
    /** Price of one GPU, in any currency per hour. */
    GPU_COST("cost.gpu", "EUR/h", false, "gpu-price"),
    /** Price of one GB that leaves the cluster, in any currency. {@code cost.egress.NAME} holds for one destination. */
    EGRESS("cost.egress", "EUR/GB", false, "egress"),
    /** Mean CPU of one node that no pod requests, millicores. Assess adds it to a measured {@link #POWER}. */
    SPARE_CPU("cpu.spare", "m", true, "spare-cpu");

    /** The metrics that nodes report. */
    private static final Set<Metric> OF_NODES = EnumSet.range(POWER, STORAGE);

    /**
     * The ids whose near misses are refused as misspellings. The other ids are too close to valid names of custom
     * metrics, such as {@code cost.gpu} to {@code cost.cpu}.
     */
    private static final List<String> SPELL_CHECKED =
            EnumSet.range(POWER, EXCHANGE_RATE).stream().map(Metric::id).toList();

    /**
     * Matches metric ids, which are words separated by dots. The dots distinguish them from the names of objectives.
     */
    private static final Pattern ID = Pattern.compile("(?=.{3,63}$)[a-z][a-z0-9_-]*(\\.[a-z0-9][a-z0-9_-]*)+");

    private static final Map<String, Metric> BY_ID =
            Arrays.stream(values()).collect(Collectors.toMap(Metric::id, metric -> metric));

    private final String id;
    private final String unit;
    private final boolean higherIsBetter;
    private final String shortNames;

    /**
     * Creates a metric.
     *
     * @param shortNames aliases that users may type instead of the id, separated by spaces
     */
    Metric(String id, String unit, boolean higherIsBetter, String shortNames) {
        this.id = id;
        this.unit = unit;
        this.higherIsBetter = higherIsBetter;
        this.shortNames = shortNames;
    }

    public String id() {
        return id;
    }

    public String unit() {
        return unit;
    }

    public boolean higherIsBetter() {
        return higherIsBetter;
    }

    /**
     * Whether the metric's unit contains a currency. If so, {@link #unit} is only the default, and values may use other
     * currencies.
     */
    public boolean isMoney() {
        return unit.startsWith("EUR/");
    }

    /**
     * Returns the threshold, in the base unit, below which values of a metric are too small to matter when clusters are
     * compared.
     */
    public static double negligible(String id) {
        return byId(id).map(metric -> switch (metric) {
                    case POWER, IDLE_POWER, LATENCY -> 0.1;
                    case COST, ENERGY_PRICE -> 0.001;
                    case CARBON -> 1.0;
                    default -> 0.0;
                })
                .orElse(0.0);
    }

    /**
     * Whether this metric describes a cluster's nodes. Only the values of these metrics are parsed when a cluster
     * registration is validated.
     */
    public boolean isNodeMetric() {
        return OF_NODES.contains(this);
    }

    /** Whether a text is a valid id of a built-in or custom metric. */
    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /** Suggests the built-in metric that an unknown id seems to misspell; empty = there is none. */
    public static String hint(String id) {
        return byId(id).isPresent() ? "" : DidYouMean.hint(id, SPELL_CHECKED);
    }

    /** Names that the command line takes beside the id. */
    public List<String> shortNames() {
        return List.of(shortNames.split(" "));
    }

    /** Returns the metric with that id or short name. */
    public static Optional<Metric> named(String name) {
        return Optional.ofNullable(BY_ID.get(name))
                .or(() -> Arrays.stream(values())
                        .filter(m -> m.shortNames().contains(name))
                        .findFirst());
    }

    /** Returns the built-in metric of an id. {@code cost.egress.west} and {@code exchange.rate.gbp} are variants of one. */
    public static Optional<Metric> byId(String id) {
        Metric exact = BY_ID.get(id);
        if (exact != null) {
            return Optional.of(exact);
        }
        if (id.startsWith("cost.egress.")) {
            return Optional.of(EGRESS);
        }
        return id.startsWith("exchange.rate.") ? Optional.of(EXCHANGE_RATE) : Optional.empty();
    }

    /** Returns the id of this metric's variant for a destination or a currency, such as {@code cost.egress.west}. */
    public String variant(String name) {
        return id + "." + name.toLowerCase(Locale.ROOT);
    }
}
