package io.qonnect.client.changes;

import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.application.OrphanDeletionFormat;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.OwnerRelease;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.changes.input.StoredDocumentUpgrader;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A change of an application that is ready to be sent.
 *
 * @param request what the change asks for
 * @param value the value of its record in {@code specs}; null = a tombstone
 * @param hadClearValues whether this writer has sealed values of the document
 */
@SuppressWarnings("ArrayRecordComponent") // the array holds bytes for Kafka and is never compared
public record ApplicationChange(ChangeRequest request, byte @Nullable [] value, boolean hadClearValues) {

    /** Returns the change that publishes a document, which has been read as {@code application}. */
    public static ApplicationChange publishing(Application application, byte[] document, ChangeHeaders headers) {
        return new ApplicationChange(ChangeRequest.publishing(application, headers), document, false);
    }

    /**
     * Returns the change that publishes a stored version again, or the problems of a version that the reader no longer
     * accepts.
     *
     * @param stored as {@link StoredSpecReader.written} returns it
     */
    public static ReadResult<ApplicationChange> republishing(
            AppKey key, ApplicationSpec stored, Map<Objective, Double> weights, ChangeHeaders headers) {
        byte[] document =
                Json.bytes(StoredDocumentUpgrader.upgrade(ApplicationExporter.document(key, stored, weights)));
        return ApplicationReader.read(document)
                .then(application -> ReadResult.ok(publishing(application, document, headers)));
    }

    /** Like {@link #republishing(AppKey, ApplicationSpec, Map, ChangeHeaders)}, with the version's own weights. */
    public static ReadResult<ApplicationChange> republishing(
            AppKey key, ApplicationSpec stored, ChangeHeaders headers) {
        return republishing(key, stored, stored.qos().weights(), headers);
    }

    public static ApplicationChange deleting(AppKey key, boolean orphan, ChangeHeaders headers) {
        return orphan
                ? new ApplicationChange(
                        new ChangeRequest(ChangeRequest.Kind.Orphan, key, null, headers),
                        OrphanDeletionFormat.orphan(),
                        false)
                : new ApplicationChange(new ChangeRequest(ChangeRequest.Kind.Delete, key, null, headers), null, false);
    }

    /** Returns the change with which the owner in the headers gives an application up. */
    public static ApplicationChange releasing(AppKey key, ChangeHeaders headers) {
        return new ApplicationChange(
                new ChangeRequest(ChangeRequest.Kind.Release, key, null, headers), OwnerRelease.record(), false);
    }

    /** Returns the change's document if that lists generated values. */
    public Optional<LocatedValue> documentWithGeneratedValues() {
        return Optional.ofNullable(value)
                .flatMap(bytes -> StrictDocumentParser.inspect(bytes).document())
                .filter(document ->
                        !GeneratedValueAnnotation.read(document.value()).isEmpty());
    }

    public AppKey key() {
        return request.key();
    }

    /** Writes the change, and returns its offset. */
    public long writeTo(UserChangeWriter writer) {
        return writer.spec(key(), value, request.headers());
    }
}
