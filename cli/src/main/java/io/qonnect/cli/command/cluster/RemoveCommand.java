package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.RemoveCluster;
import io.qonnect.client.kafka.ClusterTopicDeleter;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        header = "Remove a drained or lost cluster",
        description = {
            "Takes a cluster out of the federation. The command is refused while components run there, so"
                    + " drain the cluster first.",
            "Use --forget for a cluster that is gone for good. Its copies then count as removed and its"
                    + " data as lost, and nothing there is managed if it returns. To confirm, type its name."
        },
        footer = {"", "Example:", "  qonnect remove fog-cost"})
public final class RemoveCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", converter = ClusterNameConverter.class, description = "The cluster.")
    String name = "";

    @Option(names = "--forget", description = "Give up the cluster's copies and data.")
    boolean forget;

    @Option(
            names = "--delete-topics",
            description = "Delete its three Kafka topics too, also if it was removed earlier.")
    boolean deleteTopics;

    @Option(names = "--yes-i-mean", paramLabel = "NAME", description = "Confirm without a prompt.")
    @Nullable
    String confirmedName;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "30s",
            description = "How long to wait for the lead with --forget; default ${DEFAULT-VALUE}.")
    String timeout = "30s";

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        Duration limit = ArgumentParser.parseDuration("--timeout", timeout);
        if (deleteTopics && !connection.view(ViewTopic.Clusters).clusters().containsKey(name)) {
            return deleteTopicsOfFormerMember();
        }
        RemoveCluster remove = new RemoveCluster(name, forget);
        ClusterDrainStatus left =
                confirmed(() -> remove.prepare(connection.change()).change());
        List<String> oldClaims = left.oldClaimLines();
        // the lead must forget old claims too, or it would ask an agent that is gone to delete them
        if (!left.isEmpty() || !oldClaims.isEmpty()) {
            remove.giveUp(connection.change());
            awaitLead(limit);
        }
        if (!oldClaims.isEmpty()) {
            console().message("Nothing deletes these old copies of data any more, so delete them by hand:");
            oldClaims.forEach(line -> console().message("  " + line));
        }
        ChangeContext context = connection.change();
        var at = remove.send(context, left);
        if (remove.staysRevoked(context)) {
            console().data(name + " is removed, and its name stays revoked: " + at);
            if (deleteTopics) {
                return deleteTopics();
            }
            console().message("Its last commands stay in " + Topics.commands(name) + " until you delete that topic.");
            return ExitCode.OK;
        }

        console().data(name + " is removed: " + at);
        if (deleteTopics) {
            console().message("Stop its agent.");
            return deleteTopics();
        }
        console()
                .message("Stop its agent. Its topics stay: "
                        + Topics.ofCluster(name).stream().map(TopicSpec::name).collect(Collectors.joining(", ")) + ".");
        console().suggestNext("get clusters");
        return ExitCode.OK;
    }

    /** Refuses while the lead has copies there, as it has when a registration is unreadable or was deleted by hand. */
    private int deleteTopicsOfFormerMember() {
        FederationView view = connection.view(ViewTopic.Clusters, ViewTopic.Decisions, ViewTopic.Profiles);
        new RemoveCluster(name, false)
                .requireRemovable(ClusterDrainStatus.of(view, name), console().commands());
        return deleteTopics();
    }

    private int deleteTopics() {
        List<String> deleted = ClusterTopicDeleter.delete(connection.kafka(), name);
        console().data(deleted.isEmpty() ? name + " has no topics." : "Deleted: " + String.join(", ", deleted));
        return ExitCode.OK;
    }

    /**
     * Returns what must be given up in the cluster, and asks the user to confirm unless that is nothing. Checks again after the confirmation, since the cluster may have returned meanwhile.
     */
    ClusterDrainStatus confirmed(Supplier<ClusterDrainStatus> checked) {
        ClusterDrainStatus copies = checked.get();
        if (copies.isEmpty()) {
            return copies;
        }
        console().message("To be forgotten on " + name + ":");
        copies.lines().forEach(l -> console().message("  " + l));
        confirm();
        return checked.get();
    }

    private void confirm() {
        String confirmation = confirmedName;
        if (confirmation == null) {
            console().message("If " + name + " comes back, nothing will remove these. Type its name to go on:");
            confirmation = readConfirmation();
        }
        if (!name.equals(confirmation)) {
            throw RequestFailed.refused("\"" + confirmation + "\" is not \"" + name + "\"; nothing was done.");
        }
    }

    private static String readConfirmation() {
        try {
            String line = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
            return line == null ? "" : line.strip();
        } catch (IOException e) {
            throw RequestFailed.notAccepted("Standard input cannot be read; give --yes-i-mean. Nothing was done.");
        }
    }

    private void awaitLead(Duration limit) {
        String retryHint = name + " is still registered; run the same again.";
        ProgressWaiter.until(connection, console(), limit, retryHint, view -> {
            ClusterDrainStatus left = ClusterDrainStatus.of(view, name);
            List<String> lines = Stream.concat(left.lines().stream(), left.oldClaimLines().stream())
                    .toList();
            return OperationProgress.of(
                    lines.isEmpty() ? OperationProgress.Outcome.Done : OperationProgress.Outcome.Waiting, lines);
        });
    }
}
