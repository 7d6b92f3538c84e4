package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.bench.faults.ServerLossBenchmark;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code qonnect bench serverloss}, which kills Kafka, etcd and Streams servers under load. */
@Command(
        name = "serverloss",
        header = "Kill a broker, an etcd server and a Streams instance",
        description =
                "Starts three brokers, etcd servers and Streams instances, and kills one of each while applications"
                        + " are published; counts the lost ones and measures the longest pause.",
        footer = {"", "Example:", "  qonnect bench serverloss --clusters sim --members 3 --rate 20"})
final class ServerLossCommand implements Callable<Integer> {
    @Option(names = "--rate", paramLabel = "N", description = "Applications per second; default ${DEFAULT-VALUE}.")
    double rate = 20;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of each phase; default ${DEFAULT-VALUE}.")
    int seconds = 15;

    @Option(names = "--runs", paramLabel = "N", description = "How often; default 1. Three runs kill every server.")
    int runs = 1;

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        if (!(rate > 0 && rate <= 10_000) || seconds < 1 || runs < 1) {
            throw RequestFailed.usage("--rate must be above 0 and at most 10000, --seconds and --runs at least 1.");
        }
        runner.federation.requireReplicas();
        return runner.runOnDedicatedFederation(
                "serverloss",
                MeasurementRunner.ALL_TIERS,
                1,
                own -> new ServerLossBenchmark(own.target(), own.faults(), rate, seconds, runner::printLine).run(runs));
    }
}
