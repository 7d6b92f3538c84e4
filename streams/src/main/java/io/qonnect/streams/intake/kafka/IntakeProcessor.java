package io.qonnect.streams.intake.kafka;

import io.qonnect.connections.KeyringFile;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.intake.IntakeCore;
import io.qonnect.streams.kafka.PollTimeoutPolicy;
import io.qonnect.streams.kafka.StartupPunctuator;
import io.qonnect.streams.kafka.StreamEffectExecutor;
import io.qonnect.streams.kafka.TopologyNodeNames;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/** Runs {@link IntakeCore}. A single task reads the topic {@code specs}. */
@NullUnmarked // fields are set by init, which Kafka Streams calls first
final class IntakeProcessor extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
    private static final Duration REPUBLISH_INTERVAL = Duration.ofMinutes(10);

    /**
     * Number of stored specs that one punctuation writes to the topic {@code applications} again. The number is small,
     * because this periodic rewrite is not urgent and causes work for every reader of the topic.
     */
    private static final int REPUBLISH_BATCH = 10;

    private static final Duration KEY_FILE_INTERVAL = Duration.ofSeconds(2);

    private final TopologyNodeNames outputs;
    private final String source;
    private final Supplier<CompletableFuture<Long>> inboxEnd;
    private final PollTimeoutPolicy pollTimeoutPolicy;
    private final Supplier<IntakeCore> cores;
    private final Supplier<KeyringFile.Content> keys;
    private IntakeCore core;
    private SpecsTopicTruncationCheck inbox;
    private StreamEffectExecutor runner;

    /**
     * Progress of the periodic rewrite of all stored specs to the topic {@code applications}: the state store key,
     * without its prefix, of the spec written last. Empty = none is written yet; null = no rewrite is running.
     */
    private @Nullable String republishCursor;

    /**
     * Creates the processor.
     *
     * @param inboxEnd queries the end offset of {@code specs}
     */
    IntakeProcessor(
            TopologyNodeNames outputs,
            String source,
            Supplier<CompletableFuture<Long>> inboxEnd,
            Supplier<IntakeCore> cores,
            Supplier<KeyringFile.Content> keys,
            PollTimeoutPolicy pollTimeoutPolicy) {
        this.pollTimeoutPolicy = pollTimeoutPolicy;
        this.outputs = outputs;
        this.source = source;
        this.inboxEnd = inboxEnd;
        this.cores = cores;
        this.keys = keys;
    }

    @Override
    public void init(ProcessorContext<byte[], byte[]> context) {
        super.init(context);
        core = cores.get();
        inbox = new SpecsTopicTruncationCheck(core, inboxEnd);
        runner = new StreamEffectExecutor(context, outputs, source);
        runner.restoreAll(core::restore);
        StartupPunctuator.scheduleOnce(context, this::begin);
        context.schedule(REPUBLISH_INTERVAL, PunctuationType.WALL_CLOCK_TIME, at -> beginUnlessRunning());
        context.schedule(pollTimeoutPolicy.tick(), PunctuationType.WALL_CLOCK_TIME, at -> republishNext());
        context.schedule(KEY_FILE_INTERVAL, PunctuationType.WALL_CLOCK_TIME, at -> updateKeys());
    }

    @Override
    public void process(Record<byte[], byte[]> record) {
        // records can arrive before the first punctuation
        updateKeys();
        IncomingRecord incoming = runner.incoming(record);
        String trace = RecordHeaders.trace(record.headers()).orElse(null);
        runner.runInSpan("accept", incoming, trace, () -> core.spec(incoming));
    }

    private void updateKeys() {
        KeyringFile.Content file = keys.get();
        runner.runTimed(() -> core.updateKeys(file.keys(), file.problem(), now()));
    }

    private Instant now() {
        return Instant.ofEpochMilli(context().currentSystemTimeMs());
    }

    private void begin() {
        updateKeys();
        runner.runTimed(core::announceSealing);
        runner.runTimed(core::forgetSuperseded);
        runner.runTimed(() -> core.expireVersions(now()));
        runner.runTimed(core::publishTenants);
        inbox.startQuery();
        republishCursor = "";
        republishNext();
    }

    /**
     * Starts to republish the current version of every application, unless the previous run is still in progress.
     * Restarting an unfinished run each time would mean that the last applications are never republished.
     */
    private void beginUnlessRunning() {
        if (republishCursor == null) {
            begin();
        }
    }

    private void republishNext() {
        runner.runTimed(inbox::pollResult);
        if (core.resealer().hasWork(now())) {
            runner.runTimed(() -> core.resealer().step(now()));
            pollTimeoutPolicy.markWorkPending();
        }
        // a wish that waits for its conversion must not be written in its old form again
        if (republishCursor != null && !core.resealer().hasWishesLeft()) {
            republishCursor = runner.republishStored(
                    IntakeCore.WISH, republishCursor, REPUBLISH_BATCH, IntakeCore::applicationOf);
            pollTimeoutPolicy.markWorkPending();
        }
    }
}
