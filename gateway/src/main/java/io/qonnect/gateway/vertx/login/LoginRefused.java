package io.qonnect.gateway.vertx.login;

import org.jspecify.annotations.Nullable;

/** A credential is not valid, as opposed to a provider that does not answer. The message may be shown to its sender. */
final class LoginRefused extends RuntimeException {
    LoginRefused(String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
    }
}
