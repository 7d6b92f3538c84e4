package io.qonnect.kb.disclosure;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Secrets that clusters were sent, from the decision log and from the topic {@code commands.secrets.sent}. A decision lists the objects
 * of each copy, and is in the log before any command follows from it. The topic keeps those facts after the log is trimmed. Not thread safe.
 */
public final class SentSecretIndex {
    private final Set<SentSecret> stored = new HashSet<>();
    /** The Secrets that decisions list and the topic lacks, oldest first. */
    private final Set<SentSecret> unstored = new LinkedHashSet<>();

    private @Nullable Coverage storedCoverage;
    private long lastStoredOffset = -1;
    /** The records of the decision log that were read without a gap; null = none. */
    private @Nullable Coverage read;

    private long firstReadOffset = -1;

    /**
     * Takes a record of the decision log, whether or not it took effect: listing one Secret too many does no harm.
     *
     * @param carriers see {@link SentSecret#listedBy}
     */
    public void onDecision(long offset, Decision decision, Set<String> carriers) {
        add(SentSecret.listedBy(decision, carriers));
        if (firstReadOffset < 0) {
            firstReadOffset = offset;
        }
        if (read != null) {
            read = new Coverage(read.since(), read.fromStart(), offset + 1);
        } else if (!decision.kind().isRefresh()) {
            // a refresh has the time of the decision that it repeats
            read = new Coverage(decision.at(), firstReadOffset == 0, offset + 1);
        }
    }

    /** Notes that records of the decision log were deleted before they were read. */
    public void onDecisionsLost() {
        read = null;
        firstReadOffset = -1;
    }

    /** Adds Secrets that a decision lists. */
    public void add(Collection<SentSecret> secrets) {
        secrets.stream().filter(secret -> !stored.contains(secret)).forEach(unstored::add);
    }

    /** Takes a record of the topic {@code commands.secrets.sent}. Tombstones and unreadable records are skipped. */
    public void onStored(long offset, @Nullable String key, byte @Nullable [] value) {
        if (offset <= lastStoredOffset) {
            // the topic was deleted and created again
            unstored.addAll(stored);
            stored.clear();
        }
        lastStoredOffset = offset;
        if (value == null) {
            return;
        }
        if (Coverage.KEY.equals(key)) {
            Json.tryRead(value, Coverage.class).ifPresent(coverage -> storedCoverage = coverage);
        } else {
            Json.tryRead(value, SentSecret.class).ifPresent(secret -> {
                stored.add(secret);
                unstored.remove(secret);
            });
        }
    }

    /** Returns the Secrets that one cluster was sent, in no order. */
    public Stream<SentSecret> sentTo(String cluster) {
        return Stream.concat(stored.stream(), unstored.stream())
                .filter(secret -> secret.cluster().equals(cluster));
    }

    /** Returns the Secrets that the topic lacks, oldest first. */
    public Set<SentSecret> unstored() {
        return Collections.unmodifiableSet(unstored);
    }

    public Optional<Coverage> storedCoverage() {
        return Optional.ofNullable(storedCoverage);
    }

    /**
     * Returns the stretch of the decision log that this index knows without a gap; empty = no decision was read. If the log was trimmed beyond the
     * stored stretch, as by a lead of an earlier release, only what was read counts.
     */
    public Optional<Coverage> coverage() {
        Coverage earlier = storedCoverage;
        boolean joins = read != null && !read.fromStart() && earlier != null && earlier.endOffset() >= firstReadOffset;
        return Optional.ofNullable(read)
                .map(own -> joins && earlier != null
                        ? new Coverage(earlier.since(), earlier.fromStart(), own.endOffset())
                        : own);
    }

    /** Copies the state of another index, with the Secrets of some applications only. */
    public void copyFrom(SentSecretIndex other, Predicate<AppKey> included) {
        stored.clear();
        unstored.clear();
        other.stored.stream()
                .filter(secret -> included.test(secret.application()))
                .forEach(stored::add);
        other.unstored.stream()
                .filter(secret -> included.test(secret.application()))
                .forEach(unstored::add);
        storedCoverage = other.storedCoverage;
        lastStoredOffset = other.lastStoredOffset;
        read = other.read;
        firstReadOffset = other.firstReadOffset;
    }
}
