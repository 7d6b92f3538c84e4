package io.qonnect.client.store;

import io.qonnect.kb.topic.Topics;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The software versions of the leader and of the Kafka Streams process, taken from the newest record that each has
 * written.
 */
final class ControlPlaneVersions {
    private static final Map<String, String> WRITERS = Map.of(
            Topics.DECISIONS, "the lead",
            Topics.APPLICATIONS, FederationView.STREAMS,
            Topics.CLUSTER_PROFILES, FederationView.STREAMS,
            Topics.SCORE_SHEETS, FederationView.STREAMS);

    private final Map<String, TopicRecord> newest = new HashMap<>();

    void accept(TopicRecord entry) {
        String writer = WRITERS.get(entry.topic());
        if (writer != null) {
            newest.merge(writer, entry, (old, now) -> now.timestamp() >= old.timestamp() ? now : old);
        }
    }

    Map<String, String> all() {
        Map<String, String> versions = new TreeMap<>();
        newest.forEach((writer, entry) -> versions.put(writer, Objects.requireNonNullElse(entry.version(), "")));
        return versions;
    }

    void copyFrom(ControlPlaneVersions source) {
        MapCopier.replace(newest, source.newest);
    }

    boolean isLedByEarlierRelease() {
        TopicRecord decision = newest.get(WRITERS.get(Topics.DECISIONS));
        return decision != null && decision.ofEarlierRelease();
    }
}
