package io.qonnect.client.kafka;

import io.qonnect.client.store.FederationView;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.util.Optional;

/** Reads the topic {@code keys}, which is the only topic that the role {@code submitter} may read. */
public final class SealingStatusReader {
    private SealingStatusReader() {}

    /** Returns how a federation seals; empty = it has never done so, or Kafka hides the topic from this user. */
    public static Optional<SealingStatus> read(KafkaConnectionSettings kafka) {
        FederationView view = new FederationView();
        try (TopicFollower follower = new TopicFollower(kafka, Topics.KEYS::equals, view::accept)) {
            follower.admitSubmitter();
            follower.readToEnd();
        }
        return view.sealing();
    }
}
