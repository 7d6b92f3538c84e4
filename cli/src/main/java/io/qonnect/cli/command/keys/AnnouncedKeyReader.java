package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.Console;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.Optional;

/** Reads the topic {@code keys} alone, which takes the same time in a federation of any size. */
final class AnnouncedKeyReader {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private AnnouncedKeyReader() {}

    /** Returns what Intake announces; empty = the federation has never sealed. */
    static Optional<SealingStatus> read(ConnectionOptions connection) {
        FederationView view = new FederationView();
        try (TopicFollower follower = new TopicFollower(connection.kafka(), Topics.KEYS::equals, view::accept)) {
            connection.readToEnd(follower);
        }
        if (view.sealing().isEmpty() && view.unreadable() > 0) {
            throw RequestFailed.notAccepted("The record of the topic " + Topics.KEYS
                    + " cannot be read. Use the newest version of this command.");
        }
        return view.sealing();
    }

    /** Reads like {@link #read}, and tries again while Kafka, its host name or its user may still be starting. */
    static Optional<SealingStatus> await(ConnectionOptions connection, Duration patience, Console console) {
        long start = System.nanoTime();
        while (true) {
            try {
                return read(connection);
            } catch (RequestFailed failed) {
                if (failed.kind() == RequestFailed.Kind.Refused
                        || Duration.ofNanos(System.nanoTime() - start).compareTo(patience) >= 0) {
                    throw failed;
                }
                console.message(failed.getMessage() + " Trying again.");
            }
            try {
                Thread.sleep(PAUSE.toMillis());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw RequestFailed.notAccepted("Stopped while waiting for Kafka.");
            }
        }
    }

    static RequestFailed notSealing() {
        return RequestFailed.notAccepted(
                "The federation has announced no key: sealing is off, or Streams has not read its keys yet. See docs/sealing.md.");
    }
}
