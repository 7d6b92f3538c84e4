package io.qonnect.streams.score.kafka;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.kafka.PollTimeoutPolicy;
import io.qonnect.streams.kafka.StartupPunctuator;
import io.qonnect.streams.kafka.StreamEffectExecutor;
import io.qonnect.streams.kafka.TopologyNodeNames;
import io.qonnect.streams.score.ProfileReader;
import io.qonnect.streams.score.ScoreTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link ScoreTask} in a task. Applications that must be scored again are scored in short time slices, so that new
 * specs are not delayed.
 */
@NullUnmarked // fields are set by init, which Kafka Streams calls first
final class ScoreProcessor extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
    private static final Duration REPUBLISH_INTERVAL = Duration.ofMinutes(10);

    /**
     * Longest time for which a task rescores applications in one go. About a dozen tasks share one or two threads, and
     * new wishes must not be delayed.
     */
    private static final Duration SLICE = Duration.ofMillis(4);

    private final TopologyNodeNames outputs;
    private final String source;
    private final PollTimeoutPolicy pollTimeoutPolicy;
    private final Duration tick;
    private ScoreTask core;
    private StreamEffectExecutor runner;
    private UsageEstimatorRunner history;
    private long lastSlice;

    ScoreProcessor(TopologyNodeNames outputs, String source, PollTimeoutPolicy pollTimeoutPolicy) {
        this.outputs = outputs;
        this.source = source;
        this.pollTimeoutPolicy = pollTimeoutPolicy;
        this.tick = pollTimeoutPolicy.tick();
    }

    @Override
    public void init(ProcessorContext<byte[], byte[]> context) {
        super.init(context);
        core = new ScoreTask();
        lastSlice = System.nanoTime() - tick.toNanos();
        runner = new StreamEffectExecutor(context, outputs, source);
        runner.restoreAll(core::restore);
        history = new UsageEstimatorRunner(context, source, core);
        core.core().queueRepublish(true);
        StartupPunctuator.scheduleOnce(context, this::sliceIfWaiting);
        context.schedule(tick, PunctuationType.WALL_CLOCK_TIME, at -> sliceIfWaiting());
        context.schedule(
                REPUBLISH_INTERVAL,
                PunctuationType.WALL_CLOCK_TIME,
                at -> core.core().queueRepublish(false));
    }

    @Override
    public void process(Record<byte[], byte[]> record) {
        advance();
        IncomingRecord incoming = runner.incoming(record);
        String trace = RecordHeaders.trace(record.headers()).orElse(null);
        if (incoming.topic().equals(Topics.APPLICATIONS)) {
            runner.runInSpan("score", incoming, trace, () -> read(incoming));
        } else {
            runner.run(incoming, trace, () -> read(incoming));
        }
        if (core.core().isMarked() && System.nanoTime() - lastSlice > tick.toNanos() / 2) {
            slice();
        }
        updatePollTimeout();
    }

    private void updatePollTimeout() {
        if (core.core().hasPendingWork()) {
            pollTimeoutPolicy.markWorkPending();
        }
    }

    private List<StreamEffect> read(IncomingRecord record) {
        try {
            byte[] value = record.value();
            return value == null ? handleTombstone(record) : read(record, value);
        } catch (UnreadableRecordException e) {
            String message = "The record in " + record.place() + " is passed over: " + e.getMessage();
            return List.of(
                    StreamEffect.EmitEvent.of(Severity.Warning, EventReasons.RECORD_UNREADABLE, null, null, message));
        }
    }

    private List<StreamEffect> read(IncomingRecord record, byte[] value) throws UnreadableRecordException {
        return switch (record.topic()) {
            case Topics.APPLICATIONS -> wish(Json.read(value, Wish.class));
            case Topics.CLUSTER_PROFILES -> core.onProfile(ProfileReader.read(value), record.offset());
            case Topics.PLACEMENTS -> placement(Json.read(value, Placement.class));
            case Topics.RESCORE -> core.onRescore(Json.read(value, RescoreRequest.class));
            default -> List.of();
        };
    }

    private List<StreamEffect> wish(Wish wish) {
        List<StreamEffect> effects = core.onWish(wish);
        history.changed(wish.application(), null);
        return effects;
    }

    private List<StreamEffect> placement(Placement placement) {
        List<StreamEffect> effects = core.onPlacement(placement);
        history.changed(placement.component().application(), placement);
        return effects;
    }

    private List<StreamEffect> handleTombstone(IncomingRecord record) throws UnreadableRecordException {
        @Nullable String key = record.keyText();
        if (key != null && record.topic().equals(Topics.CLUSTER_PROFILES)) {
            return core.onProfileGone(key, record.offset());
        }
        if (!record.topic().equals(Topics.PLACEMENTS) || key == null) {
            return List.of();
        }
        try {
            ComponentKey component = ComponentKey.parse(key);
            List<StreamEffect> effects = core.onPlacementGone(component);
            history.changed(component.application(), null);
            return effects;
        } catch (IllegalArgumentException e) {
            throw new UnreadableRecordException(String.valueOf(e.getMessage()), e);
        }
    }

    private void advance() {
        core.core().advance(Instant.ofEpochMilli(context().currentSystemTimeMs()));
    }

    private void sliceIfWaiting() {
        advance();
        if (core.core().hasPendingWork()) {
            slice();
        }
        updatePollTimeout();
    }

    /**
     * Scores queued applications for up to {@link #SLICE}, then frees the stream thread for new records. If no
     * application has changed inputs, publishes at most one application's unchanged scores again. That periodic rewrite
     * is slow on purpose, because it causes work for every reader of the topic.
     */
    private void slice() {
        long startNanos = System.nanoTime();
        do {
            runner.runTimed(() -> core.next().orElse(List.of()));
            lastSlice = System.nanoTime();
        } while (core.core().isMarked() && lastSlice - startNanos < SLICE.toNanos());
    }
}
