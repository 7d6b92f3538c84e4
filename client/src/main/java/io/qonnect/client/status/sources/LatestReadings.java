package io.qonnect.client.status.sources;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last record of each series in the topic {@code readings}. Assess publishes only the readings that reach a cluster, so a source that reaches none can be seen only in this topic.
 * A record is parsed fully only when it is asked for, because most are replaced before. Not thread safe.
 */
public final class LatestReadings {
    /** How far back records count. The longest period of a source is a day. */
    public static final Duration WINDOW = Duration.ofHours(25);

    /** The most records that a command reads, so that a busy topic delays it by no more than seconds. */
    public static final long MAX_RECORDS = 200_000;

    /** Upper limit for the series, since any producer can invent new ones. Those that were written longest ago are dropped. */
    private static final int MAX_SERIES = 20_000;

    /** The fields that the records of one series have in common. */
    record Series(
            @Nullable String source,
            @Nullable String metric,
            @Nullable String cluster,
            @Nullable Map<String, String> selector,
            @Nullable String component,
            @Nullable Map<String, String> nodes) {}

    private final Map<Series, Supplier<ReceivedReading>> latest = new LinkedHashMap<>();

    /** Adds a record. Records that name no source are skipped; the event {@code ReadingRefused} reports them. */
    public void accept(TopicRecord record) {
        byte[] value = record.value();
        if (value == null) {
            return;
        }
        Json.tryRead(value, Series.class)
                .or(() -> StrictDocumentParser.read(value)
                        .value()
                        .flatMap(yaml -> Json.tryRead(Json.bytes(yaml.value()), Series.class)))
                .ifPresent(series -> {
                    String source = series.source();
                    if (source != null && DnsLabel.is(source)) {
                        put(series, new UnparsedReading(source, Instant.ofEpochMilli(record.timestamp()), value));
                    }
                });
    }

    private void put(Series series, UnparsedReading reading) {
        // remove first, so that the series moves to the end
        latest.remove(series);
        latest.put(series, reading);
        if (latest.size() > MAX_SERIES) {
            latest.remove(latest.keySet().iterator().next());
        }
    }

    /** Returns the last record of each series within {@link #WINDOW}, oldest first. */
    public List<ReceivedReading> all(Instant now) {
        return latest.values().stream()
                .map(Supplier::get)
                .filter(one -> one.at().plus(WINDOW).isAfter(now))
                .toList();
    }

    /** Replaces the series with some of those that another instance has. */
    public void copyFrom(LatestReadings source, Predicate<ReceivedReading> wanted) {
        latest.clear();
        source.latest.forEach((series, unparsed) -> {
            ReceivedReading reading = unparsed.get();
            if (wanted.test(reading)) {
                latest.put(series, () -> reading);
            }
        });
    }

    private static final class UnparsedReading implements Supplier<ReceivedReading> {
        private final String source;
        private final Instant at;
        private byte[] bytes;
        private @Nullable ReceivedReading parsed;

        UnparsedReading(String source, Instant at, byte[] bytes) {
            this.source = source;
            this.at = at;
            this.bytes = bytes;
        }

        @Override
        public ReceivedReading get() {
            if (parsed == null) {
                ReadResult<Reading> read = ReadingParser.read(bytes, at);
                parsed = new ReceivedReading(
                        source,
                        at,
                        read.value().orElse(null),
                        read.isOk() ? null : read.sentences().get(0));
                bytes = new byte[0];
            }
            return parsed;
        }
    }
}
