package io.qonnect.streams.intake;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeCheck;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.generated.StoredObjects;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Validates the records of the topic {@code specs}. A valid record is accepted as a wish, a deletion or a tenant,
 * unless it changes nothing. An invalid record becomes a dead letter that lists every problem, and the last accepted
 * version stays in force. Does no I/O of its own; not thread safe.
 */
public final class IntakeCore {

    /**
     * Prefix of the state store keys of accepted wishes: {@code wish/namespace/name/generation}. An instance that has
     * lost its task without noticing may still write an old spec to the changelog. The generation in the key keeps that
     * write from overwriting a newer spec.
     */
    public static final String WISH = "wish/";

    private final AcceptedWishes accepted = new AcceptedWishes();
    private final TenantDirectory tenants = new TenantDirectory();
    private final RecentRefusals refusals = new RecentRefusals();
    private final VersionArchive versions;
    private final SealingState sealing;
    private final Resealer resealer;
    private final WishWriter writer;
    private final List<String> superseded = new ArrayList<>();

    /** Creates an Intake that has no keys until {@link #updateKeys} gives it some. */
    public IntakeCore(KeptVersions archived, SealingSetup setup) {
        this.versions = new VersionArchive(archived);
        this.sealing = new SealingState(setup);
        this.resealer = new Resealer(accepted, versions, setup.versions());
        this.writer = new WishWriter(accepted, versions, resealer);
    }

    /** Restores a value written by {@link StreamEffect.StoreValue}. */
    public void restore(String key, byte[] value) throws UnreadableRecordException {
        if (key.startsWith(RecentRefusals.KEY)) {
            refusals.restore(key, Json.read(value, AppKey.class));
        }
        if (key.startsWith(VersionArchive.KEY)) {
            versions.restore(key, Json.read(value, VersionArchive.Slots.class));
        }
        if (key.startsWith(TenantDirectory.KEY)) {
            tenants.restore(Json.read(value, Tenant.class)).ifPresent(superseded::add);
        }
        if (key.equals(SealingState.KEY)) {
            sealing.restore(Json.read(value, SealingStatus.class));
        }
        if (key.equals(Resealer.KEY)) {
            resealer.restore(Json.read(value, Resealer.Checkpoint.class));
        }
        if (key.startsWith(WISH)) {
            accepted.restore(key, Json.read(value, Wish.class)).ifPresent(superseded::add);
        }
    }

    /**
     * Takes what the key file holds now. Called before the first record, and periodically.
     *
     * @param unusable why the file is unusable now, as a sentence
     */
    public List<StreamEffect> updateKeys(Optional<Keyring> keys, Optional<String> unusable, Instant now) {
        List<StreamEffect> announcement = sealing.update(keys, unusable, now);
        return concat(announcement, resealer.follow(sealing));
    }

    /** Writes the record of the topic {@code keys} again, in case an earlier write was lost. */
    public List<StreamEffect> announceSealing() {
        return sealing.announce();
    }

    /** Returns the part that converts stored versions, whose steps the caller runs between records. */
    public Resealer resealer() {
        return resealer;
    }

    /** Deletes the restored wishes and tenants that a newer version has superseded. */
    public List<StreamEffect> forgetSuperseded() {
        List<StreamEffect> effects = new ArrayList<>();
        superseded.forEach(key -> effects.add(new StreamEffect.StoreValue(key, null)));
        superseded.clear();
        return effects;
    }

    /**
     * Extracts {@code namespace/name} from a state store key whose prefix {@link #WISH} has been removed. For example,
     * {@code shop/web/42} gives {@code shop/web}. Keys written by earlier releases lack the last segment, and are
     * returned unchanged.
     */
    public static String applicationOf(String kept) {
        int end = kept.indexOf('/', kept.indexOf('/') + 1);
        return end < 0 ? kept : kept.substring(0, end);
    }

    /**
     * Validates a record of the topic {@code specs}, and returns the effects that accept or refuse it. The record holds
     * an application, the deletion of an application, or the limits of a namespace ({@link Tenant}).
     */
    public List<StreamEffect> spec(IncomingRecord record) {
        List<StreamEffect> effects = read(record);
        return sealing.isInUse() ? RejectedRecordReporter.withoutHashes(effects) : effects;
    }

