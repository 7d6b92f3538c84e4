package io.qonnect.client.changes.operation;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.GenerationCheck;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.client.store.versions.ApplicationVersionMetadata;
import io.qonnect.client.store.versions.VersionHistory;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ExpectedGeneration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A rollback to an earlier version, whose content is published again and becomes a new generation.
 *
 * @param from the current version; the rollback is refused if another change replaces it first
 * @param to the version whose content is published
 * @param content that content, prepared for export; it contains the values of Secrets
 * @param atOnce whether the version skips its waves
 */
public record Rollback(
        AppKey application,
        ApplicationVersionMetadata from,
        ApplicationVersionMetadata to,
        ApplicationSpec content,
        boolean atOnce)
        implements ApplicationOperation {
    /**
     * Plans a rollback.
     *
     * @param view contains the tenants
     * @param generation null = the newest version before the current one, skipping deletions
     * @throws RequestFailed NotAccepted when there is no such version
     */
    public static Rollback of(
            ApplicationVersionCollector collector,
            FederationView view,
            AppKey key,
            @Nullable Long generation,
            boolean atOnce) {
        VersionHistory versions = VersionHistory.of(collector, key);
        ApplicationVersionMetadata to = generation == null ? versions.previous() : versions.at(generation);
        return new Rollback(key, versions.current(), to, StoredSpecReader.written(view, versions.wish(to)), atOnce);
    }

    /**
     * Returns the generation that the application must still have when the rollback is processed, so that the rollback
     * cannot overwrite a concurrent change.
     */
    public ExpectedGeneration expected() {
        return ExpectedGeneration.of(from.generation());
    }

    /** Refuses to go back from a version that a pending record replaces. Intake would let a repeated rollback pass as unchanged. */
    @Override
    public ApplicationChange change(ChangeContext context) {
        context.afterPendingRecords(application)
                .flatMap(newest -> GenerationCheck.problem(
                        expected(),
                        application,
                        newest.namespace().version(application.name()).orElse(null)))
                .ifPresent(problem -> {
                    throw ChangeRefusal.of(application, List.of(problem));
                });
        return ChangeRefusal.require(ApplicationChange.republishing(
                application,
                content,
                context.headersBasedOn(from.generation()).withRollback(true).withAtOnce(atOnce)));
    }

    @Override
    public List<Warning> warnings(ChangeContext context, AdmissionResult admitted) {
        return admitted.noEffect() == null ? List.of() : List.of(WarningCode.VERSION_IN_FORCE.of(to.generation()));
    }
}
