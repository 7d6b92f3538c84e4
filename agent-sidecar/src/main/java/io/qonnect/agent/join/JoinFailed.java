package io.qonnect.agent.join;

/** The agent cannot get its settings, and trying again would not help. The message says why, and what to do. */
public final class JoinFailed extends Exception {
    private static final long serialVersionUID = 1L;

    public JoinFailed(String message) {
        super(message);
    }
}
