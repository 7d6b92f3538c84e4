package io.qonnect.kb.invite;

import java.util.Arrays;

/** A token that does not admit its bearer. The message says why and what to do, and quotes nothing of the token. */
public final class InvitationRefused extends Exception {
    private static final long serialVersionUID = 1L;

    private static final String AGAIN = " Ask an operator for a new one, which `qonnect join --invite` prints.";

    /** The causes of a refusal, each with the HTTP status by which the gateway tells it to the agent. */
    public enum Reason {
        Malformed(
                422,
                "The invitation is cut off or changed, or is no invitation of QONNECT. Copy the whole line that"
                        + " `qonnect join --invite` printed."),
        TooLarge(
                413,
                "The invitation is longer than " + InvitationToken.MAX_LENGTH + " characters, so it is no"
                        + " invitation of QONNECT. Copy the line that `qonnect join --invite` printed."),
        Unknown(
                403,
                "This federation does not know the invitation: it is another federation's, was changed, or a newer"
                        + " one has replaced it." + AGAIN),
        Expired(410, "The invitation has expired." + AGAIN),
        Used(
                409,
                "The invitation was used already, by an agent with another key. If that agent is not yours, run"
                        + " `qonnect revoke` for the cluster; otherwise ask an operator for a new invitation."),
        NoMember(403, "The cluster of the invitation was removed or revoked." + AGAIN);

        private final int status;
        private final String sentence;

        Reason(int status, String sentence) {
            this.status = status;
            this.sentence = sentence;
        }

        public int status() {
            return status;
        }

        public String sentence() {
            return sentence;
        }
    }

    private final Reason reason;

    public InvitationRefused(Reason reason) {
        super(reason.sentence);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Whether the gateway refuses a token with this status, so that asking again is useless. */
    public static boolean isRefusal(int status) {
        return Arrays.stream(Reason.values()).anyMatch(reason -> reason.status == status);
    }
}
