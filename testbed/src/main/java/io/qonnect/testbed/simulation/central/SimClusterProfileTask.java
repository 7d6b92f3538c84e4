package io.qonnect.testbed.simulation.central;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.assess.AssessCore;
import io.qonnect.streams.assess.ReadingValidator;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.model.SimReadingSources;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the Kafka Streams task that combines a cluster's registration, agent reports and metrics into a
 * {@link ClusterProfile}. Runs the production {@link AssessCore}.
 */
public final class SimClusterProfileTask extends SimStreamsTask {
    private final SimReadingSources sources;
    private final List<String> topics = new ArrayList<>();
    private AssessCore core = new AssessCore(AssessSettings.fast());
    private ReadingValidator validator = new ReadingValidator();

    /** The last published profile of each cluster. */
    public final Map<String, ClusterProfile> profiles = new TreeMap<>();

    public SimClusterProfileTask(SimEnvironment world, SimReadingSources sources) {
        super(world, "assess", SimKafkaTopics.PROFILES);
        this.sources = sources;
        topics.add(SimKafkaTopics.CLUSTERS);
        world.clusterNames().forEach(c -> topics.add(SimKafkaTopics.reports(c)));
    }

    @Override
    List<String> topics() {
        return topics;
    }

    @Override
    void begin() {
        core = new AssessCore(AssessSettings.fast());
        validator = new ReadingValidator();
    }

    @Override
    void restore(String key, byte[] value) throws UnreadableRecordException {
        core.restore(key, value, engine.now());
    }

    @Override
    List<StreamEffect> record(String topic, int offset, SimKafkaTopics.Entry entry) {
        byte[] key = entry.key().getBytes(StandardCharsets.UTF_8);
        Object value = entry.value();
        IncomingRecord incoming =
                IncomingRecord.withoutHeaders(topic, 0, offset, key, value == null ? null : Json.bytes(value));
        return topic.equals(SimKafkaTopics.CLUSTERS)
                ? core.registration(incoming, engine.now())
                : core.report(topic.substring("reports.".length()), incoming, engine.now());
    }

    @Override
    List<StreamEffect> tick() {
        List<StreamEffect> effects = new ArrayList<>(world.hasReadings ? readings() : List.of());
        effects.addAll(core.tick(engine.now()));
        return effects;
    }

    /**
     * Reads the {@code readings} topic from the offset that this stage has stored, as the separate consumer for that
     * topic does in production.
     */
    private List<StreamEffect> readings() {
        List<SimKafkaTopics.@Nullable Entry> log = world.log.topic(SimKafkaTopics.READINGS);
        List<ReadingValidator.CheckedReading> records = new ArrayList<>();
        for (int offset = (int) core.nextReading(); offset < log.size(); offset++) {
            if (Objects.requireNonNull(log.get(offset)).value() instanceof SimReadingSources.SentReading sent) {
                validator.check(offset, sent.at, sent.value).ifPresent(records::add);
            }
        }
        return core.readings(records, sources.time());
    }

    @Override
    List<StreamEffect> republish() {
        return core.republishAll(engine.now());
    }

    @Override
    void published(int offset, Object value) {
        ClusterProfile profile = (ClusterProfile) value;
        profiles.put(profile.cluster(), profile);
        engine.trace(() -> "profile of " + profile.cluster() + " at " + offset
                + (profile.ready() ? "" : ": " + profile.notReadyReason()) + (profile.cordoned() ? ", closed" : ""));
    }
}
