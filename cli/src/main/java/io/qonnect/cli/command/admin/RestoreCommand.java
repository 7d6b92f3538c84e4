package io.qonnect.cli.command.admin;

import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.cli.access.KafkaFederationAccess;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.backup.RestoreKeyCheck;
import io.qonnect.client.backup.RestorePlan;
import io.qonnect.client.backup.RestorePreconditions;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.RequiredTopicCreator;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "restore",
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
                    "Also restore applications whose `data` no cluster reports, or that have claims which the backup lacks. Components may start on empty claims, and newer claims are deleted.")
    boolean allowEmptyData;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        Duration waitTimeout = ArgumentParser.parseDuration("--timeout", timeout);
        List<AppKey> named = apps.stream().map(ArgumentParser::app).toList();
        Backup backup = Backup.parse(read());
        List<String> awaited = awaited(backup);
        FederationView known = connection.view(ViewTopic.Clusters, ViewTopic.Applications);
        RestorePlan plan = RestorePlan.of(backup, known.wishes(), known.tenants(), named);
        RestoreKeyCheck requiredKeys = new RestoreKeyCheck(
                backup, skipMissingKeys ? List.of() : plan.published().keySet());
        requiredKeys.requireIfKnown(known);
        try (RecordSender sender = connection.sender()) {
            FederationView latest = known;
            if (plan.rebuilds()) {
                register(backup, known, sender);
                if (!plan.published().isEmpty()) {
                    latest = await(awaited, requiredKeys, waitTimeout);
                    plan = plan.withReports(latest, named);
                    plan = allowEmptyData ? plan : plan.requiringData(latest);
                }
            }
            plan = plan.refusing(new RestoreKeyCheck(backup, plan.published().keySet()).refusals(latest))
                    .sealedFor(latest, backup);
            storeBaselines(backup, plan, latest, sender);
            plan.warnings().forEach(console()::message);
            boolean rebuilds = plan.rebuilds();
            plan.published()
                    .forEach((key, document) -> sender.send(
                            Topics.SPECS,
                            RecordSender.SPEC,
                            key.toString(),
                            Json.bytes(document),
                            backup.headers(key, connection.author())));
            // restore tenants last, because their limits might refuse an application that was accepted before the
            // limits were set
            backup.tenants().stream()
                    .filter(tenant -> rebuilds && !known.tenants().containsKey(tenant.namespace()))
                    .forEach(tenant -> sender.send(
                            Topics.SPECS,
                            RecordSender.SPEC,
                            TenantDocumentCodec.key(tenant.namespace()),
                            Json.bytes(TenantDocumentCodec.of(tenant)),
                            ChangeHeaders.by(connection.author()).ownedBy(tenant.owner())));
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

    /** Creates the topics, and registers the clusters that Kafka does not know. */
    private void register(Backup backup, FederationView known, RecordSender sender) {
        List<TopicSpec> topics = new ArrayList<>(RequiredTopicCreator.sharedTopics(System.getenv()));
        backup.clusters().forEach(cluster -> topics.addAll(Topics.ofCluster(cluster.name())));
        RequiredTopicCreator.ensure(connection.kafka(), topics);
        List<ClusterRegistration> clusters = backup.clusters().stream()
                .filter(cluster -> !known.registrations().containsKey(cluster.name()))
                .toList();
        clusters.forEach(
                cluster -> sender.send(Topics.CLUSTERS, RecordSender.CLUSTER, cluster.name(), Json.bytes(cluster)));
        console()
                .data(clusters.size() + " of "
                        + DisplayFormatter.count(backup.clusters().size(), "cluster") + " registered.");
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

    /**
     * Returns the clusters to wait for. Clusters that were revoked or removed with {@code --forget} are left out, because no report of theirs counts.
     */
    private List<String> awaited(Backup backup) {
        List<String> names =
                backup.clusters().stream().map(ClusterRegistration::name).toList();
        without.stream().filter(name -> !names.contains(name)).findFirst().ifPresent(name -> {
            throw RequestFailed.usage(
                    "--without is \"" + name + "\"; the backup has " + String.join(", ", names) + ".");
        });
        return backup.clusters().stream()
                .filter(cluster -> !cluster.forgotten() && !cluster.revoked() && !without.contains(cluster.name()))
                .map(ClusterRegistration::name)
                .toList();
    }

    /** Stores the baselines of unfinished roll-outs, which the lead must have before it first decides on their applications. */
    private static void storeBaselines(Backup backup, RestorePlan plan, FederationView view, RecordSender sender) {
        List<Wish> baselines = plan.published().keySet().stream()
                .flatMap(key -> backup.baseline(key, view).stream())
                .toList();
        baselines.forEach(baseline -> sender.send(
                Topics.BASELINES, RecordSender.BASELINE, baseline.application().toString(), Json.bytes(baseline)));
        if (!baselines.isEmpty() && view.wishes().isEmpty()) {
            // The baselines have generation 0, and a wish's generation is its offset in specs, which must be higher.
            // A record without effect therefore takes offset 0: the deletion of an application that does not exist.
            sender.send(
                    Topics.SPECS,
                    RecordSender.SPEC,
                    baselines.get(0).application().toString(),
                    null,
                    ChangeHeaders.by(KafkaFederationAccess.statedAuthor()).expecting(ExpectedGeneration.NONE));
        }
    }

    /** Waits for the agents and the keys, and returns a view with their reports. */
    private FederationView await(List<String> clusters, RestoreKeyCheck keys, Duration waitTimeout) {
        AtomicReference<FederationView> last = new AtomicReference<>();
        ProgressWaiter.until(
                connection,
                console(),
                waitTimeout,
                "No application was published. Restart leads, Streams and agents on this Kafka and run the same again; name clusters that are gone with --without.",
                view -> {
                    last.set(view);
                    List<String> open = new ArrayList<>(RestorePreconditions.unmet(view, clusters));
                    keys.awaited(view).ifPresentOrElse(open::add, () -> keys.require(view));
                    return OperationProgress.of(
                            open.isEmpty() ? OperationProgress.Outcome.Done : OperationProgress.Outcome.Waiting, open);
                });
        return Objects.requireNonNull(last.get());
    }
}
