package io.qonnect.client.versions;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.publish.ApplicationExporter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.reading.ApplicationReader;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.ReadResult;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import org.jspecify.annotations.Nullable;

/**
 * A rollback to an earlier version, whose content is published again and becomes a new generation.
 *
 * @param from the current version; the rollback is refused if another change replaces it first
 * @param to the version whose content is published
 * @param application that content, parsed and validated
 * @param bytes the value for {@code specs}; it contains the values of Secrets
 */
@SuppressWarnings("ArrayRecordComponent") // the array holds bytes for Kafka and is never compared
public record Rollback(
        ApplicationVersionMetadata from, ApplicationVersionMetadata to, Application application, byte[] bytes) {

    /**
     * Plans a rollback.
     *
     * @param generation null = the newest version before the current one, skipping deletions
     * @throws RequestFailed NotAccepted when there is no such version, Refused when it is no longer valid
     */
    public static Rollback of(ApplicationVersionCollector collector, AppKey key, @Nullable Long generation) {
        VersionHistory versions = VersionHistory.of(collector, key);
        ApplicationVersionMetadata to = generation == null ? versions.previous() : versions.at(generation);
        byte[] bytes = Json.bytes(ApplicationExporter.document(key, versions.content(to)));
        ReadResult<Application> read = ApplicationReader.read(bytes);
        if (!read.isOk()) {
            throw RequestFailed.refused(read.sentences());
        }
        return new Rollback(versions.current(), to, read.orElseThrow(), bytes);
    }

    /**
     * Returns the generation that the application must still have when the rollback is processed, so that the rollback
     * cannot overwrite a concurrent change.
     */
    public ExpectedGeneration expected() {
        return ExpectedGeneration.of(from.generation());
    }
}
