package io.qonnect.streams.intake;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.reading.ApplicationReader;
import io.qonnect.kb.application.reading.OrphanDeletionFormat;
import io.qonnect.kb.change.ApplicationOwnershipCheck;
import io.qonnect.kb.change.ObjectOwnerIndex;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.DocumentParseResult;
import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.reader.Problem;
import io.qonnect.kb.reader.ReadResult;
import io.qonnect.kb.reader.SafeText;
import io.qonnect.kb.reader.StrictDocumentParser;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.tenant.QuotaUsage;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantCheck;
import io.qonnect.kb.tenant.TenantDocumentCodec;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Validates the records of the topic {@code specs}. A valid record is accepted as an application version, a deletion or
 * a tenant, unless it changes nothing. An invalid record becomes a dead letter that lists every problem, and the last
 * accepted version stays in force. Does no I/O; not thread safe.
 */
public final class IntakeCore {

    /**
     * Prefix of the state store keys of accepted application specs: {@code wish/namespace/name/generation}. An instance
     * that has lost its task without noticing may still write an old spec to the changelog. The generation in the key
     * keeps that write from overwriting a newer spec.
     */
    public static final String WISH = "wish/";

    private final Map<AppKey, AcceptedWish> accepted = new HashMap<>();
    private final TenantDirectory tenants = new TenantDirectory();
    private final ObjectOwnerIndex ownership = new ObjectOwnerIndex();
    private final RecentRefusals refusals = new RecentRefusals();
    private final VersionArchive versions = new VersionArchive();
    private final List<String> superseded = new ArrayList<>();
    private long newest = -1;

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
        if (!key.startsWith(WISH)) {
            return;
        }
        Wish wish = Json.read(value, Wish.class);
        AcceptedWish other = accepted.get(wish.application());
        if (other != null && other.generation() > wish.generation()) {
            superseded.add(key);
            return;
        }
        if (other != null) {
            superseded.add(other.kept());
        }
        setCurrentWish(wish, key);
    }

    /** Deletes the restored application versions and tenants that a newer version has superseded. */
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
        byte[] value = record.value();
        if (value == null) {
            return delete(record, false);
        }
        DocumentParseResult inspected = StrictDocumentParser.inspect(value);
        if (OrphanDeletionFormat.isOrphan(inspected)) {
            return delete(record, true);
        }
        if (TenantDocumentCodec.isTenant(inspected)) {
            ReadResult<Tenant> tenant = TenantDocumentCodec.read(inspected, record.offset());
            return tenant.isOk()
                    ? tenants.accept(tenant.orElseThrow(), record.change().author())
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
        return read.isOk()
                ? application(record, read.orElseThrow(), problems)
                : RejectedRecordReporter.of(record, declaredKey, problems);
    }

    /**
     * Accepts or refuses an application that was parsed without errors. Checks that it stays within its namespace's
     * limits, and that none of its Kubernetes objects belongs to another application.
     *
     * @param problems problems already found in the record, such as a wrong key; any problem refuses the record
     */
    private List<StreamEffect> application(IncomingRecord record, Application application, List<Problem> problems) {
        AppKey key = application.key();
        if (tenants.isSetSince(key.namespace(), record.offset())) {
            // The namespace's limits come from a later offset, so this record is being read again after a restart. It
            // was already checked against the limits of its time.
            return List.of();
        }
        Optional<Tenant> tenant = tenants.of(key.namespace());
        Wish wish = published(
                record,
                tenant.map(limits -> limits.restrictToClusters(application))
                        .orElse(application)
                        .wish(record.offset()));
        if (isSuperseded(key, record.offset())) {
            // A later spec is already accepted, so this record is being read again after a restart. Do not check it
            // again, because its Kubernetes objects may belong to other applications by now.
            return versions.rearchive(wish);
        }
        List<Problem> conflicts = new ArrayList<>(ownership.conflicts(key, application.spec()));
        AcceptedWish before = accepted.get(key);
        if (before == null || !before.hash().equals(wish.hash())) {
            tenant.ifPresent(limits -> conflicts.addAll(TenantCheck.problems(
                    limits,
                    application.spec(),
                    usageOfOthers(key),
                    before == null ? QuotaUsage.NONE : before.usage())));
        }
        problems.addAll(conflicts);
        if (!problems.isEmpty()) {
            List<StreamEffect> effects =
                    new ArrayList<>(conflicts.isEmpty() ? List.of() : refusals.add(key, record.offset()));
            effects.addAll(RejectedRecordReporter.of(record, key, problems));
            return effects;
        }
        if (refusals.has(key, record.offset())) {
            // This record is being read again after a restart, and was refused the first time. It must stay refused,
            // even though the objects or the quota that it needs are free now.
            return List.of();
        }
        return accept(record, wish);
    }

    /** Returns what the other applications of a namespace request. */
    private QuotaUsage usageOfOthers(AppKey key) {
        return accepted.entrySet().stream()
                .filter(other -> other.getKey().namespace().equals(key.namespace())
                        && !other.getKey().equals(key))
                .map(other -> other.getValue().usage())
                .reduce(QuotaUsage.NONE, QuotaUsage::plus);
    }

    /**
     * Writes the limits of every namespace to the topic {@code tenants} again, in case an earlier write was lost.
     * Called at the start and periodically.
     */
    public List<StreamEffect> publishTenants() {
        return tenants.publishAll();
    }

    private List<StreamEffect> delete(IncomingRecord record, boolean orphan) {
        String text = record.keyText();
        AppKey key;
        try {
            key = text == null ? null : AppKey.parse(text);
        } catch (IllegalArgumentException e) {
            key = null;
        }
        if (key == null) {
            Problem problem = new Problem(
                    ErrorCodes.KEY_MISSING,
                    "",
                    0,
                    0,
                    (orphan ? "asks for a deletion under " : "is null under ")
                            + (text == null ? "no key" : "the key " + SafeText.quoted(text)),
                    (orphan ? "it" : "a null value") + " deletes the application that the key names",
                    "Write the application's name, or namespace/name, as the key");
            return RejectedRecordReporter.of(record, null, List.of(problem));
        }
        Wish wish =
                published(record, new Wish(key, record.offset(), ApplicationSpecHasher.DELETED, true, null, orphan));
        if (isSuperseded(key, record.offset())) {
            return versions.rearchive(wish);
        }
        AcceptedWish before = accepted.get(key);
        if (before == null) {
            return List.of(newEvent(
                    Severity.Warning,
                    EventReasons.SPEC_UNCHANGED,
                    key,
                    key + " is not there, so there is nothing to delete."));
        }
        String writer = record.change().owner();
        if (writer != null && !before.deleted() && !writer.equals(before.owner())) {
            return List.of(newEvent(
                    Severity.Normal,
                    EventReasons.SPEC_UNCHANGED,
                    key,
                    key + " stays, because it does not belong to its deleted resource in " + writer + "."));
        }
        return accept(record, wish);
    }

    private static Wish published(IncomingRecord record, Wish wish) {
        return wish.published(record.change().author(), record.at())
                .ownedBy(record.change().owner());
    }

    private List<StreamEffect> accept(IncomingRecord record, Wish wish) {
        AppKey key = wish.application();
        AcceptedWish before = accepted.get(key);
        if (before != null && record.offset() == before.generation()) {
            List<StreamEffect> republishEffects =
                    new ArrayList<>(List.of(new StreamEffect.Publish(key.toString(), wish)));
            republishEffects.addAll(versions.rearchive(wish));
            return republishEffects;
        }
        Optional<Problem> owned =
                ApplicationOwnershipCheck.conflict(key, before == null ? null : before.owner(), record.change());
        if (owned.isPresent()) {
            return RejectedRecordReporter.of(record, key, List.of(owned.get()));
        }
        if (before != null && before.equalsWish(wish)) {
            String what = wish.deleted() ? " is deleted already." : " is unchanged.";
            return List.of(newEvent(Severity.Normal, EventReasons.SPEC_UNCHANGED, key, key + what));
        }
        // Check the expected generation (the optimistic lock) last. A client that retries a successful update then gets
        // "unchanged" from the check above instead of a conflict.
        Optional<Problem> unmet = GenerationCheck.problem(record.change().expected(), key, before);
        if (unmet.isPresent()) {
            return RejectedRecordReporter.of(record, key, List.of(unmet.get()));
        }
        String kept = WISH + key + "/" + wish.generation();
        setCurrentWish(wish, kept);
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.Publish(key.toString(), wish));
        effects.addAll(versions.add(wish, before));
        effects.add(new StreamEffect.StoreValue(kept, wish));
        if (before != null) {
            effects.add(new StreamEffect.StoreValue(before.kept(), null));
        }
        effects.add(new StreamEffect.EmitEvent(
                Severity.Normal, EventReasons.SPEC_ACCEPTED, key.toString(), null, accepted(wish), wish.author()));
        return effects;
    }

    /** Removes the versions of applications that were deleted long ago. Called periodically. */
    public List<StreamEffect> expireVersions(Instant now) {
        return versions.expire(
                now, key -> !accepted.containsKey(key) || accepted.get(key).deleted());
    }

    /** Returns the offset in the topic {@code specs} of the newest accepted record; -1 = none was accepted. */
    public long newest() {
        return Math.max(newest, tenants.newest());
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
                : List.of(newEvent(
                        Severity.Warning,
                        EventReasons.INBOX_BEHIND,
                        null,
                        Topics.SPECS + " ends at offset " + offset + ", but generation " + generation
                                + " was accepted from it: it was made anew, or lost its end. Every new version of a"
                                + " known application is ignored until the topic is longer than it was."));
    }

    private static String accepted(Wish wish) {
        ApplicationSpec spec = wish.spec();
        String what = spec == null
                ? "to be deleted" + (wish.orphan() ? ", with its objects left running" : "")
                : spec.components().size() + (spec.components().size() == 1 ? " component" : " components");
        return wish.application() + " is accepted as generation " + wish.generation() + ": " + what
                + (wish.author() == null ? "" : "," + AuthorNameSanitizer.by(wish.author())) + ".";
    }

    private void setCurrentWish(Wish wish, String kept) {
        AppKey key = wish.application();
        accepted.put(key, AcceptedWish.of(wish, kept));
        newest = Math.max(newest, wish.generation());
        ApplicationSpec spec = wish.spec();
        if (spec == null) {
            ownership.release(key);
        } else {
            ownership.own(key, spec);
        }
    }

    private boolean isSuperseded(AppKey key, long offset) {
        AcceptedWish now = accepted.get(key);
        return now != null && offset < now.generation();
    }

    private static StreamEffect newEvent(
            Severity severity, String reason, @Nullable AppKey application, String message) {
        return new StreamEffect.EmitEvent(
                severity, reason, application == null ? null : application.toString(), null, message);
    }
}
