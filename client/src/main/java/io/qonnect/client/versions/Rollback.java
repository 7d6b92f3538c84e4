package io.qonnect.client.versions;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.publish.WishToApplication;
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
 * @param from the version in force, which the record names as its expected generation
 * @param to the version whose content is published
 * @param application that content, as Intake will read it
 * @param bytes the value for {@code specs}; it contains the values of Secrets
 */
@SuppressWarnings("ArrayRecordComponent") // the array holds bytes for Kafka and is never compared
public record Rollback(Version from, Version to, Application application, byte[] bytes) {

    /**
     * Plans a rollback.
     *
     * @param generation null = the newest version before the version in force, skipping deletions
     * @throws RequestFailed NotAccepted when there is no such version, Refused when it is no longer valid
     */
    public static Rollback of(VersionCollector fold, AppKey key, @Nullable Long generation) {
        KeptVersions versions = KeptVersions.of(fold, key);
        Version to = generation == null ? versions.previous() : versions.at(generation);
        byte[] bytes = Json.bytes(WishToApplication.document(key, versions.content(to)));
        ReadResult<Application> read = ApplicationReader.read(bytes);
        if (!read.isOk()) {
            throw RequestFailed.refused(read.sentences());
        }
        return new Rollback(versions.inForce(), to, read.orElseThrow(), bytes);
    }

    /**
     * Returns the generation that the application must still have for Intake to accept the rollback. This precondition
     * keeps the rollback from overwriting a concurrent change.
     */
    public ExpectedGeneration expected() {
        return ExpectedGeneration.of(from.generation());
    }
}
