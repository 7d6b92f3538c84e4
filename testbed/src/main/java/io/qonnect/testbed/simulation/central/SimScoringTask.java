package io.qonnect.testbed.simulation.central;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.score.ScoreTask;
import io.qonnect.testbed.simulation.invariants.FaultyReadingRules;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.model.SimReadingSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Simulates the Kafka Streams task that rates each cluster for each component, and publishes the ratings as a
 * {@link ScoreSheet}. Runs the production {@link ScoreTask}.
 */
public final class SimScoringTask extends SimStreamsTask {
    private static final List<String> TOPICS = List.of(
            SimKafkaTopics.APPLICATIONS, SimKafkaTopics.PROFILES, SimKafkaTopics.PLACEMENTS, SimKafkaTopics.RESCORE);

    private final SimReadingSources sources;
    private final SimDecisionLog decisionLog;
    private ScoreTask core = new ScoreTask();
    private boolean begins = true;

    /** The newest {@link ScoreSheet} of each application, judged by the input offsets that it was computed from. */
    public final Map<AppKey, ScoreSheet> sheets = new TreeMap<>();

    public SimScoringTask(SimEnvironment world, SimReadingSources sources, SimDecisionLog decisionLog) {
        super(world, "score", SimKafkaTopics.SHEETS);
        this.sources = sources;
        this.decisionLog = decisionLog;
    }

    @Override
    List<String> topics() {
        return TOPICS;
    }

    @Override
    void begin() {
        core = new ScoreTask();
        begins = true;
    }

    @Override
    void restore(String key, byte[] value) throws UnreadableRecordException {
        core.restore(key, value);
    }

    @Override
    List<StreamEffect> record(String topic, int offset, SimKafkaTopics.Entry entry) {
        advance();
        return switch (entry.value()) {
            case Wish wish -> core.onWish(wish);
            case ClusterProfile profile -> core.onProfile(profile, offset);
            case RescoreRequest rescore -> {
                world.count("asked for more places");
                yield core.onRescore(rescore);
            }
            case byte[] bytes ->
                core.onPlacement(Json.tryRead(bytes, Placement.class).orElseThrow());
            case null, default -> core.onPlacementGone(ComponentKey.parse(entry.key()));
        };
    }

    @Override
    List<StreamEffect> tick() {
        advance();
        List<StreamEffect> effects = new ArrayList<>();
        while (core.core().hasPendingWork()) {
            effects.addAll(core.next().orElse(List.of()));
        }
        return effects;
    }

    private void advance() {
        if (world.hasReadings) {
            core.core().advance(sources.time());
        }
    }

    @Override
    List<StreamEffect> republish() {
        core.core().queueRepublish(begins);
        begins = false;
        return List.of();
    }

    @Override
    void published(int offset, Object value) {
        ScoreSheet sheet = (ScoreSheet) value;
        decisionLog.checker().sheets.published(sheet);
        FaultyReadingRules.published(sheet);
        ScoreSheet before = sheets.get(sheet.application());
        if (before != null && sheet.isOlderThan(before)) {
            world.count("older sheet after a newer one");
        } else {
            sheets.put(sheet.application(), sheet);
        }
        engine.trace(() -> "sheet of " + sheet.application() + " generation " + sheet.generation() + " by profile "
                + sheet.profileOffset());
    }
}
