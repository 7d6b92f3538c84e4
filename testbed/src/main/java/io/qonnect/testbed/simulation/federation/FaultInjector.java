package io.qonnect.testbed.simulation.federation;

import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.central.SimLead;
import io.qonnect.testbed.simulation.central.SimStreamsTask;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.Arrays;
import java.util.List;

/** Injects the timed faults of a run at random intervals. Each kind of fault is chosen in proportion to its rate. */
final class FaultInjector {
    private static final String RANDOM = "nemesis";

    private final SimulatedFederation federation;
    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final List<Fault> faults;
    private final List<SimMemberCluster> clusters;

    FaultInjector(SimulatedFederation federation) {
        this.federation = federation;
        this.world = federation.world;
        this.engine = world.engine;
        this.faults = Arrays.stream(Fault.values())
                .filter(f -> f.randomlyTimed() && world.options.rate(f) > 0)
                .filter(f -> world.linked || (f != Fault.LinksRefused && f != Fault.ExportsLate))
                .filter(f ->
                        world.hasReadings || (f != Fault.SourceSilent && f != Fault.Outlier && f != Fault.ValueSwings))
                .toList();
        this.clusters = List.copyOf(federation.clusters.all());
    }

    /** Injects one fault and schedules the next one, until the fault injection phase ends. */
    void injectNextFault() {
        if (!world.faults() || faults.isEmpty()) {
            return;
        }
        inject(next());
        engine.after(engine.span(RANDOM, 200, world.options.strikeMillis()), RANDOM, this::injectNextFault);
    }

    private Fault next() {
        double sum = faults.stream().mapToDouble(world.options::rate).sum();
        double randomDraw = engine.random(RANDOM).nextDouble() * sum;
        for (Fault fault : faults) {
            randomDraw -= world.options.rate(fault);
            if (randomDraw < 0) {
                return fault;
            }
        }
        return faults.getLast();
    }

    private void inject(Fault fault) {
        SimMemberCluster cluster = clusters.get(engine.random(RANDOM).nextInt(clusters.size()));
        SimLead lead = federation.leads.get(engine.random(RANDOM).nextInt(federation.leads.size()));
        world.count("fault " + fault);
        engine.trace(() -> "fault " + fault);
        switch (fault) {
            case ClusterCut -> cluster.cut(engine.span(RANDOM, 200, 6_000));
            case ClusterCutForLong -> cutForLong(cluster, engine.span(RANDOM, 5_000, 30_000));
            case ClusterMuted -> cluster.mute(engine.span(RANDOM, 200, 20_000));
            case NodeNotReady -> {
                cluster.ready(false);
                engine.after(engine.span(RANDOM, 200, 6_000), "ready", () -> cluster.ready(true));
            }
            case ReadingsDrift -> cluster.drift();
            case ClusterCordoned -> {
                federation.operators.cordon(cluster.name);
                engine.after(engine.span(RANDOM, 500, 10_000), "open", () -> open(cluster));
            }
            case ClusterDrained -> {
                federation.operators.drain(cluster.name);
                engine.after(engine.span(RANDOM, 500, 15_000), "open", () -> open(cluster));
            }
            case StreamsRestarted -> {
                SimStreamsTask task = engine.random(RANDOM).nextBoolean() ? federation.assess : federation.score;
                task.start();
            }
            case AgentRestarted -> cluster.restartAgent();
            case AgentDeaf -> cluster.stallCommands(engine.span(RANDOM, 500, 6_000));
            case WatchdogRestarted -> cluster.restartWatchdog(engine.span(RANDOM, 0, 3_500));
            case LinksRefused -> cluster.links.refuse(engine.span(RANDOM, 500, 8_000));
            case ExportsLate -> cluster.links.delayExports(engine.span(RANDOM, 500, 8_000));
            case SourceSilent -> federation.sources.silence(cluster.name, engine.span(RANDOM, 1_000, 15_000));
            case Outlier -> federation.sources.injectOutlier(cluster.name);
            case ValueSwings -> federation.sources.oscillate(cluster.name, engine.span(RANDOM, 1_000, 10_000));
            case LeaseDropped -> world.etcd.lose();
            case LeadPaused -> lead.pause(engine.span(RANDOM, 100, 6_000));
            case LeaderPaused ->
                federation.leads.stream()
                        .filter(SimLead::leads)
                        .forEach(l -> l.pause(engine.span(RANDOM, 1_000, 5_000)));
            case LeadKilled -> lead.kill();
            case EtcdRestored -> world.etcd.restore();
            case StrayRecord -> federation.foreignRecordWriter.inject();
            default -> throw new IllegalStateException(fault + " has a probability for each occasion");
        }
    }

    /**
     * Cuts a cluster off and publishes an application right afterwards. This timing is the worst case, because the lead
     * sends commands to the cluster before noticing that the cluster is silent. In half of the cases, the cluster can
     * send reports again before it can receive the later commands.
     */
    private void cutForLong(SimMemberCluster cluster, long nanos) {
        cluster.cut(nanos);
        engine.after(engine.span("moment", 0, 300), "a wish", federation.users::publishRandomApplication);
        if (engine.chance("moment", 0.5)) {
            long soon = engine.span("moment", 300, 2_000);
            long more = engine.span("moment", 500, 6_000);
            engine.after(soon, cluster.name + " is deaf", () -> {
                if (world.faults()) {
                    cluster.stallCommands(nanos - soon + more);
                }
            });
        }
    }

    private void open(SimMemberCluster cluster) {
        if (world.faults()) {
            federation.operators.open(cluster.name);
        }
    }
}
