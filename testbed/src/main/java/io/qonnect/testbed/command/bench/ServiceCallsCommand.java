package io.qonnect.testbed.command.bench;

import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures whether calls to a Service name still reach the called component when it moves, on clusters with real nodes.
 */
@Command(
        name = "calls",
        header = "Count failed calls while components move",
        description = {
            "Asks for the pages of some Bookinfos without placeholders while details, reviews and ratings are moved between clusters with real nodes:"
                    + " first in one pod network, then over node ports. At last a provider's pod is deleted, one is killed, then its cluster."
        },
        footer = {"", "Example:", "  qonnect bench calls --moves 12"})
final class ServiceCallsCommand implements Callable<Integer> {
    private static final List<String> PROVIDERS = List.of("ratings", "reviews", "details");

    @Option(
            names = "--moves",
            paramLabel = "N",
            defaultValue = "100",
            description = "How many on each network path; default 100.")
    int moves;

    @Option(
            names = "--applications",
            paramLabel = "N",
            defaultValue = "6",
            description = "How many Bookinfos there are; default 6.")
    int applications;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "36",
            description = "Pages per second of all together, three calls each; default 36.")
    int rate;

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        UserImpactBenchmark.check(moves, applications, rate);
        runner.federation.requireRealClusters();
        return runner.runOnDedicatedFederation(
                "calls", 3, 1, own -> measure(own.running().federation()));
    }

    private Map<String, Object> measure(Federation federation) throws InterruptedException {
        try (UserImpactBenchmark trials = new UserImpactBenchmark(
                federation, "examples/connected/application.yaml", applications, rate, runner)) {
            moveAll(trials, "moves in one pod network");
            trials.fault(
                    "the clusters change to node ports",
                    () -> FederationTopicInitializer.prepare(
                            federation.bootstrapServers(),
                            federation.clusters().stream()
                                    .map(cluster -> cluster.realRegistration(false))
                                    .toList()));
            moveAll(trials, "moves over node ports");
            BookinfoMoveDriver first = trials.first();
            trials.fault("a provider's pod is deleted", () -> first.deletePods("ratings"));
            trials.fault("a provider's pod is killed", () -> first.killPods("details"));
            trials.keepOnly(first);
            first.moveTo("details", Tier.fog);
            first.moveTo("reviews", Tier.fog);
            first.moveTo("ratings", Tier.edge);
            trials.fault("a provider's cluster is killed", () -> federation.killCluster(first.clusterOf(Tier.edge)));
            return trials.finish();
        }
    }

    private void moveAll(UserImpactBenchmark trials, String what) throws InterruptedException {
        trials.row(
                what,
                trials.move(
                        moves,
                        (trial, move) -> trial.move(
                                PROVIDERS.get(move % PROVIDERS.size()),
                                move / PROVIDERS.size(),
                                NewCopyFailureMode.WORKS)));
    }
}
