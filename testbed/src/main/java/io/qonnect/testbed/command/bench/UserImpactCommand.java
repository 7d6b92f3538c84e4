package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.QonnectPodProcess;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.RealNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what users notice of moves and faults, on clusters with real nodes. */
@Command(
        name = "users",
        header = "Count failed requests during moves and faults",
        description = {
            "Asks for the pages of some Bookinfos at a steady rate while their components are moved between clusters with real nodes, half of"
                    + " them to where they fail in one way or another; then while a cluster is cut off, a node is drained, its"
                    + " kubelet and containerd are restarted, and its disk is full. Prints what users saw of each."
        },
        footer = {"", "Example:", "  qonnect bench users --moves 20 --cut-off 60"})
final class UserImpactCommand implements Callable<Integer> {
    @Option(names = "--moves", paramLabel = "N", defaultValue = "200", description = "How many; default 200.")
    int moves;

    @Option(
            names = "--applications",
            paramLabel = "N",
            defaultValue = "8",
            description = "How many Bookinfos there are, each with one move at a time; default 8.")
    int applications;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "50",
            description = "Requests per second, of all applications together; default 50.")
    int rate;

    @Option(
            names = "--cut-off",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "For how long a cluster is cut off; default 300. 0: none of the faults.")
    int cutOff;

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        UserImpactBenchmark.check(moves, applications, rate);
        if (cutOff < 0) {
            throw RequestFailed.usage("--cut-off must not be negative.");
        }
        runner.federation.requireRealClusters();
        return runner.runOnDedicatedFederation(
                "users", 3, 1, own -> measure(own.running().federation()));
    }

    private Map<String, Object> measure(Federation federation) throws InterruptedException {
        try (UserImpactBenchmark trials = new UserImpactBenchmark(
                federation, "examples/bookinfo/application-anywhere.yaml", applications, rate, runner)) {
            trials
                    .move(
                            moves,
                            (trial, move) -> trial.move(
                                    move / 2 + move / 24,
                                    move % 2 == 0 ? NewCopyFailureMode.WORKS : NewCopyFailureMode.failing(move / 2)))
                    .stream()
                    .collect(Collectors.groupingBy(
                            BookinfoMoveDriver.MoveResult::successor, TreeMap::new, Collectors.toList()))
                    .forEach((successor, all) -> trials.row("moves to a copy that " + successor.text(), all));
            if (cutOff > 0) {
                faults(federation, trials);
            }
            return trials.finish();
        }
    }

    private void faults(Federation federation, UserImpactBenchmark trials) {
        RealCluster cluster = federation.real().cluster("cloud-performance");
        QonnectPodProcess agent = federation.real().pod("agent-" + cluster.name());
        RealNode node =
                cluster.node(agent.pod().orElseThrow().at("/spec/nodeName").asText());
        trials.fault("the agent's node is drained", () -> {
            cluster.drain(node.name());
            agent.awaitReady();
            cluster.uncordon(node.name());
        });
        trials.fault("the agent is killed", () -> {
            agent.kill();
            agent.awaitReady();
        });
        trials.fault("a kubelet is restarted", () -> {
            node.stopKubelet();
            pause(5);
            node.startKubelet();
        });
        trials.fault("containerd is restarted", node::restartContainerd);
        trials.fault("the disk of a node is full for 60 s", () -> {
            node.fillDisk();
            pause(60);
            node.freeDisk();
        });
        trials.fault("a cluster is cut off for " + cutOff + " s", () -> {
            cluster.cutOff();
            pause(cutOff);
            cluster.reconnect();
        });
    }

    private static void pause(int seconds) {
        try {
            TimeUnit.SECONDS.sleep(seconds);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw RequestFailed.notAccepted("interrupted");
        }
    }
}
