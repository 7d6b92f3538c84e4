package io.qonnect.client.versions;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.publish.StoredSpecReader;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ExpectedGeneration;
import org.jspecify.annotations.Nullable;

/**
 * A rollback to an earlier version, whose content is published again and becomes a new generation.
 *
 * @param from the current version; the rollback is refused if another change replaces it first
 * @param to the version whose content is published
 * @param content that content, prepared for export; it contains the values of Secrets
 */
public record Rollback(ApplicationVersionMetadata from, ApplicationVersionMetadata to, ApplicationSpec content) {
    /**
     * Plans a rollback.
     *
     * @param view contains the tenants
     * @param generation null = the newest version before the current one, skipping deletions
     * @throws RequestFailed NotAccepted when there is no such version
     */
    public static Rollback of(
            ApplicationVersionCollector collector, FederationView view, AppKey key, @Nullable Long generation) {
        VersionHistory versions = VersionHistory.of(collector, key);
        ApplicationVersionMetadata to = generation == null ? versions.previous() : versions.at(generation);
        return new Rollback(versions.current(), to, StoredSpecReader.written(view, versions.wish(to)));
    }

    /**
     * Returns the generation that the application must still have when the rollback is processed, so that the rollback
     * cannot overwrite a concurrent change.
     */
    public ExpectedGeneration expected() {
        return ExpectedGeneration.of(from.generation());
    }
}
