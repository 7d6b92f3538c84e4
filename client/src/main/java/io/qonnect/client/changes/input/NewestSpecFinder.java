package io.qonnect.client.changes.input;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.generated.ConfigComparison;
import io.qonnect.admission.generated.GeneratedValueKeeper;
import io.qonnect.admission.generated.KeptValues;
import io.qonnect.admission.generated.StoredObjects;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecComparison;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest spec of an application, including records in the {@code specs} topic that the Streams process has
 * not validated yet. A read-modify-write command such as {@code set qos} must start from this spec, or it would undo
 * the changes that still wait in the topic.
 */
public final class NewestSpecFinder {
    private NewestSpecFinder() {}

    /**
     * Returns the first offset that may have a record of the application that is not accepted yet.
     *
     * @param view contains the accepted wishes
     */
    public static long firstPendingOffset(FederationView view, AppKey key) {
        Wish wish = view.wishes().get(key);
        long afterAll = view.wishes().values().stream()
                        .mapToLong(Wish::generation)
                        .max()
                        .orElse(-1)
                + 1;
        return wish != null ? Math.max(wish.generation(), processedOffset(view)) + 1 : afterAll;
    }

    /**
     * The version that an application is expected to have once all waiting records in the {@code specs} topic are
     * processed.
     *
     * @param wish null = the application has no version
     * @param namespace the state of its namespace at that time
     */
    public record NewestSpec(@Nullable Wish wish, NamespaceState namespace) {}

    /**
     * Returns the newest version of the application.
     *
     * @param view contains the accepted wishes, the tenants and the refused records
     * @param records records of the {@code specs} topic from {@link #firstPendingOffset} on, oldest first
     */
    public static NewestSpec newest(FederationView view, AppKey key, List<TopicRecord> records, KeptVersions kept) {
        NamespaceState namespace = NamespaceState.of(TenantLimitPredictor.wishesOf(view, key.namespace()));
        Optional<Tenant> tenant = TenantLimitPredictor.tenant(view, key.namespace());
        long answered = processedOffset(view);
        TopicRecord last = null;
        for (TopicRecord entry : records) {
            boolean open = entry.offset() > answered
                    && view.refusedSpec(entry.offset()).isEmpty();
            boolean repeated = last != null
                    && Objects.equals(entry.key(), last.key())
                    && Arrays.equals(entry.value(), last.value());
            if (!open || !mayBeIn(key.namespace(), entry) || repeated) {
                continue;
            }
            last = entry;
            request(entry, namespace, kept)
                    .filter(request -> request.key().namespace().equals(key.namespace()))
                    .filter(request -> namespace
                            .version(request.key().name())
                            .filter(version -> version.generation() >= entry.offset())
                            .isEmpty())
                    .ifPresent(request ->
                            ChangeAdmission.decide(request, namespace, tenant, kept, entry.offset(), null)
                                    .newVersions()
                                    .stream()
                                    .filter(wish -> !changesOnlyMetadata(namespace, wish)
                                            && !mayOnlyRepeatValues(namespace, wish))
                                    .forEach(wish -> namespace.put(CurrentVersion.of(wish))));
        }
        return new NewestSpec(
                namespace
                        .version(key.name())
                        .map(version -> version.wish().get())
                        .orElse(null),
                namespace);
    }

    /**
     * Returns an offset up to which the Streams process has validated the {@code specs} topic, or -1 if none is known.
     * This is the highest generation of any accepted application, because a generation is an offset in that topic.
     *
     * <p>The caller skips records up to this offset as already accepted or refused. If the view lags, it may thus miss
     * an accepted version. That is safe, because Streams refuses a change that expects an outdated generation.
     *
     * <p>Versions without a timestamp are ignored: they come from an earlier Streams release that lacks this check.
     */
    private static long processedOffset(FederationView view) {
        return view.wishes().values().stream()
                .filter(wish -> wish.at() != null)
                .mapToLong(Wish::generation)
                .max()
                .orElse(-1);
    }

    /**
     * Returns what a record asks for; empty = it is invalid, or no change of an application. The record's headers are
     * not known, so it is assumed to have any right that it needs.
     */
    private static Optional<ChangeRequest> request(TopicRecord entry, NamespaceState namespace, KeptVersions kept) {
        ChangeHeaders headers = ChangeHeaders.NONE.takingOver(true);
        byte[] value = entry.value();
        DocumentParseResult document = value == null ? null : StrictDocumentParser.inspect(value);
        Optional<ChangeRequest.Kind> kind = ChangeRequest.kindWithoutDocument(document);
        return document == null || kind.isPresent()
                ? keyOf(entry).map(key -> new ChangeRequest(kind.orElseThrow(), key, null, headers))
                : ApplicationReader.read(document)
                        .then(written ->
                                withKeptValues(written, document.document().orElseThrow(), namespace, kept))
                        .value()
                        .map(application -> ChangeRequest.publishing(application, headers));
    }

    private static ReadResult<Application> withKeptValues(
            Application written, LocatedValue document, NamespaceState namespace, KeptVersions kept) {
        if (GeneratedValueAnnotation.read(document.value()).isEmpty()) {
            return ReadResult.ok(written);
        }
        KeptValues values = GeneratedValueKeeper.keep(
                document, new StoredObjects(written, namespace, kept), ConfigComparison.POSSIBLY_SAME);
        return ApplicationReader.read(Json.bytes(values.document()));
    }

    private static Optional<AppKey> keyOf(TopicRecord entry) {
        return Optional.ofNullable(entry.key())
                .filter(text -> Stream.of(text.split("/", 2)).allMatch(DnsLabel::is))
                .map(AppKey::parse);
    }

    /**
     * Whether a record may belong to an application of the namespace. A record without a key may belong to any
     * application.
     */
    private static boolean mayBeIn(String namespace, TopicRecord entry) {
        String key = entry.key();
        return key == null
                || key.isEmpty()
                || keyOf(entry)
                        .filter(application -> application.namespace().equals(namespace))
                        .isPresent();
    }

    /**
     * Whether a version differs from the one before only in labels or moves by hand. An earlier release of Streams has
     * passed over such a record without a trace, so its generation may never come. If the record does still wait, Streams
     * refuses the next change for its outdated generation, and nothing is undone.
     */
    private static boolean changesOnlyMetadata(NamespaceState namespace, Wish next) {
        ApplicationSpec spec = next.spec();
        return spec != null
                && namespace
                        .version(next.application().name())
                        .filter(version -> version.hash().equals(next.hash()))
                        .flatMap(version -> version.wish().get().wanted())
                        .filter(before -> !before.hasSameMetadata(spec))
                        .isPresent();
    }

    /**
     * Whether a version differs from the one before only in values that Intake alone can compare. Intake creates no
     * generation if they are equal. If they differ, Intake refuses the next change for its outdated generation, and nothing
     * is undone.
     */
    private static boolean mayOnlyRepeatValues(NamespaceState namespace, Wish next) {
        ApplicationSpec spec = next.spec();
        return spec != null
                && namespace
                        .version(next.application().name())
                        .flatMap(version -> version.wish().get().wanted())
                        .filter(before -> SealedSpecComparison.mayBeSame(before, spec))
                        .isPresent();
    }
}
