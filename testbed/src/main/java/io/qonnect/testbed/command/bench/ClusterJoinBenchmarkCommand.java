package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.bench.ApplyLatencyBenchmark;
import io.qonnect.testbed.bench.ClusterJoinBenchmark;
import io.qonnect.testbed.federation.ClusterKind;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "join",
        header = "Measure latency while clusters join",
        description = {
            "Measures from publishing to applying at a steady rate, first alone, then while simulated clusters join one"
                    + " after another and are removed again. The applications exclude these clusters."
        },
        footer = {"", "Example:", "  qonnect bench join --count 10 --rate 50 --clusters sim"})
final class ClusterJoinBenchmarkCommand implements Callable<Integer> {
    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "10",
            description = "How many clusters join; default ${DEFAULT-VALUE}.")
    int count;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "50",
            description = "Applications per second; default ${DEFAULT-VALUE}.")
    double rate;

    @Option(
            names = "--applications",
            paramLabel = "N",
            defaultValue = "500",
            description = "Applications measured before clusters join; default ${DEFAULT-VALUE}.")
    int applications;

    @Option(names = "--warmup", paramLabel = "N", defaultValue = "3000", description = MeasurementRunner.WARM_UP)
    int warmup;

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        if (count < 1 || !(rate > 0 && rate <= 10_000) || applications < 1 || warmup < 0) {
            throw RequestFailed.usage("--count and --applications must be at least 1, --rate above 0 and at most 10000,"
                    + " --warmup at least 0.");
        }
        if (runner.federation.options(Path.of(""), hint -> {}).clusterKind() != ClusterKind.sim) {
            throw RequestFailed.usage("Only simulated clusters join here: give --clusters sim.");
        }
        ApplyLatencyBenchmark.Settings settings = new ApplyLatencyBenchmark.Settings(rate, applications, warmup);
        return runner.runOnDedicatedFederation("join", MeasurementRunner.ALL_TIERS, 1, own -> {
            try (SimulatedJoiningClusters newcomers = SimulatedJoiningClusters.start(own.running(), count)) {
                return new ClusterJoinBenchmark(own.target(), newcomers, settings, runner::printLine).run();
            }
        });
    }
}
