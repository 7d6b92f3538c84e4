package io.qonnect.planner.output;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.disclosure.Coverage;
import io.qonnect.kb.disclosure.SentSecret;
import io.qonnect.kb.disclosure.SentSecretIndex;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies the Secrets that decisions list to the topic {@code commands.secrets.sent}, so that they stay known when the decision log is trimmed. No command waits
 * for this. Every replica feeds the recorder, but only the leader asks for the records to write. No I/O; not thread safe.
 */
public final class SentSecretRecorder {
    /** Maximum number of records that are written and not yet read back. */
    private static final int WINDOW = 500;
    /** How long a record may stay unread before it is written again, and how often the {@link Coverage} is written. */
    private static final long INTERVAL_NANOS = 60_000_000_000L;

    /** A record for the topic, whose value is a {@link SentSecret} or a {@link Coverage}. */
    public record Write(String key, Record value) {}

    private final SentSecretIndex index = new SentSecretIndex();
    /** The custom resources with Secrets in any version that was read, for the few applications that have such. */
    private final Map<AppKey, Set<String>> carriers = new HashMap<>();

    private final Set<SentSecret> unread = new HashSet<>();
    private long writtenAt;
    /** {@link #WINDOW}, or 1 while nothing is read back, as when the topic is missing. */
    private int window = WINDOW;
    /** When the coverage was last written; null = it is due. */
    private @Nullable Long coverageWrittenAt;

    /**
     * Takes a version of an application.
     *
     * @param decision the application's newest decision, which may have been read first; null = none
     */
    public void onWish(Wish wish, @Nullable Decision decision) {
        Set<String> found = SentSecret.carriersOf(wish);
        if (!found.isEmpty()) {
            carriers.computeIfAbsent(wish.application(), none -> new HashSet<>())
                    .addAll(found);
            if (decision != null) {
                index.add(SentSecret.listedBy(decision, found));
            }
        }
    }

    public void onDecision(long offset, Decision decision) {
        index.onDecision(offset, decision, carriers.getOrDefault(decision.application(), Set.of()));
    }

    /** Takes a record that was read from the topic. */
    public void onStored(long offset, @Nullable String key, byte @Nullable [] value) {
        index.onStored(offset, key, value);
        window = WINDOW;
    }

    /** Makes the coverage due, because the decision log is about to be trimmed. */
    public void onTrim() {
        coverageWrittenAt = null;
    }

    /** Returns the Secrets that decisions list and the topic lacks. */
    public Set<SentSecret> unstored() {
        return index.unstored();
    }

    /** Returns the records to write now. */
    public List<Write> next(long nanos) {
        unread.retainAll(index.unstored());
        if (!unread.isEmpty() && nanos - writtenAt >= INTERVAL_NANOS) {
            unread.clear();
            window = 1;
        }
        if (index.unstored().isEmpty()) {
            return dueCoverage(nanos);
        }
        if (!unread.isEmpty()) {
            return List.of();
        }
        List<SentSecret> batch = index.unstored().stream().limit(window).toList();
        unread.addAll(batch);
        writtenAt = nanos;
        return batch.stream().map(secret -> new Write(secret.key(), secret)).toList();
    }

    private List<Write> dueCoverage(long nanos) {
        Optional<Coverage> coverage = index.coverage();
        if (coverage.isEmpty()
                || coverage.equals(index.storedCoverage())
                || (coverageWrittenAt != null && nanos - coverageWrittenAt < INTERVAL_NANOS)) {
            return List.of();
        }
        coverageWrittenAt = nanos;
        return List.of(new Write(Coverage.KEY, coverage.get()));
    }
}
