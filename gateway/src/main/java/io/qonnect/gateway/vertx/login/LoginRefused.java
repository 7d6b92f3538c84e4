package io.qonnect.gateway.vertx.login;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a credential is invalid, as opposed to a provider that does not answer. The message may be shown to the
 * client and logged, so it never quotes a token.
 */
final class LoginRefused extends RuntimeException {
    private final boolean needsLogin;

    LoginRefused(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    private LoginRefused(String message, @Nullable Throwable cause, boolean needsLogin) {
        super(message, cause, false, false);
        this.needsLogin = needsLogin;
    }

    /** Returns a refusal that every replica will get too, until the user logs in again. */
    static LoginRefused untilNextLogin(String message) {
        return new LoginRefused(message, null, true);
    }

    boolean needsLogin() {
        return needsLogin;
    }
}
