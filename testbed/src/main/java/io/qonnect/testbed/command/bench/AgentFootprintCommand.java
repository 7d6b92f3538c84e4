package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.bench.AgentFootprintBenchmark;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "agent",
        header = "Measure the memory and idle CPU time of the processes",
        description = {
            "Memory (RSS, PSS) and idle CPU time of one agent and the central processes, by the number of applications. Uses the"
                    + " federation that `up` left running, else starts one."
        },
        footer = {"", "Example:", "  qonnect bench agent --clusters sim --members 1 --applications 0,100,1000"})
final class AgentFootprintCommand implements Callable<Integer> {
    @Option(
            names = "--applications",
            paramLabel = "N",
            split = ",",
            defaultValue = "0,100,1000",
            description = "Numbers of applications on the cluster, in ascending order; default ${DEFAULT-VALUE}.")
    List<Integer> applications = List.of();

    @Option(
            names = "--settle",
            paramLabel = "SECONDS",
            defaultValue = "15",
            description = "Pause between all being available and the measurement; default ${DEFAULT-VALUE}.")
    int settle;

    @Option(
            names = "--window",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "Period over which CPU time is counted; default ${DEFAULT-VALUE}.")
    int window;

    @Mixin
    ContextFlag context = new ContextFlag();

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        boolean ascending = applications.stream().sorted().toList().equals(applications);
        if (!ascending || applications.get(0) < 0 || settle < 0 || window < 1) {
            throw RequestFailed.usage(
                    "--applications must ascend from 0 or above, --settle must be at least 0, --window"
                            + " at least 1.");
        }
        AgentFootprintBenchmark.Settings settings = new AgentFootprintBenchmark.Settings(applications, settle, window);
        return runner.runOnAnyFederation(
                context.name,
                "agent",
                1,
                target -> new AgentFootprintBenchmark(target, settings, runner::printLine).run());
    }
}
