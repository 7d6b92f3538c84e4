package io.qonnect.streams.assess;

import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.reading.Reading;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the records of {@code readings} before they reach the Assess stage. Records beyond a source's rate limit are
 * dropped unparsed, so that one source cannot delay the others. Rates are computed from the broker's timestamps, so
 * that reading a backlog does not exceed the limit. Not thread safe.
 */
public final class ReadingValidator {

    static final int PER_SOURCE_AND_SECOND = 300;
    private static final int PER_SECOND = 1_000;
    private static final int BURST_SECONDS = 10;

    /** For the rate limit, a record counts as one extra record for every block of this many bytes. */
    private static final int BYTES_PER_RECORD = 2_000;

    private static final int MAX_SOURCES = 1_000;
    private static final Pattern SOURCE = Pattern.compile("source\"? *: *\"?([a-z0-9-]{1,63})");

    /**
     * A checked record.
     *
     * @param reading the parsed reading; null = the record is refused
     * @param refusal reason for the refusal; null = the record is accepted
     */
    public record CheckedReading(
            long offset,
            Instant arrival,
            String source,
            @Nullable Reading reading,
            @Nullable String refusal) {}

    private static final class RateBudget {
        private final int perSecond;
        private double left;
        private long at = Long.MIN_VALUE / 2;
        private long reportedAt = Long.MIN_VALUE / 2;

        RateBudget(int perSecond) {
            this.perSecond = perSecond;
        }

        boolean tryAcquire(int records, long millis) {
            left = Math.min(BURST_SECONDS * perSecond, left + Math.max(0, millis - at) / 1000.0 * perSecond);
            at = Math.max(at, millis);
            boolean enough = left >= records;
            left -= enough ? records : 0;
            return enough;
        }

        /** Whether a refusal should be reported. At most one refusal per second is reported. */
        boolean shouldReport(long millis) {
            boolean due = millis - reportedAt >= 1000;
            reportedAt = due ? millis : reportedAt;
            return due;
        }
    }

    private final RateBudget all = new RateBudget(PER_SECOND);
    private final Map<String, RateBudget> sources = new HashMap<>();

    /**
     * Checks a record. The result is empty if the record exceeds a rate limit and an earlier record has already
     * reported the excess; the record is then dropped silently.
     */
    public Optional<CheckedReading> check(long offset, Instant arrival, byte @Nullable [] value) {
        byte[] bytes = value == null ? new byte[0] : value;
        Matcher named = SOURCE.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        String source = named.find() ? named.group(1) : "";
        if (sources.size() > MAX_SOURCES) {
            sources.clear();
        }
        RateBudget own = sources.computeIfAbsent(source, none -> new RateBudget(PER_SOURCE_AND_SECOND));
        int records = 1 + bytes.length / BYTES_PER_RECORD;
        long millis = arrival.toEpochMilli();
        RateBudget spent = own.tryAcquire(records, millis) ? all.tryAcquire(records, millis) ? null : all : own;
        if (spent != null) {
            String subject = spent == all ? "all sources together write" : "its source writes";
            return spent.shouldReport(millis)
                    ? Optional.of(new CheckedReading(
                            offset,
                            arrival,
                            source,
                            null,
                            subject + " more than " + spent.perSecond
                                    + " readings per second, and the surplus is dropped. Write less often."))
                    : Optional.empty();
        }
        ReadResult<Reading> read = ReadingParser.read(bytes, arrival);
        return Optional.of(new CheckedReading(
                offset,
                arrival,
                source,
                read.value().orElse(null),
                read.isOk() ? null : read.sentences().get(0)));
    }

    /** Like {@link #check(long, Instant, byte[])}, for a record that may have the header {@value Reading#KIND_HEADER}. */
    public Optional<CheckedReading> check(
            long offset, Instant arrival, byte @Nullable [] value, @Nullable String kindHeader) {
        return check(offset, arrival, value)
                .map(checked -> checked.reading() == null
                        ? checked
                        : new CheckedReading(
                                offset,
                                arrival,
                                checked.source(),
                                checked.reading().withKindOfHeader(kindHeader),
                                null));
    }
}
