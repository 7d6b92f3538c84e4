package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.command.options.WaitLimit;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.render.Table;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.changes.operation.ReinstateCluster;
import io.qonnect.client.changes.operation.RevokeCluster;
import io.qonnect.client.install.Installation;
import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.client.status.SentSecretList;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke",
        header = "Stop trusting a stolen or compromised cluster",
        description = {
            "Stops trusting a stolen or compromised cluster, and lists every Secret that it was ever sent.",
            "The cluster gets no more commands or calls, its reports are ignored, and its components start elsewhere at once. Those with PVCs or with fencing: Strict wait for remove --forget. Exit code 4: the revocation is written, but no lead has confirmed it."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect revoke edge-7",
            "  qonnect revoke edge-7 --dry-run   # only lists the Secrets"
        })
public final class RevokeCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", converter = ClusterNameConverter.class, description = "The cluster.")
    String name = "";

    @Option(names = "--dry-run", description = "Only list the Secrets, also of a cluster that was removed.")
    boolean dryRun;

    @Option(names = "--undo", description = "Trust the cluster again. It stays cordoned.")
    boolean undo;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "30s",
            description = "How long to wait for the lead; default ${DEFAULT-VALUE}.")
    String timeout = "30s";

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        Duration limit = ArgumentParser.parseDuration("--timeout", timeout);
        if (undo && dryRun) {
            throw RequestFailed.usage("--undo and --dry-run exclude each other.");
        }
        if (undo) {
            reinstate();
        } else if (dryRun) {
            printSecrets();
        } else {
            revoke(limit);
        }
        return ExitCode.OK;
    }

    private void revoke(Duration limit) {
        ChangeContext context = connection.change();
        FederationView before = context.view(ViewTopic.Clusters, ViewTopic.Events);
        boolean removed = ClusterRegistrationEditor.find(before, name).isRemoved();
        List<Warning> whileUserExists = new ArrayList<>();
        var at = new RevokeCluster(name).run(context, whileUserExists::add);
        console().data(name + " is revoked: " + at);
        if (!deleteKafkaUser()) {
            whileUserExists.forEach(console()::message);
            printPermissions();
        }
        try {
            if (!removed) {
                awaitLead(limit, confirmation(before));
            }
        } finally {
            // the list is read last, because the lead may send Secrets until it has confirmed
            printSecrets();
        }
        if (!removed) {
            console()
                    .suggestNext(
                            "remove " + name
                                    + " --forget        # ends the clean-up there; components with data start elsewhere, empty");
        }
    }

    /** Returns the lead's confirmation. Its text is not printed, so an operator needs no right to view it. */
    private Optional<Event> confirmation(FederationView view) {
        return view.withHiddenNamespaces().lastEventOf(name, EventReasons.CLUSTER_REVOKED);
    }

    private void awaitLead(Duration limit, Optional<Event> earlier) {
        String help =
                "The revocation is written, and takes effect when a lead of this release reads it. A lead of 0.0.3 or earlier only drains "
                        + name
                        + ", and may send it more Secrets: take the Kafka permissions away before you change any.";
        ProgressWaiter.until(
                connection,
                console(),
                WaitLimit.fixed(limit),
                List.of(ViewTopic.Events),
                view -> confirmation(view)
                                .filter(event -> !earlier.equals(Optional.of(event)))
                                .isPresent()
                        ? OperationProgress.of(OperationProgress.Outcome.Done, List.of())
                        : new OperationProgress(
                                OperationProgress.Outcome.Waiting, List.of("no lead has confirmed yet"), help));
    }

    /** Deletes the agent's user if {@code install} manages Kafka's users, and returns whether the user is gone. */
    private boolean deleteKafkaUser() {
        try {
            Optional<KafkaConnectionSettings> administrator =
                    connection.installation().flatMap(Installation::administrator);
            administrator.ifPresent(access -> {
                KafkaUserCreator.ofAgent(access, name).delete();
                console().data("The Kafka user " + name + " is deleted.");
            });
            return administrator.isPresent();
        } catch (RequestFailed failed) {
            console().message("The Kafka user " + name + " was not deleted: " + failed.getMessage());
            return false;
        }
    }

    private void printPermissions() {
        console()
                .message(
                        "If Kafka checks permissions, take those of its agent away; with Strimzi, delete its KafkaUser:");
        KafkaAcls.script(KafkaAcls.Role.agent, name, "User:" + name)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> console().message("  " + line.replace(" --add ", " --remove --force ")));
    }

    private void printSecrets() {
        FederationView view = connection
                .federation()
                .view(ViewTopic.anyOf(ViewTopic.Clusters, ViewTopic.Applications, ViewTopic.Decisions)
                        .or(Topics.SENT_SECRETS::equals));
        SentSecretList list = SentSecretList.of(view, name, application -> true);
        if (list.secrets().isEmpty()) {
            // a mistyped name must not look like a cluster without Secrets
            ClusterRegistrationEditor.find(view, name);
            console().data("No Secret is on record for " + name + ".");
        } else {
            Table table = new Table(List.of("APPLICATION", "OBJECT", "IN NEWEST VERSION"));
            list.secrets()
                    .forEach(secret -> table.row(List.of(
                            DisplayFormatter.app(secret.application()),
                            DisplayFormatter.plain(secret.object()),
                            secret.current() ? "yes" : "no")));
            console().data("Secrets that were sent to " + name + ":");
            table.text().lines().forEach(console()::data);
        }
        console()
                .data(list.completeness()
                        + (view.visibility().showsAll() ? "" : " It shows only the namespaces that you may view."));
        console().message("Passwords in env, in ConfigMaps or from a vault are not listed.");
    }

    private void reinstate() {
        var at = connection.run(new ReinstateCluster(name));
        console().data(name + " is trusted again, and cordoned: " + at);
        console()
                .message(
                        connection.installation().isPresent()
                                ? "Give its agent a new Kafka user with `join " + name + " --renew`."
                                : "Give its agent Kafka permissions, and restart the agent, so that it reports everything again.");
        console().suggestNext("uncordon " + name);
    }
}
