package io.qonnect.testbed.simulation.load;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.truth.TrueCluster;
import io.qonnect.testbed.simulation.truth.TrueComponent;
import io.qonnect.testbed.simulation.truth.TruePool;
import io.qonnect.testbed.simulation.truth.World;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The agent of a {@link TrueCluster}. It carries out commands, and reports nodes and pods when they change. */
final class LoadAgent {
    private static final long GIBIBYTE = 1L << 30;

    private final TrueCluster cluster;
    private final World world;
    private final ModelledControlPlane plane;
    private final Map<ComponentKey, Copy> commands = new TreeMap<>();
    private final Map<ComponentKey, ComponentReport> reportedCopies = new TreeMap<>();
    private Map<String, NodeReport> reportedNodes = Map.of();
    private long sequence;
    private boolean newCommand;

    LoadAgent(TrueCluster cluster, World world, ModelledControlPlane plane) {
        this.cluster = cluster;
        this.world = world;
        this.plane = plane;
    }

    void onCommand(ComponentKey component, Copy copy) {
        commands.put(component, copy);
        newCommand = true;
    }

    /** Whether a command has arrived since the agent last worked. */
    boolean hasNewCommand() {
        return newCommand;
    }

    void work() {
        newCommand = false;
        if (world.scenario().isDown(cluster.name(), world.second())) {
            return;
        }
        commands.forEach(this::execute);
        commands.values().removeIf(copy -> !copy.state().runs());
        reportNodes();
        Heartbeat heartbeat =
                Heartbeat.builder(world.scenario().tickSeconds() * 1000L).build();
        plane.report(cluster.name(), Report.HEARTBEAT_KEY, Report.of("agent", ++sequence, heartbeat));
    }

    private void execute(ComponentKey key, Copy copy) {
        TrueComponent component = world.component(key.toString());
        boolean runs = copy.state().runs();
        world.setRunning(component, cluster.name(), runs);
        int pods = runs ? component.podsAt(world.second()) : 0;
        Resources pod = new Resources(
                Math.round(component.podCores() * 1000), Math.round(component.podGibibytes() * GIBIBYTE), 0, 1);
        CopyCondition condition = runs ? CopyCondition.Available : CopyCondition.Gone;
        ComponentReport report = ComponentReport.builder(key, copy.stamp(), copy.generation(), condition)
                .podsScheduled(runs)
                .readyReplicas(pods)
                .wantedReplicas(pods)
                .build()
                .withCondition(condition, runs && pods == 0)
                .withRequests(runs ? pod.times(pods) : null);
        if (!report.equals(reportedCopies.put(key, report))) {
            plane.report(cluster.name(), Report.COMPONENT_KEY + key, Report.of("agent", ++sequence, report));
        }
    }

    private void reportNodes() {
        Map<String, NodeReport> nodes = new TreeMap<>();
        Resources size = new Resources(
                cluster.node().cores() * 1000L, cluster.node().gibibytes() * GIBIBYTE, 100 * GIBIBYTE, 110);
        for (TruePool pool : cluster.pools()) {
            World.PoolLoad load = world.load(cluster, pool);
            Resources requested = new Resources(
                    Math.round(load.cores() * 1000 / load.nodes()),
                    Math.round(load.gibibytes() * GIBIBYTE / load.nodes()),
                    0,
                    10);
            for (int i = 0; i < load.nodes(); i++) {
                String name = pool.kind().name().toLowerCase(Locale.ROOT) + "-" + i;
                nodes.put(
                        name,
                        NodeReport.builder(name)
                                .schedulable(pool.kind() != TruePool.Kind.gpu)
                                .allocatable(size)
                                .requested(requested)
                                .labels(DocumentFactory.labels(pool))
                                .build());
            }
        }
        nodes.values().stream()
                .filter(node -> !node.equals(reportedNodes.get(node.name())))
                .forEach(this::report);
        reportedNodes.keySet().stream()
                .filter(name -> !nodes.containsKey(name))
                .forEach(name -> report(NodeReport.builder(name)
                        .present(false)
                        .ready(false)
                        .schedulable(false)
                        .allocatable(Resources.ZERO)
                        .requested(Resources.ZERO)
                        .build()));
        reportedNodes = nodes;
    }

    private void report(NodeReport node) {
        plane.report(cluster.name(), Report.NODE_KEY + node.name(), Report.of("agent", ++sequence, node));
    }
}
