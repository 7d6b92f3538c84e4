package io.qonnect.cli.command.admin;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.backup.RestorePlan;
import io.qonnect.client.backup.RestorePreconditions;
import io.qonnect.client.kafka.BackupRestorer;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "restore",
        header = "Restore a backup into a new Kafka",
        description = {
            "Restores a backup into a new Kafka: registers the clusters, waits until their agents have reported what runs, then publishes the applications, which stay where they are.",
            "Clusters and applications that Kafka knows already are left alone. Deleted applications stay deleted, unless --app names them.",
            "A backup with sealed Secrets is restored only if the federation has their keys."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect restore -f federation.jsonl",
            "  qonnect restore -f federation.jsonl --app shop   # deleted by mistake"
        })
public final class RestoreCommand extends BaseCommand {
    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "The output of `backup`; - for standard input.")
    String file = "";

    @Option(
            names = "--app",
            paramLabel = "APP",
            split = ",",
            description = "Restore only this application, even if it was deleted after the backup; repeatable.")
    List<String> apps = new ArrayList<>();

    @Option(
            names = "--without",
            paramLabel = "CLUSTER",
            split = ",",
            description =
                    "Do not wait for this cluster. What runs there is started elsewhere, except components with `data`.")
    List<String> without = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "5m",
            description = "Wait at most this long for the agents; default ${DEFAULT-VALUE}.")
    String timeout = "";

    @Option(
            names = "--skip-missing-keys",
            description =
                    "Leave out the applications whose Secrets need a key that the federation lacks, and restore the others.")
    boolean skipMissingKeys;

    @Option(
            names = "--allow-empty-data",
            description =
                    "Also restore applications whose `data` no cluster reports, or that have PVCs which the backup lacks. Components may start on empty PVCs, and newer PVCs are deleted.")
    boolean allowEmptyData;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        Duration waitTimeout = ArgumentParser.parseDuration("--timeout", timeout);
        List<AppKey> named = apps.stream().map(ArgumentParser::app).toList();
        Backup backup = Backup.parse(read());
        BackupRestorer.Options options = new BackupRestorer.Options(
                named, RestorePreconditions.awaitedClusters(backup, without), skipMissingKeys, allowEmptyData);
        FederationView known = connection.view(ViewTopic.Clusters, ViewTopic.Applications);
        RestorePlan plan;
        try (RecordSender sender = connection.sender()) {
            plan = new BackupRestorer(
                            backup, connection.kafka(), sender, connection.author(), progress(backup, waitTimeout))
                    .restore(known, options);
        }
        console()
                .data(plan.published().size() + " of " + DisplayFormatter.count(plan.size(), "application")
                        + " published.");
        plan.reasons().forEach(console()::message);
        console()
                .suggestNext(
                        plan.deleted().isEmpty()
                                ? "get apps -w"
                                : "restore -f " + SuggestedCommandFormatter.shellQuote(file) + " --app "
                                        + plan.deletedNames());
        return plan.refused().isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private BackupRestorer.Progress progress(Backup backup, Duration waitTimeout) {
        return new BackupRestorer.Progress() {
            @Override
            public void registered(int clusters) {
                console().data(registrations(clusters, backup.clusters().size()));
            }

            @Override
            public void warn(Warning warning) {
                console().message(warning);
            }

            @Override
            public void await(Function<FederationView, OperationProgress> check) {
                String help = "No application was published. Restart leads, Streams and agents on this Kafka"
                        + " and run the same again; name clusters that are gone with --without.";
                ProgressWaiter.until(connection, console(), waitTimeout, help, check);
            }
        };
    }

    /** Says how many of a backup's clusters the restore has registered. The federation had the others. */
    static String registrations(int added, int all) {
        if (added == 0) {
            return all == 0 ? "The backup has no clusters." : "Every cluster of the backup is registered already.";
        }
        return added + " of " + DisplayFormatter.count(all, "cluster") + " registered"
                + (added < all ? "; the federation has the rest already." : ".");
    }

    private String read() {
        try {
            return new String(
                    file.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(file)),
                    StandardCharsets.UTF_8);
        } catch (NoSuchFileException absent) {
            throw RequestFailed.refused("There is no file " + file + ".");
        } catch (IOException unreadable) {
            throw RequestFailed.refused(file + " cannot be read: " + unreadable.getMessage() + ".");
        }
    }
}
