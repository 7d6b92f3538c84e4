package io.qonnect.gateway.vertx.login;

/** Signals that the user of a device code has not logged in yet. */
final class LoginPending extends RuntimeException {
    private final boolean slowDown;

    LoginPending(boolean slowDown) {
        super("The user has not logged in yet.", null, false, false);
        this.slowDown = slowDown;
    }

    /** Whether the provider asks for longer pauses between the requests. */
    boolean slowDown() {
        return slowDown;
    }
}
