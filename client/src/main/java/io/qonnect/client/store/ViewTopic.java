package io.qonnect.client.store;

import io.qonnect.kb.topic.Topics;
import java.util.Arrays;
import java.util.function.Predicate;

/** The topics that a {@link FederationView} can read. */
public enum ViewTopic {
    /** The accepted applications, with the tenants that limit them and the key that seals their Secrets. */
    Applications(Topics.APPLICATIONS),
    Decisions(Topics.DECISIONS),
    Clusters(Topics.CLUSTERS),
    Profiles(Topics.CLUSTER_PROFILES),
    Sheets(Topics.SCORE_SHEETS),
    Placements(Topics.PLACEMENTS),
    Events(Topics.EVENTS),
    RefusedSpecs(Topics.deadLetters(Topics.SPECS)),
    /** The reports of all clusters, with the registrations that say whose reports are ignored. */
    Reports("");

    private final String topic;

    ViewTopic(String topic) {
        this.topic = topic;
    }

    public boolean has(String name) {
        return this == Reports
                ? Topics.clusterOfReports(name).isPresent() || name.equals(Topics.CLUSTERS)
                : topic.equals(name)
                        || (this == Applications && (name.equals(Topics.TENANTS) || name.equals(Topics.KEYS)));
    }

    /** Returns the test for the names of these topics. */
    public static Predicate<String> anyOf(ViewTopic... parts) {
        return topic -> Arrays.stream(parts).anyMatch(part -> part.has(topic));
    }
}
