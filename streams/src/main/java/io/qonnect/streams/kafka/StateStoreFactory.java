package io.qonnect.streams.kafka;

import io.qonnect.kb.topic.TopicCheck;
import io.qonnect.kb.topic.Topics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;

/** Creates the state stores, which are in memory and backed by a changelog topic. */
public final class StateStoreFactory {
    private static final Set<String> DISPENSABLE = Stream.of(TopicCheck.COMPACTION, TopicCheck.SAFETY)
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    private StateStoreFactory() {}

    public static StoreBuilder<KeyValueStore<String, byte[]>> store(String name) {
        return org.apache.kafka.streams.state.Stores.keyValueStoreBuilder(
                        org.apache.kafka.streams.state.Stores.inMemoryKeyValueStore(name),
                        Serdes.String(),
                        Serdes.ByteArray())
                .withCachingDisabled()
                .withLoggingEnabled(changelog());
    }

    /** Returns the changelog settings without those that a hosted Kafka may refuse. */
    private static Map<String, String> changelog() {
        Map<String, String> settings = new TreeMap<>(Topics.compacted(StreamsProperties.MAX_RECORD_BYTES));
        settings.keySet().removeAll(DISPENSABLE);
        return settings;
    }

    /**
     * Returns the compaction and durability settings for changelog topics, as Kafka Streams properties. Some hosted
     * Kafka services refuse these settings, which would keep the application from starting. They are therefore copied
     * from an existing compacted topic, where the brokers have already accepted them.
     *
     * @param taken the configuration overrides of that existing topic
     */
    public static Map<String, String> changelogs(Map<String, String> taken) {
        Map<String, String> settings = new TreeMap<>();
        taken.forEach((setting, value) -> {
            if (DISPENSABLE.contains(setting)) {
                settings.put(StreamsConfig.topicPrefix(setting), value);
            }
        });
        return settings;
    }
}
