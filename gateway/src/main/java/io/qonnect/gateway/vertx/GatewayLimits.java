package io.qonnect.gateway.vertx;

import io.qonnect.admission.document.StrictDocumentParser;
import java.time.Duration;

/**
 * The limits of a gateway.
 *
 * @param requestsPerSecond the rate allowed for one user at one address; a burst may be twice as large
 * @param streams the maximum number of open event streams; one user at one address may have {@code streamsPerUser} of
 *     them
 * @param commands the maximum number of commands that run at once
 * @param proxies the proxies that may say from which address a request came
 */
public record GatewayLimits(
        int requestsPerSecond, int streams, int streamsPerUser, int commands, TrustedProxies proxies) {
    /** The default of {@code commands}. Each has a thread and a copy of what its user may see. */
    public static final int DEFAULT_COMMANDS = 64;

    /** The maximum size of a request body, which equals the size limit of an application. */
    static final int BODY_BYTES = StrictDocumentParser.LIMIT;

    /** The time in which a body must have arrived. */
    static final Duration BODY_TIMEOUT = Duration.ofSeconds(15);

    /** The maximum size of all headers, which leaves room for tokens that list many groups. */
    static final int HEADER_BYTES = 32 * 1024;

    /**
     * The time after which an idle connection is closed. Many clients and proxies keep a connection for 60 s, and a
     * request would fail if the gateway closed the connection at that same moment.
     */
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** Returns how many commands one user at one address may run at once. */
    int commandsPerUser() {
        return Math.max(1, commands / 4);
    }

    /** Returns the maximum number of open connections, which leaves room for requests beside the streams. */
    int connections() {
        return streams + commands + 1_000;
    }
}
