package io.qonnect.client.publish;

import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.client.view.TopicRecord;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.reading.ApplicationReader;
import io.qonnect.kb.application.reading.OrphanDeletionFormat;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.DocumentParseResult;
import io.qonnect.kb.reader.StrictDocumentParser;
import io.qonnect.kb.record.ExpectedGeneration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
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
     * @param view contains the accepted application versions
     */
    public static long firstPendingOffset(FederationView view, AppKey key) {
        Wish wish = view.wishes().get(key);
        return wish != null
                ? wish.generation() + 1
                : view.wishes().values().stream()
                                .mapToLong(Wish::generation)
                                .max()
                                .orElse(-1)
                        + 1;
    }

    /**
     * The version that an application is expected to have once all waiting records in the {@code specs} topic are
     * processed.
     *
     * @param wish null = the application has no version
     */
    public record NewestSpec(@Nullable Wish wish) {
        /** Returns the spec; empty when there is none or it was deleted. */
        public Optional<ApplicationSpec> spec() {
            return Optional.ofNullable(wish).flatMap(Wish::wanted);
        }

        /**
         * Returns the precondition for a change to this version: the application must still have this generation, or
         * must not exist if it has no version yet.
         */
        public ExpectedGeneration expected() {
            return wish == null ? ExpectedGeneration.NONE : ExpectedGeneration.of(wish.generation());
        }
    }

    /**
     * Returns the newest version of the application.
     *
     * @param view contains the accepted application versions, the tenants and the refused records
     * @param records records of the {@code specs} topic from {@link #firstPendingOffset} on, oldest first
     */
    public static NewestSpec newest(FederationView view, AppKey key, List<TopicRecord> records) {
        Wish newest = view.wishes().get(key);
        long answered = processedOffset(view);
        byte[] last = {};
        for (TopicRecord entry : records) {
            boolean open = entry.offset() > answered
                    && view.refusedSpec(entry.offset()).isEmpty();
            if (!open || !mayBeOf(key, entry) || Arrays.equals(entry.value(), last)) {
                continue;
            }
            last = entry.value();
            Wish wish = wish(view, key, entry).orElse(null);
            // skip a record with unchanged content: the Streams process does not count it as a new version either
            if (wish != null && !wish.hash().equals(newest == null ? ApplicationSpecHasher.DELETED : newest.hash())) {
                newest = wish;
            }
        }
        return new NewestSpec(newest);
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
     * Returns the application version in a record; empty = the record is invalid, or belongs to another application.
     */
    private static Optional<Wish> wish(FederationView view, AppKey key, TopicRecord entry) {
        byte[] value = entry.value();
        DocumentParseResult document = value == null ? null : StrictDocumentParser.inspect(value);
        if (document == null || OrphanDeletionFormat.isOrphan(document)) {
            return Optional.ofNullable(entry.key())
                    .filter(text -> !text.isEmpty())
                    .map(text -> new Wish(key, entry.offset(), ApplicationSpecHasher.DELETED, true, null));
        }
        return ApplicationReader.read(document)
                .value()
                .filter(application -> application.key().equals(key))
                .map(application -> TenantLimitPredictor.accepted(view, application))
                .map(application -> application.wish(entry.offset()));
    }

    /** Whether a record may belong to the application. A record without a key may belong to any application. */
    private static boolean mayBeOf(AppKey application, TopicRecord entry) {
        String key = entry.key();
        if (key == null || key.isEmpty()) {
            return entry.value() != null;
        }
        return key.equals(application.toString())
                || (key.equals(application.name()) && application.namespace().equals(application.name()));
    }
}
