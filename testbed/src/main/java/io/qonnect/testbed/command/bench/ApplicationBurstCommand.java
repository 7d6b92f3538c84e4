package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.bench.ApplicationBurstBenchmark;
import io.qonnect.testbed.bench.load.BookinfoWorkload;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.load.Workload;
import io.qonnect.testbed.federation.Distribution;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "burst",
        header = "Publish many applications at once",
        description = {
            "Publishes many applications at once; measures until all their objects exist and until all are available, and the CPU time of QONNECT, Kafka, etcd and members. Then deletes all of them at once"
                    + " and measures until nothing is left, namespaces included.",
            "Exit code 3 when not all became available or something is left. Uses the federation that `up` left running,"
                    + " else starts one."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect bench burst --count 500 --clusters kube",
            "  qonnect bench burst --count 200 --clusters kube --app bookinfo"
        })
final class ApplicationBurstCommand implements Callable<Integer> {
    /** The kind of application to publish. */
    enum App {
        /** One Deployment with one replica. */
        small,
        /** The Bookinfo example, which has four components. The applications cycle through the example's objectives. */
        bookinfo
    }

    @Option(names = "--count", paramLabel = "N", defaultValue = "500", description = "How many; default 500.")
    int count;

    @Option(
            names = "--app",
            paramLabel = "APP",
            defaultValue = "small",
            description =
                    "small (one Deployment) or bookinfo (the example, with each of its weights in turn); default small.")
    App app = App.small;

    @Mixin
    ContextFlag context = new ContextFlag();

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        if (count < 1) {
            throw RequestFailed.usage("--count must be at least 1.");
        }
        return runner.runOnAnyFederation(
                context.name,
                "burst",
                MeasurementRunner.ALL_TIERS,
                target -> new ApplicationBurstBenchmark(target, workload(), count, runner::printLine).run());
    }

    private Workload workload() {
        return app == App.small ? SmallAppWorkload.fresh(1) : bookinfos();
    }

    static BookinfoWorkload bookinfos() {
        return BookinfoWorkload.of(
                Distribution.find().home().resolve("examples").resolve("bookinfo"));
    }
}
