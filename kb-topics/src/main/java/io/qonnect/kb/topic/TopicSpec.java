package io.qonnect.kb.topic;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The definition of a topic.
 *
 * @param name full name
 * @param key description of its keys
 * @param value description of its values
 * @param owner its only writer
 * @param partitions number of partitions, fixed for life
 * @param config topic settings that matter; checked at start-up
 */
public record TopicSpec(
        String name, String key, String value, String owner, int partitions, Map<String, String> config) {
    public TopicSpec {
        config = Collections.unmodifiableMap(new TreeMap<>(config));
    }
}
