package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.command.options.WaitLimit;
import io.qonnect.cli.command.options.WaitOptions;
import io.qonnect.client.changes.operation.DrainCluster;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.status.progress.VisibleDrainProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        header = "Move components off a cluster",
        description = {
            "Moves all components off a cluster, and places nothing new on it until you run `uncordon`.",
            "A component serves there until its new copy is available and its callers use it. A component"
                    + " that fits nowhere else stays, and running Jobs are left to finish. A component that runs at"
                    + " every site (clusters: All) is stopped there, not moved. A component with `data` takes its"
                    + " data along, and is stopped for a while.",
            "Exit code 0 means that the cluster is empty. Exit code 4 means that copies or PVCs are left,"
                    + " and the output says why."
        },
        footer = {"", "Example:", "  qonnect drain fog-cost --wait --timeout 10m"})
public final class DrainCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", converter = ClusterNameConverter.class, description = "The cluster.")
    public String name = "";

    @Option(
            names = "--force",
            description =
                    "End running Jobs instead of waiting for them, and also move components that a pause or an unfinished change holds back. A Job begins again in its next cluster; a run of a CronJob does not.")
    boolean force;

    @Mixin
    WaitOptions waiting = new WaitOptions();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        WaitLimit limit = waiting.limit(view -> VisibleDrainProgress.awaitsData(view, name));
        var at = connection.run(new DrainCluster(name, force));
        console().data(name + " drains: it gets nothing new until you uncordon it. Recorded: " + at);
        OperationProgress end = waiting.waits()
                ? ProgressWaiter.until(connection, console(), limit, List.of(), this::drainProgress)
                : drainProgress(connection.view(ViewTopic.Decisions, ViewTopic.Profiles, ViewTopic.Reports));
        end.sentences().forEach(console()::data);
        switch (end.outcome()) {
            case Done -> {
                console().suggestNext("uncordon " + name + "        # after maintenance");
                console().suggestNext("remove " + name + "        # if it leaves for good");
            }
            case Waiting -> console().suggestNext("drain " + name + " --wait        # says how far it is");
            case OpenOnLostCluster -> printNotReadyAdvice();
            case DataLeft -> printDataLeftAdvice();
            default -> printStuckAdvice();
        }
        return ProgressWaiter.exitCode(end.outcome());
    }

    private OperationProgress drainProgress(FederationView view) {
        return VisibleDrainProgress.of(view, name);
    }

    private void printStuckAdvice() {
        console()
                .message(
                        "These copies stay here, and move as soon as another cluster can take them and nothing holds them.");
        console().suggestNext("uncordon " + name + "        # ends the drain");
    }

    private void printDataLeftAdvice() {
        console()
                .message(
                        "This data is nowhere else, so keep the cluster's machines or copy what you need. It is deleted"
                                + " with its component or its application.");
        console().suggestNext("remove " + name + " --forget        # gives it up instead");
    }

    private void printNotReadyAdvice() {
        console().message("The cluster is not ready. Its agent removes the remaining copies as soon as it can.");
        console().suggestNext("remove " + name + " --forget        # if it is gone for good");
    }
}
