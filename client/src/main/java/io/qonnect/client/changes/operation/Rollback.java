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
import io.qonnect.client.store.versions.FailedVersions;
import io.qonnect.client.store.versions.VersionHistory;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ExpectedGeneration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A rollback to an earlier version, whose content is published again and becomes a new generation.
 *
 * @param from the current version; the rollback is refused if another change replaces it first
 * @param to the version whose content is published
 * @param content that content, prepared for export; it contains the values of Secrets
 * @param atOnce whether the version skips its waves
 * @param warningsOfChoice the failed versions that were skipped, or the failure of the version that the user named
 */
public record Rollback(
        AppKey application,
        ApplicationVersionMetadata from,
        ApplicationVersionMetadata to,
        ApplicationSpec content,
        boolean atOnce,
        List<Warning> warningsOfChoice)
        implements ApplicationOperation {
    /**
     * Plans a rollback.
     *
     * @param view contains the tenants
     * @param rollouts see {@link ChangeContext#rollouts}
     * @param generation null = the newest version before the current one, skipping deletions and failed versions
     * @throws RequestFailed NotAccepted when there is no such version
     */
    public static Rollback of(
            ApplicationVersionCollector collector,
            FederationView view,
            FederationView rollouts,
            AppKey key,
            @Nullable Long generation,
            boolean atOnce) {
        VersionHistory versions = VersionHistory.of(collector, key);
        FailedVersions failed = new FailedVersions(versions, rollouts, key);
        ApplicationVersionMetadata to = generation == null ? lastGood(versions, failed, key) : versions.at(generation);
        ApplicationSpec content = StoredSpecReader.written(view, versions.wish(to));
        List<Warning> warnings = generation == null
                ? versions.earlier().stream()
                        .filter(version -> version.generation() > to.generation())
                        .flatMap(version -> warning(WarningCode.FAILED_VERSION_SKIPPED, failed, version).stream())
                        .toList()
                : warning(WarningCode.FAILED_VERSION_NAMED, failed, to).stream().toList();
        return new Rollback(key, versions.current(), to, content, atOnce, warnings);
    }

    private static ApplicationVersionMetadata lastGood(VersionHistory versions, FailedVersions failed, AppKey key) {
        ApplicationVersionMetadata previous = versions.previous();
        return versions.earlier().stream()
                .filter(version -> failed.objection(version).isEmpty())
                .findFirst()
                .orElseThrow(() -> RequestFailed.notAccepted("No good version of " + DisplayFormatter.app(key)
                        + " before generation " + versions.current().generation()
                        + " is kept. The newest is generation "
                        + previous.generation() + ", but "
                        + failed.objection(previous).orElseThrow()
                        + ". Publish a corrected version, or name a generation to go back to it anyway."));
    }

    private static Optional<Warning> warning(
            WarningCode code, FailedVersions failed, ApplicationVersionMetadata version) {
        return failed.objection(version).map(why -> code.of(version.generation(), why));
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
