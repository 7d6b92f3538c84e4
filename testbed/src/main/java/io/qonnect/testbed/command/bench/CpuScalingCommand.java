package io.qonnect.testbed.command.bench;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.testbed.bench.growth.CpuScalingBenchmark;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code qonnect bench growth}, which measures how CPU time grows with the number of clusters and
 * applications.
 */
@Command(
        name = "growth",
        header = "Measure CPU time as a federation grows",
        description =
                "Measures the CPU time of one application spec, one heartbeat and one reading as a federation grows. Runs the"
                        + " production cores in this process, with modelled agents and without Kafka.",
        footer = {"", "Example:", "  qonnect bench growth --members 10,100 --applications 100,1000"})
final class CpuScalingCommand extends BaseCommand {
    @Option(
            names = "--members",
            paramLabel = "N",
            split = ",",
            description = "Numbers of clusters; default 10,100,1000.")
    List<Integer> members = List.of(10, 100, 1_000);

    @Option(
            names = "--applications",
            paramLabel = "N",
            split = ",",
            description = "Numbers of applications; default 100,1000,10000.")
    List<Integer> applications = List.of(100, 1_000, 10_000);

    @Option(names = "--nodes", paramLabel = "N", description = "Nodes in each cluster, from 1 to 5000; default 1.")
    int nodes = 1;

    @Override
    public Integer call() {
        int previous = 0;
        for (int count : applications) {
            if (count - previous < CpuScalingBenchmark.WISHES) {
                throw RequestFailed.usage(
                        "--applications must ascend in steps of at least " + CpuScalingBenchmark.WISHES + ".");
            }
            previous = count;
        }
        if (Collections.min(members) < MeasurementRunner.ALL_TIERS) {
            throw RequestFailed.usage("--members must be at least 3, one for each tier.");
        }
        if (nodes < 1 || nodes > 5000) {
            throw RequestFailed.usage("--nodes must be from 1 to 5000.");
        }
        Console console = console();
        console.raw(DisplayFormatter.json(
                new CpuScalingBenchmark(nodes, line -> console.message("  " + line)).run(members, applications)));
        return ExitCode.OK;
    }
}
