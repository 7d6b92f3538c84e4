package io.qonnect.cli.command.options;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.ViewTopic;

/** Completes what a view knows of refused changes. */
public final class RefusedVersionReader {
    private RefusedVersionReader() {}

    /**
     * Reads the events into a view in which an application has a refused change. Only an event tells that the version in force
     * was published again since, and events are too many to read always.
     */
    public static void readEventsIfNeeded(ConnectionOptions connection, FederationView view) {
        if (view.wishes().keySet().stream()
                .anyMatch(key -> view.refusedVersion(key).isPresent())) {
            try (ViewFeed events = connection.follow(view, ViewTopic.Events)) {
                connection.readToEnd(events);
            }
        }
    }
}
