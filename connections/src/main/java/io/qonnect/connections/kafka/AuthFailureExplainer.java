package io.qonnect.connections.kafka;

import io.qonnect.kb.text.Phrases;
import java.util.Optional;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.jspecify.annotations.Nullable;

/** Explains authentication and authorization failures of Kafka clients. */
public final class AuthFailureExplainer {
    private AuthFailureExplainer() {}

    /** Returns what was refused and how to fix it, as a sentence without full stop; empty for any other failure. */
    public static Optional<String> of(@Nullable Throwable failure) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof SaslAuthenticationException) {
                return Optional.of("Kafka refuses the credentials (" + reason(t) + "); correct sasl.* in the file that "
                        + KafkaConnectionSettings.FILE + " names");
            }
            if (t instanceof SslAuthenticationException) {
                return Optional.of("TLS with Kafka fails (" + reason(t) + "); ssl.truststore.* in the file that "
                        + KafkaConnectionSettings.FILE + " names says whom to trust, ssl.keystore.* what to show");
            }
            if (t instanceof AuthorizationException) {
                return Optional.of("Kafka does not allow it (" + reason(t)
                        + "); give this user its rights, which docs/reference/credentials.md lists");
            }
        }
        return Optional.empty();
    }

    /** Returns the explanation of a refusal; for any other failure, its cause or the failure itself as text. */
    public static String explain(Throwable failure) {
        return of(failure).orElseGet(() -> String.valueOf(failure.getCause() == null ? failure : failure.getCause()));
    }

    /** Returns the innermost message of a failure, without full stop. */
    static String reason(Throwable failure) {
        String reason = failure.getClass().getSimpleName();
        for (Throwable t = failure; t != null; t = t.getCause()) {
            String message = t.getMessage();
            if (message != null && !message.isBlank()) {
                reason = message.lines().findFirst().orElse(reason);
            }
        }
        return Phrases.clause(reason);
    }
}
