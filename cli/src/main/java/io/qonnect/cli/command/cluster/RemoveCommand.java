package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RegistrationWriter;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.view.ClusterDrainStatus;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.OperationProgress;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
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
        description = {
            "Takes a cluster out of the federation. Refused while copies are there: drain it first.",
            "--forget is for a cluster that is gone for good: its copies count as removed and its data as"
                    + " lost, and nothing there is managed if it returns. To confirm, type its name."
        },
        footer = {"", "Example:", "  qonnect remove fog-cost"})
public final class RemoveCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", converter = ClusterNameConverter.class, description = "The cluster.")
    String name = "";

    @Option(names = "--forget", description = "Give up the cluster's copies and data.")
    boolean forget;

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
        List<String> oldClaims = copies().oldClaimLines();
        // the lead must forget old claims too, or it would ask an agent that is gone to delete them
        if (mustForget(this::copies) || !oldClaims.isEmpty()) {
            forget(limit);
        }
        if (!oldClaims.isEmpty()) {
            console().message("Nothing deletes these old copies of data any more, so delete them by hand:");
            oldClaims.forEach(line -> console().message("  " + line));
        }
        if (RegistrationWriter.of(connection.view(ConnectionOptions.ViewTopic.Clusters), name)
                .revoked()) {
            // without a registration, the cluster's reports would count again, and `join` would let it back in
            var at = new ClusterRegistrationStore(connection).change(name, ClusterRegistration::asForgotten);
            console().data(name + " is removed, and its name stays revoked: " + at);
            console().message("Its last commands stay in " + Topics.commands(name) + " until you delete that topic.");
            return ExitCode.OK;
        }
        var at = new ClusterRegistrationStore(connection).remove(name);
        console().data(name + " is removed: " + ClusterRegistrationStore.position(at));
        console()
                .message("Stop its agent. Its topics stay: "
                        + Topics.ofCluster(name).stream().map(TopicSpec::name).collect(Collectors.joining(", ")) + ".");
        console().suggestNext("get clusters");
        return ExitCode.OK;
    }

    private ClusterDrainStatus copies() {
        FederationView view = connection.view(
                ConnectionOptions.ViewTopic.Clusters,
                ConnectionOptions.ViewTopic.Decisions,
                ConnectionOptions.ViewTopic.Profiles);
        RegistrationWriter.of(view, name);
        return ClusterDrainStatus.of(view, name);
    }

    /**
     * Returns whether the cluster has components or data that must be abandoned, and asks the user for confirmation if
     * it has. Checks again after the confirmation, since the cluster may have returned meanwhile.
     */
    boolean mustForget(Supplier<ClusterDrainStatus> now) {
        ClusterDrainStatus copies = now.get();
        if (copies.isEmpty()) {
            return false;
        }
        refuse(copies);
        console().message("To be forgotten on " + name + ":");
        copies.lines().forEach(l -> console().message("  " + l));
        confirm();
        ClusterDrainStatus left = now.get();
        if (left.isEmpty()) {
            return false;
        }
        refuse(left);
        return true;
    }

    private void refuse(ClusterDrainStatus copies) {
        List<String> sentences = new ArrayList<>(copies.lines());
        if (copies.onlyData()) {
            if (!forget) {
                sentences.add(0, name + " is not removed: data is there.");
                sentences.add("It goes when its component or its application is deleted. To leave it there for ever: "
                        + console().commands().of("remove " + name + " --forget"));
                throw RequestFailed.notAccepted(sentences);
            }
        } else {
            refuseCopies(copies, sentences);
        }
    }

    private void refuseCopies(ClusterDrainStatus copies, List<String> sentences) {
        if (!forget) {
            sentences.add(0, name + " is not removed: copies are there.");
            copies.siteWarning().map(Warning::text).ifPresent(sentences::add);
            sentences.add("Next: " + console().commands().of("drain " + name + " --wait"));
            throw RequestFailed.notAccepted(sentences);
        }
        if (!copies.canAllBeForgotten()) {
            sentences.add(
                    0,
                    name
                            + " is not removed: only copies can be forgotten that are Retired, or Stranded and"
                            + " either exclusive, finished or with data.");
            sentences.add("Other Stranded copies wait for a cluster that can take them; see: "
                    + console().commands().of("drain " + name + " --wait"));
            throw RequestFailed.notAccepted(sentences);
        }
        if (copies.ready()) {
            sentences.add(
                    0,
                    name + " is not removed: its agent is heard, "
                            + (copies.siteWarning().isPresent() || copies.holdsData()
                                    ? "so drain it first."
                                    : "and will remove the Retired copies."));
            throw RequestFailed.notAccepted(sentences);
        }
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

    private void forget(Duration limit) {
        new ClusterRegistrationStore(connection).change(name, ClusterRegistration::asForgotten);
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
