package io.qonnect.testbed.command.bench;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.testbed.bench.sites.SiteScalingBenchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code qonnect bench sites}, which measures what a component at hundreds of sites costs. */
@Command(
        name = "sites",
        header = "Measure planning for many sites",
        description =
                "Places a component at many sites, and measures the bytes and the time of planning. Then takes a fifth of the"
                        + " sites offline for three days, and counts the decisions. Runs the production cores in this process, in"
                        + " simulated time, with modelled agents and without Kafka.",
        footer = {"", "Example:", "  qonnect bench sites --members 500"})
final class SiteScalingCommand extends BaseCommand {
    private static final int MIN_SITES = 5;
    private static final int MAX_SITES = 1_000;

    @Option(names = "--members", paramLabel = "N", description = "Number of sites; default 500.")
    int members = 500;

    @Override
    public Integer call() {
        if (members < MIN_SITES || members > MAX_SITES) {
            throw RequestFailed.usage(
                    "--members is " + members + "; it must be from " + MIN_SITES + " to " + MAX_SITES + ".");
        }
        Console console = console();
        console.raw(
                DisplayFormatter.json(new SiteScalingBenchmark(members, line -> console.message("  " + line)).run()));
        return ExitCode.OK;
    }
}
