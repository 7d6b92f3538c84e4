package io.qonnect.streams.assess.kafka;

import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.assess.AssessCore;
import io.qonnect.streams.assess.RegisteredClusters;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.kafka.StartupPunctuator;
import io.qonnect.streams.kafka.StreamEffectExecutor;
import io.qonnect.streams.kafka.TopologyNodeNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/** Runs {@link AssessCore}. A single task reads all registrations and reports. */
@NullUnmarked // fields are set by init, which Kafka Streams calls first
final class AssessProcessor extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
    private static final Duration REPUBLISH_INTERVAL = Duration.ofMinutes(10);

    private static final Duration GAUGE_INTERVAL = Duration.ofSeconds(5);

    private final TopologyNodeNames outputs;
    private final String source;
    private final AssessSettings settings;
    private final Duration tick;
    private final LongSupplier nanoClock;
    private final Supplier<CompletableFuture<RegisteredClusters>> clusters;
    private final ReadingsFeed.Opener opener;
    private final SilentSourceGauges gauges = new SilentSourceGauges();
    private ReadingsFeed readings;
    private StreamEffectExecutor serviceLevels;
    private AssessCore core;
    private StreamEffectExecutor runner;

    /**
     * The background read of the topic {@code clusters} that reveals which clusters were unregistered while this task
     * was down; null = its result has been applied.
     */
    private @Nullable CompletableFuture<RegisteredClusters> members;

    /**
     * Creates the processor.
     *
     * @param clusters reads the topic {@code clusters} to its end
     */
    AssessProcessor(
            TopologyNodeNames outputs,
            String source,
            AssessSettings settings,
            Duration tick,
            LongSupplier nanoClock,
            Supplier<CompletableFuture<RegisteredClusters>> clusters,
            ReadingsFeed.Opener opener) {
        this.opener = opener;
        this.outputs = outputs;
        this.source = source;
        this.settings = settings;
        this.tick = tick;
        this.nanoClock = nanoClock;
        this.clusters = clusters;
    }

    @Override
    public void init(ProcessorContext<byte[], byte[]> context) {
        super.init(context);
        core = new AssessCore(settings);
        runner = new StreamEffectExecutor(context, outputs, source);
        runner.restoreAll((key, value) -> core.restore(key, value, nanoClock.getAsLong()));
        // Each StreamEffectExecutor generates its own CloudEvents ids. A distinct source keeps (source, id) unique.
        serviceLevels = new StreamEffectExecutor(context, AssessTopology.SERVICE_LEVELS, source + "-service-levels");
        runner.runTimed(() -> core.readings(List.of(), wallTime()));
        readings = opener.from(core.nextReading());
        context.schedule(GAUGE_INTERVAL, PunctuationType.WALL_CLOCK_TIME, at -> gauges.update(core.silentSources()));
        members = clusters.get();
        StartupPunctuator.scheduleOnce(context, this::republishProfiles);
        context.schedule(tick, PunctuationType.WALL_CLOCK_TIME, at -> tick());
        context.schedule(REPUBLISH_INTERVAL, PunctuationType.WALL_CLOCK_TIME, at -> republishProfiles());
    }

    @Override
    public void process(Record<byte[], byte[]> record) {
        IncomingRecord incoming = runner.incoming(record);
        String trace = RecordHeaders.trace(record.headers()).orElse(null);
        runner.run(incoming, trace, () -> read(incoming));
    }

    private List<StreamEffect> read(IncomingRecord record) {
        if (record.topic().equals(Topics.CLUSTERS)) {
            return core.registration(record, nanoClock.getAsLong());
        }
        return Topics.clusterOfReports(record.topic())
                .map(cluster -> core.report(cluster, record, nanoClock.getAsLong()))
                .orElse(List.of());
    }

    private void tick() {
        CompletableFuture<RegisteredClusters> pendingRead = members;
        if (pendingRead != null && pendingRead.isDone()) {
            members = pendingRead.isCompletedExceptionally() ? clusters.get() : null;
            if (members == null) {
                runner.runTimed(() -> core.members(pendingRead.join(), nanoClock.getAsLong()));
            }
        }
        runner.runTimed(() -> core.readings(readings.take(), wallTime()));
        serviceLevels.runTimed(() -> core.takeServiceReadings().stream()
                .<StreamEffect>map(
                        reading -> new StreamEffect.Publish(reading.component().toString(), reading))
                .toList());
        runner.runTimed(() -> core.tick(nanoClock.getAsLong()));
    }

    private Instant wallTime() {
        return Instant.ofEpochMilli(context().currentSystemTimeMs());
    }

    @Override
    public void close() {
        if (readings != null) {
            readings.close();
        }
        gauges.update(Map.of());
    }

    private void republishProfiles() {
        runner.runTimed(() -> core.republishAll(nanoClock.getAsLong()));
    }
}
