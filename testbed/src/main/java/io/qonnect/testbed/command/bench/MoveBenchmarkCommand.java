package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.testbed.bench.moves.MoveBenchmark;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "moves",
        header = "Count faults while Jobs and an Ingress move",
        description = {
            "Moves an application with a CronJob, a store that its own Job fills, and an Ingress between clusters with real nodes."
                    + " Counts runs that were doubled, skipped or cut, and requests that failed at the entry. Needs traefik."
                    + " Uses the federation that `up` left running, else starts one."
        },
        footer = {"", "Example:", "  qonnect bench moves --moves 6"})
final class MoveBenchmarkCommand implements Callable<Integer> {
    @Option(
            names = "--moves",
            paramLabel = "N",
            defaultValue = "50",
            description = "How many; default ${DEFAULT-VALUE}.")
    int moves;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "50",
            description = "Requests per second; default ${DEFAULT-VALUE}.")
    int rate;

    @Option(
            names = "--entry",
            paramLabel = "POLICY",
            defaultValue = "Stays",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}. Follows needs external-dns.")
    EntrySpec.Policy entry = EntrySpec.Policy.Stays;

    @Mixin
    ContextFlag context = new ContextFlag();

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        if (moves < 1 || rate < 1 || rate > 1000) {
            throw RequestFailed.usage("--moves must be at least 1, and --rate from 1 to 1000.");
        }
        MoveBenchmark.Settings settings = new MoveBenchmark.Settings(moves, rate, entry);
        runner.federation.requireRealClusters();
        MoveBenchmark.checkInstalled(settings);
        return runner.runOnAnyFederation(
                context.name, "moves", 3, target -> new MoveBenchmark(target, settings, runner::printLine).run());
    }
}