    private List<StreamEffect> read(IncomingRecord record) {
        byte[] value = record.value();
        DocumentParseResult inspected = value == null ? null : StrictDocumentParser.inspect(value);
        Optional<ChangeRequest.Kind> kind = ChangeRequest.kindWithoutDocument(inspected);
        if (inspected == null || kind.isPresent()) {
            return withoutDocument(record, kind.orElseThrow());
        }
        if (TenantDocumentCodec.isTenant(inspected)) {
            ReadResult<Tenant> tenant = TenantDocumentCodec.read(inspected, record.offset());
            return tenant.isOk()
                    ? tenants.admit(tenant.orElseThrow(), record)
                    : RejectedRecordReporter.of(record, null, tenant.problems());
        }
        ReadResult<Application> read = ApplicationReader.read(inspected);
        List<Problem> problems = new ArrayList<>(read.problems());
        AppKey declaredKey = read.value()
                .map(Application::key)
                .or(() -> ApplicationReader.keyOf(inspected))
                .orElse(null);
        if (declaredKey != null) {
            RecordKeyCheck.mismatch(record, declaredKey).ifPresent(problems::add);
        }
        LocatedValue document = inspected.orNull();
        if (document == null) {
            return RejectedRecordReporter.of(record, null, problems);
        }
        PublishedSecrets secrets = new PublishedSecrets(document, sealing);
        boolean readAgain = declaredKey != null && record.offset() <= accepted.generation(declaredKey);
        return concat(
                problems.isEmpty()
                        ? publish(record, document, read.orElseThrow(), secrets)
                        : RejectedRecordReporter.of(record, declaredKey, problems),
                readAgain ? List.of() : secrets.warning(record, declaredKey));
    }

    private List<StreamEffect> publish(
            IncomingRecord record, LocatedValue document, Application written, PublishedSecrets secrets) {
        AppKey key = written.key();
        if (tenants.isSetSince(key.namespace(), record.offset())) {
            // The namespace's limits come from a later offset, so this record is being read again after a restart. It
            // was already checked against the limits of its time.
            return List.of();
        }
        Optional<Problem> earlierExport = accepted.get(key)
                .flatMap(before ->
                        EarlierExportCheck.problem(record, document.value(), written.spec(), before.version()));
        if (earlierExport.isPresent()) {
            return RejectedRecordReporter.of(record, key, List.of(earlierExport.get()));
        }
        boolean hasGeneratedValues =
                !GeneratedValueAnnotation.read(document.value()).isEmpty();
        if (hasGeneratedValues && record.offset() <= accepted.generation(key)) {
            // This record is being read again, and must not be archived with the generated values of a later version.
            return writer.repeat(key.namespace(), record.offset());
        }
        ReadResult<Application> stored = secrets.toStoredForm(
                written, new StoredObjects(written, accepted.namespace(key.namespace()), versions::kept));
        if (stored.isOk()) {
            return admit(
                    record,
                    ChangeRequest.publishing(stored.orElseThrow(), record.change()),
                    hasGeneratedValues || sealing.isInUse());
        }
        // Keys and settings may change with a restart, and a record that is read again must keep its verdict.
        return record.offset() <= accepted.generation(key)
                ? writer.repeat(key.namespace(), record.offset())
                : concat(refusals.add(key, record.offset()), RejectedRecordReporter.of(record, key, stored.problems()));
    }

    /**
     * Writes the limits of every namespace to the topic {@code tenants} again, in case an earlier write was lost.
     * Called at the start and periodically.
     */
    public List<StreamEffect> publishTenants() {
        return tenants.publishAll();
    }

    /** Handles a deletion or a release, whose application only the key of the record names. */
    private List<StreamEffect> withoutDocument(IncomingRecord record, ChangeRequest.Kind kind) {
        String text = record.keyText();
        AppKey key;
        try {
            key = text == null ? null : AppKey.parse(text);
        } catch (IllegalArgumentException e) {
            key = null;
        }
        if (key == null) {
            return RejectedRecordReporter.of(record, null, List.of(RecordKeyCheck.missing(record, kind)));
        }
        return admit(record, new ChangeRequest(kind, key, null, record.change()), false);
    }

