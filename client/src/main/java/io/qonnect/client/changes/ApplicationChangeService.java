package io.qonnect.client.changes;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.generated.ConfigComparison;
import io.qonnect.admission.generated.GeneratedValueKeeper;
import io.qonnect.admission.generated.KeptValues;
import io.qonnect.admission.generated.StoredObjects;
import io.qonnect.admission.seal.VersionSealer;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.ServerDryRun;
import io.qonnect.client.changes.input.NewestSpecFinder;
import io.qonnect.client.changes.input.generated.GeneratedValueNotes;
import io.qonnect.client.changes.seal.DocumentSealer;
import io.qonnect.client.changes.seal.SealedKeyCheck;
import io.qonnect.client.changes.warning.ChangeWarnings;
import io.qonnect.client.changes.warning.DataWarnings;
import io.qonnect.client.changes.warning.SiteLossWarnings;
import io.qonnect.client.changes.warning.WaveWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.tenant.TenantResolver;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks, previews and sends changes of applications. The checks are those of Intake, which makes them again and may
 * decide otherwise if another change arrives first. {@link SentChange#verdict} says what Intake has decided.
 */
public final class ApplicationChangeService {

    private final ChangeContext context;

    public ApplicationChangeService(ChangeContext context) {
        this.context = context;
    }

    /** Returns the applications and tenants. For a user who may only write there are none, and Intake alone decides. */
    private FederationView view() {
        return context.applicationsIfAllowed().orElseGet(FederationView::new);
    }

    /**
     * Returns a change whose generated values have their stored values, so that checks and previews see what Intake will
     * store. The document gets them too, because a Streams of 0.1.0 does not keep them.
     *
     * @param notes receives what the user should know about those values
     */
    public ReadResult<ApplicationChange> keepGeneratedValues(ApplicationChange change, Consumer<Warning> notes) {
        LocatedValue document = change.documentWithGeneratedValues().orElse(null);
        ApplicationSpec spec = change.request().spec();
        if (document == null || spec == null) {
            return ReadResult.ok(change);
        }
        if (context.applicationsIfAllowed().isEmpty()) {
            GeneratedValueNotes.withoutFederation(document.value()).forEach(notes);
            return ReadResult.ok(change);
        }
        NamespaceState namespace = NamespaceState.of(
                TenantLimitPredictor.wishesOf(view(), change.key().namespace()));
        StoredObjects stored = new StoredObjects(new Application(change.key(), spec), namespace, context::keptVersions);
        // Only Intake can compare sealed values, so it gets the new checksums, in case pods have to restart.
        KeptValues sent = GeneratedValueKeeper.keep(document, stored, ConfigComparison.CERTAINLY_SAME);
        KeptValues predicted = GeneratedValueKeeper.keep(document, stored, ConfigComparison.POSSIBLY_SAME);
        GeneratedValueNotes.of(sent).forEach(notes);
        return ApplicationReader.read(Json.bytes(predicted.document()))
                .then(application -> ReadResult.ok(ApplicationChange.publishing(
                        application,
                        Json.bytes(sent.document()),
                        change.request().headers())));
    }

    /** Predicts what Intake does with a change. */
    public AdmissionResult check(ChangeRequest request) {
        AdmissionResult result = admit(request);
        return Optional.ofNullable(request.spec())
                .filter(SealedSpecs::hasSealedValues)
                .flatMap(spec -> context.sealing().flatMap(sealing -> SealedKeyCheck.problem(spec, sealing)))
                .map(problem -> new AdmissionResult(result.wish(), List.of(), List.of(problem), null))
                .orElse(result);
    }

    private AdmissionResult admit(ChangeRequest request) {
        AdmissionResult result = predict(request, Optional.empty());
        ExpectedGeneration expected = request.headers().expected();
        if (!result.isRefused() && expected == null) {
            return result;
        }
        // a record that was sent a moment ago may free what the change needs, or replace the expected version
        Optional<NamespaceState> pending =
                context.afterPendingRecords(request.key()).map(NewestSpecFinder.NewestSpec::namespace);
        if (pending.isPresent()) {
            return predict(request, pending);
        }
        return expected == null || isOutdated(request.key(), expected)
                ? result
                : predict(request.withHeaders(request.headers().expecting(null)), Optional.empty());
    }

    /**
     * Whether a generation has been replaced for certain. Any other expectation may only be ahead of the view, and is
     * left to Intake.
     */
    private boolean isOutdated(AppKey key, ExpectedGeneration expected) {
        Optional<Wish> current = Optional.ofNullable(view().wishes().get(key));
        return current.filter(wish ->
                        expected.text().matches("[0-9]{1,18}") && Long.parseLong(expected.text()) < wish.generation())
                .isPresent();
    }

    private AdmissionResult predict(ChangeRequest request, Optional<NamespaceState> known) {
        String name = request.key().namespace();
        NamespaceState namespace =
                known.orElseGet(() -> NamespaceState.of(TenantLimitPredictor.wishesOf(view(), name)));
        long offset = namespace.versions().stream()
                        .mapToLong(CurrentVersion::generation)
                        .max()
                        .orElse(-1)
                + 1;
        return ChangeAdmission.decide(
                request,
                namespace,
                other -> TenantResolver.of(view().withHiddenNamespaces().tenants(), other),
                context::keptVersions,
                offset,
                context.access().now());
    }

    /**
     * Predicts what Intake does with a change if the application's owner makes it. Anybody may preview what only the
     * owner may change.
     */
    public AdmissionResult checkAsOwner(ChangeRequest request) {
        Optional<String> owner = Optional.ofNullable(view().wishes().get(request.key()))
                .filter(wish -> !wish.deleted())
                .map(Wish::owner);
        return check(owner.map(name -> request.withHeaders(request.headers().ownedBy(name)))
                .orElse(request));
    }

    /**
     * Returns what the user should know before a change is sent: what it deletes, disconnects and takes over.
     *
     * @param admitted the result of a check that has passed
     */
    public List<Warning> warnings(AdmissionResult admitted) {

        List<Warning> warnings = new ArrayList<>(ChangeWarnings.of(admitted, view()));
        warnings.addAll(siteWarnings(admitted.wish()));
        warnings.addAll(waveWarnings(admitted));
        warnings.addAll(dataWarnings(admitted));
        if (admitted.wish().wanted().filter(SealedSpecs::hasSealedValues).isPresent()
                && context.sealing().isEmpty()) {
            warnings.add(WarningCode.NO_PUBLIC_KEY.of());
        }
        return warnings;
    }

    /** Returns the part of the {@link #warnings} that is about data. A dry run shows that part too. */
    public List<Warning> dataWarnings(AdmissionResult admitted) {
        Wish wish = admitted.wish();
        if (wish.wanted().filter(DataWarnings::concern).isEmpty()) {
            return List.of();
        }
        List<Wish> kept =
                DataWarnings.needKeptVersions(wish, view()) ? context.keptVersions(wish.application()) : List.of();
        return DataWarnings.ofVersion(wish, admitted.givers(), kept, context.placements());
    }

    /**
     * Predicts where the components of a version would run.
     *
     * @param admitted the result of a check that has passed
     */
    public ServerDryRun.Result preview(AdmissionResult admitted) {
        return new ServerDryRun(DryRunSnapshot.of(context.viewForDryRun()))
                .run(asStored(admitted.wish()), admitted.givers());
    }

    /**
     * Returns a version with its clear values in the form that the lead would get, since only agents with a key may run those.
     * A dry run opens nothing, so any key will do.
     */
    private Wish asStored(Wish wish) {
        ApplicationSpec spec = wish.wanted().orElseThrow();
        boolean hasClearValues = spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .anyMatch(SecretSealer::hasClearValues);
        if (!hasClearValues || sealing().isEmpty()) {
            return wish;
        }
        ReadResult<Application> sealed =
                VersionSealer.seal(new Application(wish.application(), spec), Keyring.generate());
        return wish.withSpec(sealed.value()
                .orElseThrow(() -> RequestFailed.refused(sealed.sentences()))
                .spec());
    }

    /** Returns how the federation seals; empty = writers send clear values. */
    private Optional<SealingStatus> sealing() {
        return context.sealing().filter(status -> !status.undone());
    }

    /** Returns a change with sealed values if the federation seals, or the problem that sealing makes the change too large. */
    public ReadResult<ApplicationChange> seal(ApplicationChange change) {
        byte[] document = change.value();
        if (change.hadClearValues()
                || change.request().spec() == null
                || document == null
                || !mayHaveSecrets(document)) {
            return ReadResult.ok(change);
        }
        Optional<SealingStatus> sealing = sealing();
        if (sealing.isEmpty()) {
            return ReadResult.ok(change);
        }
        return DocumentSealer.seal(
                        document, change.key().namespace(), sealing.get().publicKey())
                .then(bytes -> Arrays.equals(bytes, document)
                        ? ReadResult.ok(change)
                        : ApplicationReader.read(bytes)
                                .then(application -> ReadResult.ok(new ApplicationChange(
                                        ChangeRequest.publishing(
                                                application, change.request().headers()),
                                        bytes,
                                        true))));
    }

    /** Searches the text, which is quicker than parsing it. Only an escape or UTF-16 can hide the word. */
    private static boolean mayHaveSecrets(byte[] document) {
        String text = new String(document, StandardCharsets.ISO_8859_1);
        return text.contains("Secret") || text.indexOf('\\') >= 0 || text.indexOf('\0') >= 0;
    }

    /**
     * Seals and sends a change without predicting Intake's verdict.
     *
     * @throws RequestFailed Refused if {@link #seal} finds a problem
     */
    public SentChange send(ApplicationChange change) {
        ReadResult<ApplicationChange> sealing = seal(change);
        ApplicationChange sealed = sealing.value().orElseThrow(() -> RequestFailed.refused(sealing.sentences()));
        Instant at = context.access().now();
        return new SentChange(sealed.request(), context.access().write(sealed::writeTo), at);
    }

    /** Names the sites that a version empties. The decisions are read only for an application that is spread. */
    private List<Warning> siteWarnings(Wish wish) {
        AppKey key = wish.application();
        boolean isSpread = CurrentSpec.of(key, view().wishes())
                .filter(ApplicationSpec::hasSpread)
                .isPresent();
        return wish.wanted()
                .filter(spec -> isSpread)
                .map(spec ->
                        SiteLossWarnings.of(key, wish.atOnce() ? spec.withRollout(null) : spec, context.placements()))
                .orElse(List.of());
    }

    private List<Warning> waveWarnings(AdmissionResult admitted) {
        Wish wish = admitted.wish();
        AppKey key = wish.application();
        return wish.wanted()
                .filter(after -> after.rollout() != null && !wish.atOnce() && admitted.noEffect() == null)
                .flatMap(after -> CurrentSpec.of(key, view().wishes())
                        .map(before -> WaveWarnings.of(
                                before,
                                after,
                                context.placements()
                                        .decisionState()
                                        .decision(key)
                                        .map(Decision::rollout)
                                        .orElse(null))))
                .orElse(List.of());
    }
}
