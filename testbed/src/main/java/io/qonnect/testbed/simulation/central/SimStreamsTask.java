package io.qonnect.testbed.simulation.central;

import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A simulated Kafka Streams task that runs the production logic of one stage: the task reads its topics, keeps a state
 * store and publishes results. Processing is at least once: after a restart the task still has its store, but reads
 * again from its last commit.
 */
public abstract class SimStreamsTask {
    private static final int BATCH = 100;
    private static final long TICK = 100 * DiscreteEventEngine.MS;

    /** Interval at which everything is published again. Ten minutes in production, scaled down here. */
    private static final long REPUBLISH_EVERY = 10_000 * DiscreteEventEngine.MS;

    final SimEnvironment world;
    final DiscreteEventEngine engine;
    private final String name;
    private final String publishes;
    private final SplittableRandom random;
    private final TreeMap<String, Object> store = new TreeMap<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private Map<String, Integer> committed = new HashMap<>();
    private int incarnation;
    private long tickAt;
    private long republishAt;
    private long arrives;

    SimStreamsTask(SimEnvironment world, String name, String publishes) {
        this.world = world;
        this.engine = world.engine;
        this.name = name;
        this.publishes = publishes;
        this.random = engine.random(name);
    }

    /** Returns the input topics in reading order. */
    abstract List<String> topics();

    /** Creates the stage's processing logic with empty state. */
    abstract void begin();

    abstract void restore(String key, byte[] value) throws UnreadableRecordException;

    abstract List<StreamEffect> record(String topic, int offset, SimKafkaTopics.Entry entry);

    /** Runs the stage's periodic work; called at a fixed interval. */
    abstract List<StreamEffect> tick();

    /** Asks the stage to publish everything again. */
    abstract List<StreamEffect> republish();

    /** Called after a published record was appended. */
    abstract void published(int offset, Object value);

    public void start() {
        int ownIncarnation = ++incarnation;
        begin();
        store.forEach((key, value) -> {
            try {
                restore(key, Json.bytes(value));
            } catch (UnreadableRecordException impossible) {
                throw new IllegalStateException("what " + name + " kept under " + key + " cannot be read", impossible);
            }
        });
        positions.clear();
        positions.putAll(committed);
        tickAt = engine.now();
        republishAt = engine.now();
        engine.after(engine.span(name, 1, 50), name + " starts", () -> runIteration(ownIncarnation));
    }

    /** Restarts the task from the first available record, as after a loss of its committed offsets. */
    public void replay() {
        committed = new HashMap<>();
        start();
    }

    /** Restarts the task without its state store, as after a restore. */
    public void startEmpty() {
        store.clear();
        replay();
    }

    private void runIteration(int ownIncarnation) {
        if (ownIncarnation != incarnation) {
            return;
        }
        topics().forEach(this::read);
        if (engine.now() >= tickAt) {
            tickAt = engine.now() + TICK;
            tick().forEach(this::applyEffect);
        }
        if (engine.now() >= republishAt) {
            republishAt = engine.now() + REPUBLISH_EVERY;
            republish().forEach(this::applyEffect);
        }
        if (random.nextInt(20) == 0) {
            committed = new HashMap<>(positions);
        }
        engine.after(engine.span(name, 2, 30), name, () -> runIteration(ownIncarnation));
    }

    private void read(String topic) {
        List<SimKafkaTopics.@Nullable Entry> log = world.log.topic(topic);
        int from = positions.getOrDefault(topic, 0);
        int to = Math.min(log.size(), from + BATCH);
        for (int offset = from; offset < to; offset++) {
            SimKafkaTopics.Entry entry = log.get(offset);
            if (entry != null) {
                record(topic, offset, entry).forEach(this::applyEffect);
            }
        }
        if (to > from) {
            positions.put(topic, to);
        }
    }

    /**
     * Returns the committed offset of a topic. Returns {@link Integer#MAX_VALUE} for a topic that the task does not
     * read, so that the task does not hold back that topic's compaction.
     */
    public int position(String topic) {
        return topics().contains(topic) ? committed.getOrDefault(topic, 0) : Integer.MAX_VALUE;
    }

    private void applyEffect(StreamEffect effect) {
        if (effect instanceof StreamEffect.StoreValue keep) {
            Object value = keep.value();
            if (value == null) {
                store.remove(keep.key());
            } else {
                store.put(keep.key(), value);
            }
        } else if (effect instanceof StreamEffect.Publish publish) {
            publish(publish.key(), publish.value());
        } else if (effect instanceof StreamEffect.Unpublish unpublish) {
            throw new IllegalStateException(
                    name + " forgets " + unpublish.key() + ", for which no simulation is long enough");
        } else if (effect instanceof StreamEffect.WriteDeadLetter refuse) {
            throw new IllegalStateException(name + " refuses what the simulation wrote: " + refuse.letter());
        }
    }

    /**
     * Publishes a record. Records normally arrive in order. An injected fault delays a record past newer records, as if
     * a replaced Streams instance still had it in flight.
     */
    private void publish(String key, Object value) {
        boolean late = world.injects(name, Fault.PublishedLate);
        long delay = engine.span(name, 1, 10);
        if (late) {
            delay += engine.span(name, 100, 5_000);
        } else {
            arrives = Math.max(arrives, engine.now() + delay);
            delay = arrives - engine.now();
        }
        engine.after(delay, name + " publishes", () -> published(world.log.append(publishes, key, value), value));
    }
}
