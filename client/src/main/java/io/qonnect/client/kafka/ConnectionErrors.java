package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import org.apache.kafka.common.KafkaException;

/** Errors about Kafka brokers that cannot be reached or refuse the client. */
final class ConnectionErrors {
    private ConnectionErrors() {}

    /**
     * Returns the error for a client that could not be created: the addresses are malformed, or none of the host names
     * can be resolved.
     */
    static RequestFailed invalidBootstrap(String bootstrap, KafkaException failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return RequestFailed.usage("Bootstrap servers are \"" + bootstrap
                + "\"; they must be host:port, with commas between several, and at least one name must be known ("
                + cause.getMessage() + ").");
    }

    /** Returns the error for brokers that refused the client. Nothing was changed. */
    static RequestFailed refused(String bootstrap, Throwable failure) {
        return RequestFailed.notAccepted("A request to " + bootstrap + " failed: "
                + AuthFailureExplainer.of(failure).orElse(String.valueOf(failure)) + ". Nothing was done.");
    }
}
