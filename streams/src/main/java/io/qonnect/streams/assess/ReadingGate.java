package io.qonnect.streams.assess;

import io.qonnect.kb.reader.ReadResult;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the records of {@code readings} before they reach Assess. A source that writes too much loses its surplus unread,
 * so that it delays no other source. Rates are judged by the broker's timestamps, so that a backlog is no flood. Not thread
 * safe.
 */
public final class ReadingGate {

    static final int PER_SOURCE_AND_SECOND = 300;
    private static final int PER_SECOND = 1_000;
    private static final int BURST_SECONDS = 10;

    /** A record counts once more for each this many bytes. */
    private static final int BYTES_PER_RECORD = 2_000;

    private static final int MAX_SOURCES = 1_000;
    private static final Pattern SOURCE = Pattern.compile("source\"? *: *\"?([a-z0-9-]{1,63})");

    /**
     * A record after its check.
     *
     * @param reading null = it is refused
     * @param refusal why; null = it is not refused
     */
    public record Checked(
            long offset,
            Instant arrival,
            String source,
            @Nullable Reading reading,
            @Nullable String refusal) {}

    private static final class Budget {
        private final int perSecond;
        private double left;
        private long at = Long.MIN_VALUE / 2;
        private long toldAt = Long.MIN_VALUE / 2;

        Budget(int perSecond) {
            this.perSecond = perSecond;
        }

        boolean spend(int records, long millis) {
            left = Math.min(BURST_SECONDS * perSecond, left + Math.max(0, millis - at) / 1000.0 * perSecond);
            at = Math.max(at, millis);
            boolean enough = left >= records;
            left -= enough ? records : 0;
            return enough;
        }

        /** Whether a refusal is worth telling: at most one in each second is. */
        boolean tells(long millis) {
            boolean due = millis - toldAt >= 1000;
            toldAt = due ? millis : toldAt;
            return due;
        }
    }

    private final Budget all = new Budget(PER_SECOND);
    private final Map<String, Budget> sources = new HashMap<>();

    /** Checks a record; empty = it is dropped without a word, as part of a flood that was told of. */
    public Optional<Checked> check(long offset, Instant arrival, byte @Nullable [] value) {
        byte[] bytes = value == null ? new byte[0] : value;
        Matcher named = SOURCE.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        String source = named.find() ? named.group(1) : "";
        if (sources.size() > MAX_SOURCES) {
            sources.clear();
        }
        Budget own = sources.computeIfAbsent(source, none -> new Budget(PER_SOURCE_AND_SECOND));
        int records = 1 + bytes.length / BYTES_PER_RECORD;
        long millis = arrival.toEpochMilli();
        Budget spent = own.spend(records, millis) ? all.spend(records, millis) ? null : all : own;
        if (spent != null) {
            String who = spent == all ? "all sources together write" : "its source writes";
            return spent.tells(millis)
                    ? Optional.of(new Checked(
                            offset,
                            arrival,
                            source,
                            null,
                            who + " more than " + spent.perSecond
                                    + " readings per second, and the surplus is dropped. Write less often."))
                    : Optional.empty();
        }
        ReadResult<Reading> read = ReadingReader.read(bytes, arrival);
        return Optional.of(new Checked(
                offset,
                arrival,
                source,
                read.value().orElse(null),
                read.isOk() ? null : read.sentences().get(0)));
    }
}
