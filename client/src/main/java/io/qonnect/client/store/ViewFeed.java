package io.qonnect.client.store;

import java.time.Duration;

/** Keeps a {@link FederationView} up to date. The view changes only during a call of this feed. */
public interface ViewFeed extends AutoCloseable {
    /** Reads all that is known at the time of the call. */
    void readToEnd();

    /** Waits for changes, about as long as given, and reads them. */
    void pollMore(Duration atMost);

    @Override
    void close();
}
