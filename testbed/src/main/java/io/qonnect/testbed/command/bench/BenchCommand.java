package io.qonnect.testbed.command.bench;

import io.qonnect.cli.command.TestbedCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.bench.ApplyLatencyBenchmark;
import io.qonnect.testbed.bench.PriceUpdateBenchmark;
import io.qonnect.testbed.bench.faults.FailoverBenchmark;
import io.qonnect.testbed.bench.faults.LeadLossBenchmark;
import io.qonnect.testbed.bench.faults.OutageBenchmark;
import io.qonnect.testbed.bench.faults.RecoveryBenchmark;
import io.qonnect.testbed.bench.faults.StreamsLossBenchmark;
import io.qonnect.testbed.bench.load.BookinfoWorkload;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs measurements on a federation. */
@Command(
        subcommands = {
            ApplicationBurstCommand.class,
            SpecThroughputCommand.class,
            AgentFootprintCommand.class,
            ClusterJoinBenchmarkCommand.class,
            UserImpactCommand.class,
            ServiceCallsCommand.class,
            MoveBenchmarkCommand.class,
            CpuScalingCommand.class,
            SiteScalingCommand.class,
            ServerLossCommand.class,
            WhatIfAccuracyCommand.class
        },
        footer = {
            "",
            "Examples:",
            "  qonnect bench publish-to-applied --rate 10 --count 500 --report report.json",
            "  qonnect bench failover --runs 10"
        })
