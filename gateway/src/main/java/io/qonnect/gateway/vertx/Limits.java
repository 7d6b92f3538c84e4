package io.qonnect.gateway.vertx;

import io.qonnect.kb.reader.StrictReader;
import java.time.Duration;

/**
 * The limits of a gateway.
 *
 * @param requestsPerSecond of one user at one address; twice as many may come at once
 * @param streams open event streams; one user at one address may have {@code streamsPerUser} of them
 */
public record Limits(int requestsPerSecond, int streams, int streamsPerUser) {
    /** The size of a body, which is that of an application. */
    static final int BODY_BYTES = StrictReader.LIMIT;

    /** The time in which a body must have arrived. */
    static final Duration BODY_TIMEOUT = Duration.ofSeconds(15);

    /** The size of all headers, which leaves room for tokens that list many groups. */
    static final int HEADER_BYTES = 32 * 1024;

    /**
     * The time after which a connection without traffic is closed. Many clients and proxies keep one for 60 s, and their
     * request would fail if the gateway closed it at that same moment.
     */
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** Returns the number of open connections, which leaves room for requests beside the streams. */
    int connections() {
        return streams + 1_000;
    }
}
