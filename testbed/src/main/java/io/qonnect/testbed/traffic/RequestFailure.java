package io.qonnect.testbed.traffic;

/**
 * What the client knows of a failed request. If the host has several addresses, kind, target and port are those of the last attempt.
 *
 * @param target {@code ADDRESS:PORT}, or the host if it has no address
 * @param sourcePort the client's port, by which a node's conntrack table knows the connection; 0 = no connection was tried
 * @param message the errors of all attempts, or the beginning of the response
 */
public record RequestFailure(Kind kind, String target, int sourcePort, String message) {
    /** The point at which a request failed. */
    public enum Kind {
        NO_ADDRESS,
        CONNECT_TIMEOUT,
        UNREACHABLE,
        REFUSED,
        RESPONSE_TIMEOUT,
        BROKEN_CONNECTION,
        BAD_STATUS;

        public boolean isTimeout() {
            return this == CONNECT_TIMEOUT || this == RESPONSE_TIMEOUT;
        }
    }
}