public final class BenchCommand extends TestbedCommand.Bench {
    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return ExitCode.USAGE;
    }

    @Command(
            name = "publish-to-applied",
            header = "Measure the time from publishing to applying",
            description = {
                "Publishes small applications (one Deployment of one replica) at a steady rate, without waiting for earlier ones, and measures until each Deployment exists in its member's API server."
                        + " Uses the federation that `up` left running, else starts one."
            },
            footer = {"", "Example:", "  qonnect bench publish-to-applied --rate 10 --count 500 --report report.json"})
    int publishToApplied(
            @Option(names = "--rate", paramLabel = "N", defaultValue = "10", description = "Per second.") double rate,
            @Option(names = "--count", paramLabel = "N", defaultValue = "500", description = "How many.") int count,
            @Option(
                            names = "--warmup",
                            paramLabel = "N",
                            defaultValue = "3000",
                            description = MeasurementRunner.WARM_UP)
                    int warmup,
            @Option(
                            names = "--secrets",
                            description =
                                    "Give every second application a Secret with two values and the others a ConfigMap, and compare them. In a federation that seals, the difference is the cost of sealing.")
                    boolean secrets,
            @Option(names = "--context", paramLabel = "NAME", description = "Use this running federation.") @Nullable
                    String context,
            @Mixin MeasurementRunner runner)
            throws InterruptedException {
        if (!(rate > 0 && rate <= 10_000) || count < 1 || warmup < 0) {
            throw RequestFailed.usage(
                    "--rate must be above 0 and at most 10000, --count at least 1, --warmup at least 0.");
        }
        ApplyLatencyBenchmark.Settings settings = new ApplyLatencyBenchmark.Settings(rate, count, warmup);
        return runner.runOnAnyFederation(
                context,
                "bench",
                MeasurementRunner.ALL_TIERS,
                target -> new ApplyLatencyBenchmark(
                                target,
                                settings,
                                secrets ? SmallAppWorkload.fresh(1).withSettings() : SmallAppWorkload.fresh(1),
                                runner::printLine)
                        .run());
    }

    @Command(
            name = "failover",
            header = "Measure the failover from a killed cluster",
            description = "Kills a cluster that runs twenty components; measures until all of them exist elsewhere.",
            footer = {"", "Example:", "  qonnect bench failover --runs 10 --report report.json"})
    int failover(
            @Option(names = "--runs", paramLabel = "N", defaultValue = "10", description = "How often.") int runs,
            @Mixin MeasurementRunner runner)
            throws InterruptedException {
        return runner.runOnDedicatedFederation(
                "failover",
                9,
                1,
                own -> new FailoverBenchmark(own.target(), own.faults(), runner::printLine).run(runs));
    }

    @Command(
            name = "leadloss",
            header = "Measure the takeover from a lost lead",
            description = "Ends the lead; measures until the next one's first decision is effective.",
            footer = {"", "Example:", "  qonnect bench leadloss --runs 10 --clean"})
    int leadLoss(
            @Option(names = "--runs", paramLabel = "N", defaultValue = "10", description = "How often.") int runs,
            @Option(names = "--clean", description = "Ask it to end (SIGTERM) instead of killing it.") boolean clean,
            @Mixin MeasurementRunner runner)
            throws InterruptedException {
        return runner.runOnDedicatedFederation(
                "leadloss",
                1,
                2,
                own -> new LeadLossBenchmark(own.target(), own.faults(), runner::printLine).run(runs, clean));
    }

    @Command(
            name = "streamsloss",
            header = "Measure the takeover from a lost Streams instance",
            description = "Kills one of the Streams instances; measures until every partition is scored again.",
            footer = {"", "Example:", "  qonnect bench streamsloss --runs 10"})
    int streamsLoss(
            @Option(names = "--runs", paramLabel = "N", defaultValue = "10", description = "How often.") int runs,
            @Mixin MeasurementRunner runner)
            throws InterruptedException {
        return runner.runOnDedicatedFederation(
                "streamsloss",
                1,
                1,
                own -> new StreamsLossBenchmark(own.target(), own.faults(), runner::printLine).run(runs));
    }

    @Command(
            name = "outage",
            header = "Measure resource use during an outage",
            description =
                    "Takes Kafka, etcd and all API servers away for a while; measures what QONNECT's processes cost meanwhile.",
            footer = {"", "Example:", "  qonnect bench outage --seconds 60 --report report.json"})
    int outage(
            @Option(names = "--seconds", paramLabel = "N", defaultValue = "60", description = "How long.") int seconds,
            @Mixin MeasurementRunner runner)
            throws InterruptedException {
        if (seconds < 1) {
            throw RequestFailed.usage("--seconds must be at least 1.");
        }
        return runner.runOnDedicatedFederation(
                "outage", 1, 1, own -> new OutageBenchmark(own.target(), own.faults(), runner::printLine).run(seconds));
    }

    @Command(
            name = "recovery",
            header = "Measure the recovery from many losses at once",
            description = {
                "Loses three clusters, the lead and a Streams instance while many components run, starts them again, and measures"
                        + " until each component is at rest. Then gives every command once more, which must change nothing."
            },
            footer = {"", "Example:", "  qonnect bench recovery --clusters sim --members 20 --applications 250"})
    int recovery(
            @Option(
                            names = "--applications",
                            paramLabel = "N",
                            defaultValue = "250",
                            description = "How many; default ${DEFAULT-VALUE}.")
                    int applications,
            @Option(
                            names = "--components",
                            paramLabel = "N",
                            defaultValue = "4",
                            description = "Components of each application; default ${DEFAULT-VALUE}.")
                    int components,
            @Mixin MeasurementRunner runner)
            throws InterruptedException {
        if (applications < 1 || components < 1) {
            throw RequestFailed.usage("--applications and --components must be at least 1.");
        }
        return runner.runOnDedicatedFederation(
                "recovery",
                MeasurementRunner.ALL_TIERS,
                2,
                own -> new RecoveryBenchmark(own.target(), own.faults(), applications, components, runner::printLine)
                        .run());
    }

    @Command(
            name = "readings",
            header = "Measure the cost of readings and a price reversal",
            description = {
                "Places Bookinfos that follow prices, and measures the bytes and the CPU time that one reading per second costs."
                        + " Then reverses the order of all prices, and measures until the last application has moved."
            },
            footer = {"", "Example:", "  qonnect bench readings --clusters sim --members 20 --profile default"})
    int readings(
            @Option(
                            names = "--applications",
                            paramLabel = "N",
                            defaultValue = "1000",
                            description = "How many; default ${DEFAULT-VALUE}.")
                    int applications,
            @Option(
                            names = "--window",
                            paramLabel = "SECONDS",
                            defaultValue = "60",
                            description =
                                    "Length of each of the three periods in which bytes and CPU time are counted; default ${DEFAULT-VALUE}.")
                    int window,
            @Mixin MeasurementRunner runner)
            throws InterruptedException {
        if (applications < 1 || window < 1) {
            throw RequestFailed.usage("--applications and --window must be at least 1.");
        }
        BookinfoWorkload bookinfos = ApplicationBurstCommand.bookinfos();
        return runner.runOnDedicatedFederation(
                "readings",
                2 * MeasurementRunner.ALL_TIERS,
                1,
                own -> new PriceUpdateBenchmark(
                                own.target(), bookinfos, applications, Duration.ofSeconds(window), runner::printLine)
                        .run());
    }
}
