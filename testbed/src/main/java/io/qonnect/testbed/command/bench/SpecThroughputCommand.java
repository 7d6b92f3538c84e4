package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.bench.SpecThroughputBenchmark;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "specs",
        header = "Find the highest rate of new applications",
        description = {
            "Raises the rate of new applications in steps until the p99 from publishing to the effective decision exceeds a"
                    + " limit, and reports the highest rate that was sustained. Each step's applications are removed before"
                    + " the next. Uses the federation that `up` left running, else starts one."
        },
        footer = {"", "Example:", "  qonnect bench specs --clusters sim --components 4 --report report.json"})
final class SpecThroughputCommand implements Callable<Integer> {
    @Option(
            names = "--components",
            paramLabel = "N",
            defaultValue = "4",
            description = "Components of each application; default ${DEFAULT-VALUE}.")
    int components;

    @Option(
            names = "--start",
            paramLabel = "N",
            defaultValue = "50",
            description = "Applications per second of the first step; default ${DEFAULT-VALUE}.")
    double start;

    @Option(
            names = "--factor",
            paramLabel = "X",
            defaultValue = "1.5",
            description = "Factor between the rates of two steps; default ${DEFAULT-VALUE}.")
    double factor;

    @Option(
            names = "--most",
            paramLabel = "N",
            defaultValue = "2000",
            description = "Highest rate; default ${DEFAULT-VALUE}.")
    double max;

    @Option(
            names = "--hold",
            paramLabel = "SECONDS",
            defaultValue = "5",
            description = "How long each step is measured, after 2 s that are not; default ${DEFAULT-VALUE}.")
    int hold;

    @Option(
            names = "--limit",
            paramLabel = "MILLIS",
            defaultValue = "250",
            description = "Upper limit for the p99; default ${DEFAULT-VALUE}.")
    double limit;

    @Option(names = "--warmup", paramLabel = "N", defaultValue = "3000", description = MeasurementRunner.WARM_UP)
    int warmup;

    @Mixin
    ContextFlag context = new ContextFlag();

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        boolean inOrder = components >= 1 && start > 0 && factor > 1 && max >= start && hold >= 1 && warmup >= 0;
        if (!inOrder) {
            throw RequestFailed.usage(
                    "--components and --hold must be at least 1, --warmup at least 0, --start above 0,"
                            + " --factor above 1, --most at least --start.");
        }
        SpecThroughputBenchmark.Settings settings =
                new SpecThroughputBenchmark.Settings(components, start, factor, max, 2, hold, limit, warmup);
        return runner.runOnAnyFederation(
                context.name,
                "specs",
                MeasurementRunner.ALL_TIERS,
                target -> new SpecThroughputBenchmark(target, settings, runner::printLine).run());
    }
}
