package io.qonnect.client.kafka;

import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.backup.RestoreKeyCheck;
import io.qonnect.client.backup.RestorePlan;
import io.qonnect.client.backup.RestorePreconditions;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes a backup to Kafka in the order that lets applications stay where they run: clusters, baselines, applications, tenants. */
public final class BackupRestorer {
    /**
     * What the user asks for.
     *
     * @param applications the only applications to restore, even if they were deleted after the backup; empty = all
     * @param awaited the clusters whose agents must report before an application is published
     */
    public record Options(
            List<AppKey> applications, List<String> awaited, boolean skipMissingKeys, boolean allowEmptyData) {}

    /** Shows the steps of a restore to its user. */
    public interface Progress {
        void registered(int clusters);

        void warn(Warning warning);

        /** Follows the federation until the check is done. Throws if the user's time is over first. */
        void await(Function<FederationView, OperationProgress> check);
    }

    private final Backup backup;
    private final KafkaConnectionSettings kafka;
    private final RecordSender sender;
    private final @Nullable String author;
    private final Progress progress;

    public BackupRestorer(
            Backup backup,
            KafkaConnectionSettings kafka,
            RecordSender sender,
            @Nullable String author,
            Progress progress) {
        this.backup = backup;
        this.kafka = kafka;
        this.sender = sender;
        this.author = author;
        this.progress = progress;
    }

    /** Restores what a view of the clusters and applications lacks, and returns the plan that was carried out. */
    public RestorePlan restore(FederationView known, Options options) {
        RestorePlan plan = RestorePlan.of(backup, known.wishes(), known.tenants(), options.applications());
        RestoreKeyCheck requiredKeys = new RestoreKeyCheck(
                backup, options.skipMissingKeys() ? List.of() : plan.published().keySet());
        requiredKeys.requireIfKnown(known);
        FederationView latest = known;
        if (plan.rebuilds()) {
            registerClusters(known);
            if (!plan.published().isEmpty()) {
                latest = awaitAgentsAndKeys(options.awaited(), requiredKeys);
                plan = plan.withReports(latest, options.applications());
                plan = options.allowEmptyData() ? plan : plan.requiringData(latest);
            }
        }
        plan = plan.refusing(new RestoreKeyCheck(backup, plan.published().keySet()).refusals(latest))
                .sealedFor(latest, backup);
        storeBaselines(plan, latest);
        plan.warnings().forEach(progress::warn);
        plan.published()
                .forEach((key, document) -> sender.send(
                        Topics.SPECS,
                        RecordSender.SPEC,
                        key.toString(),
                        Json.bytes(document),
                        backup.headers(key, author)));
        if (plan.rebuilds()) {
            storeTenants(known);
        }
        return plan;
    }

    private void registerClusters(FederationView known) {
        List<TopicSpec> topics = new ArrayList<>(RequiredTopicCreator.sharedTopics(System.getenv()));
        backup.clusters().forEach(cluster -> topics.addAll(Topics.ofCluster(cluster.name())));
        RequiredTopicCreator.ensure(kafka, topics);
        List<ClusterRegistration> clusters = backup.clusters().stream()
                .filter(cluster -> !known.registrations().containsKey(cluster.name()))
                .toList();
        clusters.forEach(
                cluster -> sender.send(Topics.CLUSTERS, RecordSender.CLUSTER, cluster.name(), Json.bytes(cluster)));
        progress.registered(clusters.size());
    }

    private FederationView awaitAgentsAndKeys(List<String> clusters, RestoreKeyCheck keys) {
        AtomicReference<FederationView> last = new AtomicReference<>();
        progress.await(view -> {
            last.set(view);
            List<String> open = new ArrayList<>(RestorePreconditions.unmet(view, clusters));
            keys.awaited(view).ifPresentOrElse(open::add, () -> keys.require(view));
            return OperationProgress.of(
                    open.isEmpty() ? OperationProgress.Outcome.Done : OperationProgress.Outcome.Waiting, open);
        });
        return Objects.requireNonNull(last.get());
    }

    /** Stores the baselines of unfinished roll-outs, which the lead must have before it first decides on their applications. */
    private void storeBaselines(RestorePlan plan, FederationView view) {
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
                    ChangeHeaders.by(author).expecting(ExpectedGeneration.NONE));
        }
    }

    /** Stores the tenants. They come last, because their limits might refuse an application that was accepted before the limits were set. */
    private void storeTenants(FederationView known) {
        backup.tenants().stream()
                .filter(tenant -> !known.tenants().containsKey(tenant.namespace()))
                .forEach(tenant -> sender.send(
                        Topics.SPECS,
                        RecordSender.SPEC,
                        TenantDocumentCodec.key(tenant.namespace()),
                        Json.bytes(TenantDocumentCodec.of(tenant)),
                        ChangeHeaders.by(author).ownedBy(tenant.owner())));
    }
}
