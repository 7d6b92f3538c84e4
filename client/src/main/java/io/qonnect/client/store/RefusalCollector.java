package io.qonnect.client.store;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Keeps the newest refused change of each application, and tells whether a later change has been accepted. */
final class RefusalCollector {
    private static final int MAX_PROBLEMS = 5;

    private record Refusal(long offset, RefusedVersion version) {}

    private final Map<AppKey, Refusal> newest = new TreeMap<>();

    /** When each application was last published as it is already. Such a change is accepted without a generation. */
    private final Map<AppKey, Instant> confirmedAt = new HashMap<>();

    private @Nullable Refusal newestWithoutName;

    void accept(DeadLetter letter, Instant at) {
        Refusal refusal = new Refusal(
                letter.offset(),
                new RefusedVersion(
                        at,
                        letter.field(),
                        letter.problems().stream().limit(MAX_PROBLEMS).toList()));
        // the key stands in for a document that is too broken to have a name, and in dead letters of earlier releases
        Optional<AppKey> application = parseKey(letter.application()).or(() -> parseKey(letter.key()));
        if (application.isPresent()) {
            newest.merge(application.get(), refusal, RefusalCollector::later);
        } else {
            newestWithoutName = newestWithoutName == null ? refusal : later(newestWithoutName, refusal);
        }
    }

    void accept(Event event, Instant at) {
        if (event.reason().equals(EventReasons.SPEC_UNCHANGED)) {
            parseKey(event.application()).ifPresent(application -> confirmedAt.put(application, at));
        }
    }

    /** Keeps the first of two refusals of one offset, because Intake refuses a record again after a restart. */
    private static Refusal later(Refusal known, Refusal next) {
        return next.offset() > known.offset() ? next : known;
    }

    private static Optional<AppKey> parseKey(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(AppKey::parse);
        } catch (IllegalArgumentException noName) {
            return Optional.empty();
        }
    }

    /** Returns the refused change of an application, unless a later one was accepted. */
    Optional<RefusedVersion> of(AppKey application, @Nullable Wish current) {
        Instant confirmed = confirmedAt.getOrDefault(application, Instant.MIN);
        return Optional.ofNullable(newest.get(application))
                .filter(refusal -> current == null || current.generation() < refusal.offset())
                .map(Refusal::version)
                .filter(version -> !confirmed.isAfter(version.at()));
    }

    Set<AppKey> applications() {
        return Collections.unmodifiableSet(newest.keySet());
    }

    Optional<RefusedVersion> withoutName() {
        return Optional.ofNullable(newestWithoutName).map(Refusal::version);
    }

    /** Forgets what concerns names that no application has, beyond the newest {@code max} refusals of such names. */
    void trim(Predicate<AppKey> exists, int max) {
        newest.entrySet().stream()
                .filter(entry -> !exists.test(entry.getKey()))
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().offset()))
                .skip(max)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(newest::remove);
        confirmedAt.keySet().removeIf(application -> !exists.test(application) && !newest.containsKey(application));
    }

    void copyFrom(RefusalCollector source, Visibility reader) {
        MapCopier.replace(newest, source.newest, (application, any) -> reader.shows(application));
        MapCopier.replace(confirmedAt, source.confirmedAt, (application, any) -> reader.shows(application));
        newestWithoutName = reader.showsAll() ? source.newestWithoutName : null;
    }

    /** Whether a reader may see a refusal. One that names no application may quote any name. */
    static boolean isShown(DeadLetter letter, Visibility reader) {
        return reader.showsAll()
                || parseKey(letter.application())
                        .or(() -> parseKey(letter.key()))
                        .filter(reader::shows)
                        .isPresent();
    }
}
