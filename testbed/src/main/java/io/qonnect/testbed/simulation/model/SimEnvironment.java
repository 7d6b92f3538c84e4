package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.Feature;
import io.qonnect.testbed.simulation.LeadObserver;
import io.qonnect.testbed.simulation.SimulationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The state that all parts of a run share: the clock, Kafka, etcd, the drawn traits, and the present phase. */
public final class SimEnvironment {
    /** The stream of random numbers for selectors and the labels of nodes. */
    public static final String SELECTORS = "selectors";

    /** Replace this before the run to see what the leads write. */
    public LeadObserver observer = LeadObserver.NONE;

    public final SimulationOptions options;
    public final DiscreteEventEngine engine;
    public final SimKafkaTopics log;
    public final SimEtcd etcd;
    /**
     * Whether every lead has a shadow. True in only a quarter of the runs, because shadow leads double the
     * cost of a run.
     */
    public final boolean hasShadows;
    /**
     * Whether this run has components that must never run in two clusters, and a watchdog in every cluster. True in a
     * quarter of the runs.
     */
    public final boolean hasWatchdogs;
    /** Whether clusters can run out of room for pods in this run. True in a quarter of the runs. */
    public final boolean crowded;
    /** Whether this run has components with PersistentVolumeClaims. True in a quarter of the runs. */
    public final boolean stateful;
    /** Whether components call each other's Services across clusters in this run. True in a quarter of the runs. */
    public final boolean linked;
    /** Whether users rename, split and merge components. True in a third of the runs that are not {@link #crowded}. */
    public final boolean regrouped;
    /** Whether applications have a CronJob. True in a quarter of the runs. */
    public final boolean hasCronJobs;
    /**
     * Whether {@link SimReadingSources} publishes water usage and electricity prices, by which applications are then
     * placed. True in a quarter of the runs.
     */
    public final boolean hasReadings;
    /** Whether this is a run of the scenario {@code spread}. */
    public final boolean spread;
    /** Whether versions narrow and widen their sites in this run, and select them by a label of their nodes. */
    public final boolean variesSelectors;
    /** A cluster in which one component does not work; null = none. */
    public final @Nullable BrokenCluster brokenCluster;
    /** The clusters as they are at the start. */
    public final List<ClusterProfile> templates;

    private final Map<String, Tier> tiers = new TreeMap<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private final List<String> inputs = new ArrayList<>();
    private boolean faults = true;
    private boolean restored;

    public SimEnvironment(SimulationOptions options) {
        this.options = options;
        engine = new DiscreteEventEngine(options.seed());
        log = new SimKafkaTopics(engine);

        spread = options.has(Feature.Spread);
        hasShadows = engine.chance("twins", spread ? 0.1 : 0.25);
        hasWatchdogs = !spread && engine.chance("watched", 0.25);
        crowded = !spread && engine.chance("crowded", 0.25);
        stateful = !spread && engine.chance("stateful", 0.25);
        linked = engine.chance("linked", spread ? 0.6 : 0.25);
        regrouped = !spread && !crowded && engine.chance("regrouped", 0.33);
        hasCronJobs = !spread && engine.chance("scheduled", 0.25);
        hasReadings = engine.chance("fed", spread ? 0.15 : 0.25);
        etcd = new SimEtcd(engine, SimSettings.lead("lead-1").leaseTtl().toNanos());
        variesSelectors = engine.chance(SELECTORS, 0.5);
        templates = ClusterFactory.profiles(options.clusters());
        templates.forEach(template -> tiers.put(template.cluster(), template.tier()));
        brokenCluster = spread || crowded ? null : BrokenCluster.draw(engine, tiers);
        listInputs();
    }

    private void listInputs() {
        inputs.addAll(List.of(
                SimKafkaTopics.DECISIONS,
                SimKafkaTopics.APPLICATIONS,
                SimKafkaTopics.CLUSTERS,
                SimKafkaTopics.PROFILES,
                SimKafkaTopics.SHEETS));
        templates.forEach(template -> inputs.add(SimKafkaTopics.reports(template.cluster())));
        clusterNames().forEach(cluster -> inputs.add(SimKafkaTopics.commands(cluster)));
        inputs.add(SimKafkaTopics.PLACEMENTS);
        if (options.has(Feature.Holds) || spread) {
            inputs.add(SimKafkaTopics.ORDERS);
        }
        if (spread) {
            inputs.add(SimKafkaTopics.BASELINES);
        }
    }

    /** Returns the topics that a lead reads. */
    public List<String> inputs() {
        return inputs;
    }

    /** Returns the names of all clusters, sorted. */
    public Set<String> clusterNames() {
        return tiers.keySet();
    }

    public Tier tierOf(String cluster) {
        return Objects.requireNonNull(tiers.get(cluster), cluster);
    }

    /** Returns the address that all pods of a cluster share. */
    public String addressOf(String cluster) {
        return "10." + (List.copyOf(clusterNames()).indexOf(cluster) + 1) + ".0.1";
    }

    /** Whether the simulation makes this component always fail in this cluster; see {@link BrokenCluster}. */
    public boolean isBroken(ComponentKey key, String cluster) {
        return brokenCluster != null && brokenCluster.isFor(key, cluster);
    }

    /** Whether the decisions were lost in a restore, and with them the record of copies and claims that were left behind. */
    public boolean isRestored() {
        return restored;
    }

    /** Empties the topics that a backup does not hold. */
    public void loseDerivedTopics(Predicate<String> isOffline) {
        log.loseDerivedTopics(clusterNames(), isOffline);
        restored = true;
    }

    /** Whether the run is in its first phase, in which faults are injected. */
    public boolean faults() {
        return faults;
    }

    public void endFaults() {
        faults = false;
        engine.trace(() -> "the faults end");
    }

    /**
     * Decides at random whether a fault hits the current operation. Always false after the fault injection phase.
     *
     * @param concern name of the random number generator to use
     */
    public boolean injects(String concern, Fault fault) {
        boolean wrong = engine.chance(concern, faults ? options.rate(fault) : 0);
        if (wrong) {
            count("fault " + fault);
            engine.trace(() -> "fault " + fault + " (" + concern + ")");
        }
        return wrong;
    }

    public void count(String path) {
        count(path, 1);
    }

    public void count(String path, long times) {
        counts.merge(path, times, Long::sum);
    }

    /** Returns how often the run has reached each path. */
    public Map<String, Long> counts() {
        return counts;
    }
}
