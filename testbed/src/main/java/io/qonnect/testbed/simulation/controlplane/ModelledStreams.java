package io.qonnect.testbed.simulation.controlplane;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.streams.assess.AssessCore;
import io.qonnect.streams.assess.ReadingValidator;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.history.UsageEstimator;
import io.qonnect.streams.intake.IntakeCore;
import io.qonnect.streams.intake.SealingSetup;
import io.qonnect.streams.score.ScoreTask;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process of Streams with a single task for each stage.  */
public final class ModelledStreams {
    private static final Duration REPUBLISH_EVERY = Duration.ofMinutes(10);

    private final IntakeCore intake = new IntakeCore(KeptVersions.NONE, SealingSetup.OFF);
    private final ReadingValidator validator = new ReadingValidator();
    private final ScoreTask score = new ScoreTask();
    private final AssessCore assess;
    private final UsageEstimator history;
    private final StoredState state;
    private final Supplier<InputArrival> clock;
    private final Consumer<Object> output;
    private final List<ReadingValidator.CheckedReading> readings = new ArrayList<>();
    private long readingOffset;
    private long offset;
    private Instant republishAt;

    /** Starts the stages from their stored state. {@code output} gets the value of each record and each event that they publish. */
    ModelledStreams(AssessSettings settings, StoredState state, Supplier<InputArrival> clock, Consumer<Object> output) {
        this.assess = new AssessCore(settings);
        this.state = state;
        this.clock = clock;
        this.output = output;
        state.assess.restoreInto((key, value) -> assess.restore(key, value, nanos()));
        state.score.restoreInto(score::restore);
        execute(state.assess, assess.readings(List.of(), now()));
        readingOffset = assess.nextReading();
        offset = score.core().profileOffset() + 1;
        republishAt = now().plus(REPUBLISH_EVERY);
        history = new UsageEstimator(score.core(), now());
        state.score.restoreInto(history::restore);
        score.core().queueRepublish(true);
        execute(state.score, history.start(now()));
    }

    /** Returns what Score knows, as {@code explain} sees it. */
    public ScoreCore scores() {
        return score.core();
    }

    void spec(String key, byte @Nullable [] document) {
        execute(state.intake, intake.spec(incoming(Topics.SPECS, key, document)));
    }

    /** Passes a record of {@code specs} with its time, and with the offset that becomes its generation. */
    void spec(String key, byte[] document, long specOffset) {
        execute(
                state.intake,
                intake.spec(new IncomingRecord(
                        Topics.SPECS,
                        0,
                        specOffset,
                        key.getBytes(StandardCharsets.UTF_8),
                        document,
                        ChangeHeaders.NONE,
                        now(),
                        RecordHeaders.CURRENT_REVISION)));
    }

    void registration(String cluster, byte[] document) {
        execute(state.assess, assess.registration(incoming(Topics.CLUSTERS, cluster, document), nanos()));
    }

    void report(String cluster, String key, byte[] report) {
        execute(state.assess, assess.report(cluster, incoming(Topics.reports(cluster), key, report), nanos()));
    }

    void reading(Instant arrival, byte[] document) {
        validator.check(readingOffset++, arrival, document).ifPresent(readings::add);
    }

    /** Passes a record of one of its input topics to Score. */
    public void score(Object record) {
        score.core().advance(now());
        if (record instanceof Wish wish) {
            execute(state.score, score.onWish(wish));
            execute(state.score, history.changed(wish.application(), null, now()));
        } else if (record instanceof Placement placement) {
            execute(state.score, score.onPlacement(placement));
            execute(state.score, history.changed(placement.component().application(), placement, now()));
        } else if (record instanceof ClusterProfile profile) {
            execute(state.score, score.onProfile(profile, offset++));
        } else if (record instanceof RescoreRequest request) {
            execute(state.score, score.onRescore(request));
        }
    }

    /** Publishes every profile again, as Assess does when it has started. */
    void republishProfiles() {
        execute(state.assess, assess.republishAll(nanos()));
    }

    /** Counts the time since the last sample in the history. */
    void sample() {
        score.core().advance(now());
        execute(state.score, history.sample(now()));
    }

    /** Does the periodic work of Assess, and scores the applications that wait. */
    void work() {
        execute(state.assess, assess.readings(List.copyOf(readings), now()));
        readings.clear();
        execute(state.assess, assess.tick(nanos()));
        assess.takeServiceReadings().forEach(output);
        if (!now().isBefore(republishAt)) {
            republishAt = now().plus(REPUBLISH_EVERY);
            score.core().queueRepublish(false);
        }
        scoreWaiting();
    }

    void scoreWaiting() {
        score.core().advance(now());
        while (score.core().hasPendingWork()) {
            execute(state.score, score.next().orElse(List.of()));
        }
    }

    private void execute(StoredState.Store store, List<StreamEffect> effects) {
        for (StreamEffect effect : effects) {
            if (effect instanceof StreamEffect.StoreValue stored) {
                store.put(stored.key(), stored.value());
            } else if (effect instanceof StreamEffect.Publish publish) {
                output.accept(publish.value());
            } else if (effect instanceof StreamEffect.EmitEvent event) {
                output.accept(event);
            } else if (effect instanceof StreamEffect.WriteDeadLetter refused) {
                throw new IllegalStateException("a record of the simulation was refused: " + refused.letter());
            }
        }
    }

    private IncomingRecord incoming(String topic, String key, byte @Nullable [] value) {
        return IncomingRecord.withoutHeaders(topic, 0, offset++, key.getBytes(StandardCharsets.UTF_8), value);
    }

    private Instant now() {
        return clock.get().at();
    }

    private long nanos() {
        return clock.get().nanos();
    }
}
