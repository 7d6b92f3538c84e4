package io.qonnect.cli.command.admin;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.backup.UnfinishedRollout;
import io.qonnect.client.backup.UnfinishedRolloutCollector;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.keys.KeyUsage;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "backup",
        header = "Print a backup of all clusters and applications",
        description = {
            "Prints a backup of all clusters and applications, for `restore`. The backup contains the"
                    + " applications' Secrets. They are encrypted only if the federation encrypts (seals) Secrets."
        },
        footer = {"", "Example:", "  qonnect backup > backup.new && mv backup.new federation.jsonl"})
public final class BackupCommand extends BaseCommand {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        FederationView view = connection.view(ViewTopic.Clusters, ViewTopic.Applications);
        if (view.unreadable() > 0) {
            throw RequestFailed.notAccepted(
                    DisplayFormatter.count(view.unreadable(), "record")
                            + " cannot be read, so that the backup would be incomplete. Use the newest version of this command.");
        }
        Backup backup =
                Backup.of(view, UnfinishedRolloutCollector.isNeeded(view) ? unfinishedRollouts(view) : Map.of());
        if (backup.clusters().isEmpty() && backup.applications().isEmpty()) {
            throw RequestFailed.notAccepted("The Kafka at " + connection.kafka().bootstrapServers()
                    + " has no cluster and no application. If it lost them, keep your last backup and restore it.");
        }
        console().raw(backup.text());
        console()
                .message("The backup has "
                        + DisplayFormatter.count(backup.clusters().size(), "cluster") + " and "
                        + DisplayFormatter.count(backup.applications().size(), "application") + ".");
        Set<String> keys = backup.keyIds();
        if (!keys.isEmpty()) {
            console()
                    .message("Its Secrets open only with " + KeyUsage.names(keys)
                            + ". The backup has no key: save the keys with `keys export`, and keep them apart.");
        }
        return ExitCode.OK;
    }

    private Map<AppKey, UnfinishedRollout> unfinishedRollouts(FederationView view) {
        // the decisions come first, because the lead writes a baseline after the decision that names it
        FederationView decided = new FederationView();
        connection.followPresent(decided, List.of(ViewTopic.Decisions)).close();
        UnfinishedRolloutCollector collector = new UnfinishedRolloutCollector();
        try (TopicFollower follower =
                new TopicFollower(connection.kafka(), Topics.BASELINES::equals, collector::accept)) {
            connection.readToEnd(follower);
        }
        UnfinishedRolloutCollector.Result found = collector.find(view, decided.decisionState());
        found.warnings().forEach(console()::message);
        return found.rollouts();
    }
}
