package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka topics, each with one partition. The decision log keeps its records until it is trimmed; the other topics
 * are compacted now and then.
 */
public final class SimKafkaTopics {
    public static final String APPLICATIONS = "applications";
    public static final String BASELINES = "baselines";
    public static final String CLUSTERS = "clusters";
    public static final String PROFILES = "cluster-profiles";
    public static final String SHEETS = "score-sheets";
    public static final String READINGS = "readings";
    public static final String RESCORE = "rescore";
    public static final String ORDERS = "orders";
    public static final String DECISIONS = "decisions";
    public static final String PLACEMENTS = "placements";

    /**
     * Minimum age at which a record can be compacted, scaled down from the real topic settings. Tombstones stay longer.
     */
    private static final long MIN_AGE = 2_000 * DiscreteEventEngine.MS;

    private static final long TOMBSTONE_AGE = 10_000 * DiscreteEventEngine.MS;

    /**
     * A record of a topic.
     *
     * @param value null = a tombstone
     * @param at simulated time of the append, in ns
     */
    public record Entry(String key, @Nullable Object value, long at) {}

    private final DiscreteEventEngine engine;

    /** Records by topic; null where a record was compacted away. */
    private final Map<String, List<@Nullable Entry>> topics = new HashMap<>();

    private final Map<String, Integer> starts = new HashMap<>();
    private final IdentityHashMap<byte[], Command> commands = new IdentityHashMap<>();

    public SimKafkaTopics(DiscreteEventEngine engine) {
        this.engine = engine;
    }

    public static String reports(String cluster) {
        return "reports." + cluster;
    }

    public static String commands(String cluster) {
        return "commands." + cluster;
    }

    public List<@Nullable Entry> topic(String name) {
        return topics.computeIfAbsent(name, n -> new ArrayList<>());
    }

    public int append(String topic, String key, @Nullable Object value) {
        topic(topic).add(new Entry(key, value, engine.now()));
        return topic(topic).size() - 1;
    }

    /** Decodes a command. Each value is decoded once and shared by all readers. */
    public Command command(byte[] value) {
        return commands.computeIfAbsent(
                value, v -> Json.tryRead(v, Command.class).orElseThrow());
    }

    /** Returns the first available offset. */
    public int start(String topic) {
        return starts.getOrDefault(topic, 0);
    }

    public void trim(String topic, int before) {
        starts.merge(topic, before, Math::max);
    }

    /**
     * Drops each record that is superseded by a newer record with the same key, and returns the number of dropped
     * records.
     *
     * @param readByAll offset up to which every reader has read; only tombstones below this offset can be dropped
     */
    public int compact(String topic, int readByAll) {
        List<@Nullable Entry> log = topic(topic);
        Set<String> newer = new HashSet<>();
        int dropped = 0;
        for (int offset = log.size() - 2; offset >= 0; offset--) {
            Entry entry = log.get(offset);
            if (entry == null || engine.now() - entry.at() < MIN_AGE) {
                continue;
            }
            boolean gone = entry.value() == null && engine.now() - entry.at() >= TOMBSTONE_AGE && offset < readByAll;
            if (!newer.add(entry.key()) || gone) {
                log.set(offset, null);
                dropped++;
            }
        }
        return dropped;
    }

    /**
     * Empties the topics that a restore writes anew or does not bring back. The reports of connected agents and their
     * profiles stay, because those would be written again at once.
     */
    public void loseDerivedTopics(Set<String> clusters, Predicate<String> isOffline) {
        topic(DECISIONS).clear();
        starts.remove(DECISIONS);
        Stream.of(
                        Stream.of(APPLICATIONS, BASELINES, SHEETS, PLACEMENTS, RESCORE, ORDERS),
                        clusters.stream().map(SimKafkaTopics::commands),
                        clusters.stream().filter(isOffline).map(SimKafkaTopics::reports))
                .flatMap(names -> names)
                .forEach(name -> Collections.fill(topic(name), null));
    }

    /** Drops every superseded record of a topic, however young. */
    public void keepOnlyNewest(String topic) {
        Map<String, Entry> newest = tail(topic);
        topic(topic).replaceAll(entry -> entry != null && entry.equals(newest.get(entry.key())) ? entry : null);
    }

    /** Returns the newest record of each key. */
    public Map<String, Entry> tail(String topic) {
        Map<String, Entry> tail = new TreeMap<>();
        topic(topic).stream().filter(Objects::nonNull).forEach(e -> tail.put(e.key(), e));
        return tail;
    }

    /** Returns the newest record of a key; null = there is none. */
    public @Nullable Entry newest(String topic, String key) {
        List<@Nullable Entry> log = topic(topic);
        for (int offset = log.size() - 1; offset >= 0; offset--) {
            Entry entry = log.get(offset);
            if (entry != null && entry.key().equals(key)) {
                return entry;
            }
        }
        return null;
    }
}