    /**
     * Accepts or refuses a change.
     *
     * @param needsAnswer whether the writer cannot compute the stored hash, and must be told if nothing changes
     */
    private List<StreamEffect> admit(IncomingRecord record, ChangeRequest request, boolean needsAnswer) {
        List<StreamEffect> conversion = resealer.convertNow(request.key());
        return concat(conversion, decide(record, request, needsAnswer));
    }

    private List<StreamEffect> decide(IncomingRecord record, ChangeRequest request, boolean needsAnswer) {
        AppKey key = request.key();
        NamespaceState namespace = accepted.namespace(key.namespace());
        AcceptedWish before = accepted.get(key).orElse(null);
        if (before != null && record.offset() == before.generation()) {
            return writer.repeat(key.namespace(), record.offset());
        }
        AdmissionResult result = ChangeAdmission.decideFinally(
                request, namespace, tenants::of, versions::kept, record.offset(), record.at());
        if (before != null && record.offset() < before.generation()) {
            // A later version is already accepted, so this record is being read again after a restart. Its problems
            // mean nothing, because its objects may belong to other applications by now. A release has no content of
            // its own.
            return request.kind() == ChangeRequest.Kind.Release ? List.of() : versions.rearchive(result.wish());
        }
        if (result.isRefused()) {
            List<StreamEffect> effects =
                    new ArrayList<>(dependsOnNeighbours(result) ? refusals.add(key, record.offset()) : List.of());
            effects.addAll(RejectedRecordReporter.of(record, key, result.problems()));
            return effects;
        }
        if (refusals.has(key, record.offset())) {
            // This record is being read again after a restart, and was refused the first time. It must stay refused,
            // even though the objects or the quota that it needs are free now.
            return List.of();
        }
        String noEffect = result.noEffect();
        if (noEffect != null) {
            Event.Unchanged answer =
                    before != null && needsAnswer ? new Event.Unchanged(record.offset(), before.generation()) : null;
            return List.of(new StreamEffect.EmitEvent(
                    before == null ? Severity.Warning : Severity.Normal,
                    EventReasons.SPEC_UNCHANGED,
                    key.toString(),
                    null,
                    noEffect,
                    null,
                    answer));
        }
        return result.newVersions().stream()
                .flatMap(wish -> writer.store(wish, key).stream())
                .toList();
    }

    /** Whether a later change of another application could remove the reason for a refusal. */
    private static boolean dependsOnNeighbours(AdmissionResult result) {
        return result.problems().stream()
                .map(Problem::code)
                .anyMatch(code -> ChangeCheck.ObjectOwners.codes().contains(code)
                        || ChangeCheck.TenantLimits.codes().contains(code));
    }

    /** Removes the versions of applications that were deleted long ago. Called periodically. */
    public List<StreamEffect> expireVersions(Instant now) {
        return versions.expire(
                now,
                key -> accepted.get(key).map(wish -> wish.version().deleted()).orElse(true));
    }

    /** Returns the offset in the topic {@code specs} of the newest accepted record; -1 = none was accepted. */
    public long newest() {
        return Math.max(accepted.newest(), tenants.newest());
    }

    /**
     * Returns a warning event if the topic {@code specs} was recreated or truncated. Offsets in that topic serve as
     * version numbers, so new specs would then be ignored as outdated.
     *
     * @param offset the end offset of the topic
     * @param generation the highest accepted offset at the time when the end offset was requested
     */
    public List<StreamEffect> checkInboxEnd(long offset, long generation) {
        return offset > generation
                ? List.of()
                : List.of(StreamEffect.EmitEvent.of(
                        Severity.Warning,
                        EventReasons.INBOX_BEHIND,
                        null,
                        null,
                        Topics.SPECS + " ends at offset " + offset + ", but generation " + generation
                                + " was accepted from it: it was made anew, or lost its end. Every new version of a"
                                + " known application is ignored until the topic is longer than it was."));
    }

    private static List<StreamEffect> concat(List<StreamEffect> first, List<StreamEffect> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
