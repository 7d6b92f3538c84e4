package io.qonnect.streams.kafka;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.telemetry.Traces;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the writes that the I/O-free logic of a Kafka Streams task requests. Each {@link StreamEffect} becomes a write to
 * the task's state store or a record forwarded to a sink node.
 */
public final class StreamEffectExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(StreamEffectExecutor.class);

    private final ProcessorContext<byte[], byte[]> context;
    private final KeyValueStore<String, byte[]> store;
    private final TopologyNodeNames outputs;
    private final String source;
    private long written;

    /**
     * Creates a runner for one task.
     *
     * @param source name of the process, used as source of its events
     */
    public StreamEffectExecutor(ProcessorContext<byte[], byte[]> context, TopologyNodeNames outputs, String source) {
        this.context = context;
        this.store = context.getStateStore(outputs.store());
        this.outputs = outputs;
        this.source = source;
    }

    /** Restores one stored value into a stage's in-memory state. */
    @FunctionalInterface
    public interface RestoreCallback {
        void restore(String key, byte[] value) throws UnreadableRecordException;
    }

    /** Passes all stored values to the callback, in key order. */
    public void restoreAll(RestoreCallback restore) {
        try (KeyValueIterator<String, byte[]> all = store.all()) {
            while (all.hasNext()) {
                KeyValue<String, byte[]> kept = all.next();
                try {
                    restore.restore(kept.key, kept.value);
                } catch (UnreadableRecordException | RuntimeException e) {
                    LOG.error("Skipping an unreadable stored value store={} key={}", outputs.store(), kept.key, e);
                }
            }
        }
    }

    /**
     * Publishes stored values again, unchanged and in key order.
     *
     * @param after key, without the prefix, after which to continue; empty = from the start
     * @param max upper limit for this call
     * @param name maps a state key without the prefix to the record key
     * @return key, without the prefix, of the last published value; null = there are no more
     */
    public @Nullable String republishStored(String prefix, String after, int max, UnaryOperator<String> name) {
        String last = null;
        // the range starts right after the last published key
        try (KeyValueIterator<String, byte[]> kept = store.range(prefix + after + '\0', prefix + Character.MAX_VALUE)) {
            for (int written = 0; written < max && kept.hasNext(); written++) {
                KeyValue<String, byte[]> next = kept.next();
                last = next.key.substring(prefix.length());
                forward(outputs.publish(), name.apply(last), next.value, outputs.type(), null);
            }
        }
        return last;
    }

    /** Returns the current record with its position. */
    public IncomingRecord incoming(Record<byte[], byte[]> record) {
        Optional<RecordMetadata> metadata = context.recordMetadata();
        return new IncomingRecord(
                metadata.map(RecordMetadata::topic).orElse(""),
                metadata.map(RecordMetadata::partition).orElse(-1),
                metadata.map(RecordMetadata::offset).orElse(-1L),
                record.key(),
                record.value(),
                RecordHeaders.change(record.headers()),
                Instant.ofEpochMilli(record.timestamp()),
                RecordHeaders.revision(record.headers()));
    }

    /**
     * Calls {@code core} to process a record, and executes the effects that it returns. If {@code core} throws, the
     * record is skipped and a warning event is written, so that one record cannot stop the task.
     */
    public void run(IncomingRecord record, @Nullable String trace, Supplier<List<StreamEffect>> core) {
        run(guarded("The record in " + record.place(), core), trace);
    }

    /**
     * Like {@link #run(IncomingRecord, String, Supplier)}, but also records a tracing span named {@code span}. No span
     * is recorded if {@code core} returns no effects.
     */
    public void runInSpan(
            String span, IncomingRecord record, @Nullable String trace, Supplier<List<StreamEffect>> core) {
        Instant startedAt = Instant.now();
        List<StreamEffect> effects = guarded("The record in " + record.place(), core);
        if (!effects.isEmpty()) {
            run(effects, Traces.span(span, trace, startedAt, Map.of("record", record.place())));
        }
    }

    /**
     * Calls {@code core} for work that has no input record, such as a punctuation, and executes the effects that it
     * returns. If {@code core} throws, a warning event is written and the task continues.
     */
    public void runTimed(Supplier<List<StreamEffect>> core) {
        run(guarded("What is due by now", core), null);
    }

    private static List<StreamEffect> guarded(String what, Supplier<List<StreamEffect>> core) {
        try {
            return core.get();
        } catch (RuntimeException e) {
            LOG.error("An input cannot be processed what={}", what, e);
            String message = what + " cannot be processed, which is a bug: " + e + ".";
            return List.of(StreamEffect.EmitEvent.of(
                    Severity.Warning, EventReasons.RECORD_NOT_PROCESSED, null, null, message));
        }
    }

    /** Executes effects in order. */
    public void run(List<StreamEffect> effects, @Nullable String trace) {
        for (StreamEffect effect : effects) {
            run(effect, trace);
            StreamsMetrics.count(effect);
        }
    }

    private void run(StreamEffect effect, @Nullable String trace) {
        switch (effect) {
            case StreamEffect.StoreValue keep -> {
                Object value = keep.value();
                store.put(keep.key(), value == null ? null : Json.bytes(value));
            }
            case StreamEffect.Publish publish ->
                forward(outputs.publish(), publish.key(), Json.bytes(publish.value()), outputs.type(), trace);
            case StreamEffect.Unpublish unpublish ->
                forward(outputs.publish(), unpublish.key(), null, outputs.type(), trace);
            case StreamEffect.Archive archive -> {
                Wish wish = archive.wish();
                forward(
                        TopologyNodeNames.VERSIONS,
                        archive.key(),
                        wish == null ? null : Json.bytes(wish),
                        outputs.type(),
                        trace);
            }
            case StreamEffect.ArchiveStored archive ->
                forward(TopologyNodeNames.VERSIONS, archive.key(), store.get(archive.kept()), outputs.type(), trace);
            case StreamEffect.PublishTenant publish ->
                forward(
                        TopologyNodeNames.TENANTS,
                        publish.tenant().namespace(),
                        Json.bytes(publish.tenant()),
                        "io.qonnect.tenant.v1",
                        trace);
            case StreamEffect.AnnounceSealing announce ->
                forward(
                        TopologyNodeNames.KEYS,
                        SealingStatus.KEY,
                        Json.bytes(announce.status()),
                        "io.qonnect.sealing.v1",
                        trace);
            case StreamEffect.WriteDeadLetter refuse -> {
                String key = refuse.letter().key();
                forward(
                        outputs.deadLetters(),
                        key == null ? "" : key,
                        Json.bytes(refuse.letter()),
                        "io.qonnect.dead-letter.v1",
                        trace,
                        new RecordHeader(
                                DeadLetterTopicExtractor.HEADER,
                                utf8(refuse.letter().topic())));
            }
            case StreamEffect.EmitEvent emit -> emitEvent(emit, trace);
        }
    }

    private void emitEvent(StreamEffect.EmitEvent emit, @Nullable String trace) {
        String application = emit.application();
        String cluster = emit.cluster();
        Event event = new Event(
                now(),
                emit.severity(),
                emit.reason(),
                source,
                application,
                null,
                cluster,
                emit.message(),
                emit.author(),
                emit.unchanged());
        String key = application == null ? cluster == null ? "" : cluster : application;
        forward(outputs.events(), key, Json.bytes(event), "io.qonnect.event.v1", trace);
    }

    private void forward(
            String child,
            String key,
            byte @Nullable [] value,
            String type,
            @Nullable String trace,
            RecordHeader... more) {
        String id = context.taskId() + "-" + now().toEpochMilli() + "-" + written++;
        var headers = new org.apache.kafka.common.header.internals.RecordHeaders();
        RecordHeaders.addTo(headers, RecordHeaders.of(type, source, id, now(), trace));
        for (RecordHeader header : more) {
            headers.add(header);
        }
        context.forward(new Record<>(utf8(key), value, context.currentSystemTimeMs(), headers), child);
    }

    private Instant now() {
        return Instant.ofEpochMilli(context.currentSystemTimeMs());
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
