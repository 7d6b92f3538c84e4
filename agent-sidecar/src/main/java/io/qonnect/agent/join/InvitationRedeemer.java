package io.qonnect.agent.join;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.connections.LogThrottle;
import io.qonnect.kb.invite.InvitationSealer;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.invite.Membership;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trades the token of an invitation for the agent's settings, unless they are stored already. The key is stored before
 * the token is shown, so an agent that crashes at any step can show the same token again.
 */
public final class InvitationRedeemer {
    private static final Logger LOG = LoggerFactory.getLogger(InvitationRedeemer.class);

    private static final Duration ANSWER_POLL = Duration.ofMillis(500);
    private static final Duration RETRY = Duration.ofSeconds(3);

    /** How long the lead may take before the log tells of it, and before further requests come less often. */
    private static final Duration USUAL_WAIT = Duration.ofSeconds(10);

    /** How long an agent that has settings tries a new token, during which its cluster may be silent. */
    private static final Duration RENEWAL_PATIENCE = Duration.ofSeconds(30);

    private final MembershipStorage storage;
    private final Pauser pauser;
    private final LogThrottle throttle = new LogThrottle();
    private Duration waited = Duration.ZERO;

    /** Waits between two attempts. */
    public interface Pauser {
        void pause(Duration time) throws InterruptedException;
    }

    private interface StorageCall<T> {
        T run() throws ApiFailure, JoinFailed;
    }

    public InvitationRedeemer(MembershipStorage storage, Pauser pauser) {
        this.storage = storage;
        this.pauser = pauser;
    }

    /**
     * Returns the agent's settings. An agent that has joined keeps its settings if a new token fails, as the token of a
     * release that Helm rolled back does.
     */
    public Membership redeem(InvitationToken token) throws JoinFailed, InterruptedException {
        Membership stored = retrying(storage::load).orElse(null);
        if (stored == null) {
            return join(token, false);
        }
        if (stored.tokenHash().equals(token.hash())) {
            return stored;
        }
        if (!stored.cluster().equals(token.cluster())) {
            throw new JoinFailed(
                    "The invitation is for " + token.cluster() + ", and this cluster has joined as " + stored.cluster()
                            + ". Use it in the other cluster; it is still unused. To give this cluster a new name, remove it from the"
                            + " federation and delete the namespace qonnect-system first.");
        }
        try {
            return join(token, true);
        } catch (JoinFailed failed) {
            LOG.warn(
                    "the new invitation is not used, so the agent keeps its settings cluster={} why={}",
                    stored.cluster(),
                    failed.getMessage());
            return stored;
        }
    }

    private Membership join(InvitationToken token, boolean isRenewal) throws JoinFailed, InterruptedException {
        JoinClient gateway = new JoinClient(token);
        SealingKey key = retrying(storage::key);
        waited = Duration.ZERO;
        Optional<String> answer = ask(gateway, token, key);
        while (answer.isEmpty()) {
            if (isRenewal && waited.compareTo(RENEWAL_PATIENCE) >= 0) {
                throw new JoinFailed("No answer came within " + RENEWAL_PATIENCE.toSeconds()
                        + " s. Restart the agent to try again.");
            }
            answer = ask(gateway, token, key);
        }
        Membership membership = open(token, answer.get(), key);
        retrying(() -> {
            storage.save(membership);
            return membership;
        });
        LOG.info(
                "the agent has joined cluster={} key={}",
                membership.cluster(),
                key.publicKey().id());
        return membership;
    }

    /** Asks once, and pauses if there is no answer yet. */
    private Optional<String> ask(JoinClient gateway, InvitationToken token, SealingKey key)
            throws JoinFailed, InterruptedException {
        try {
            Optional<String> answer = gateway.ask(key.publicKey());
            if (answer.isEmpty() && waited.compareTo(USUAL_WAIT) < 0) {
                pause(ANSWER_POLL);
            } else if (answer.isEmpty()) {
                warnAndPause(
                        "the gateway has accepted the invitation, but no lead has answered; the leads' log says why");
            }
            return answer;
        } catch (IOException unavailable) {
            String why =
                    unavailable instanceof UnknownHostException ? "its name is not known" : unavailable.getMessage();
            warnAndPause("the gateway at " + token.gateway() + " cannot be asked: " + why);
            return Optional.empty();
        }
    }

    private static Membership open(InvitationToken token, String answer, SealingKey key) throws JoinFailed {
        try {
            return InvitationSealer.openAnswer(token, answer, key);
        } catch (SealException unusable) {
            throw new JoinFailed("The answer of the gateway at " + token.gateway() + " " + unusable.getMessage()
                    + ". Ask an operator for a new invitation.");
        }
    }

    private <T> T retrying(StorageCall<T> call) throws JoinFailed, InterruptedException {
        while (true) {
            try {
                return call.run();
            } catch (ApiFailure failure) {
                warnAndPause("the agent cannot use its Secrets in qonnect-system: " + failure.getMessage());
            }
        }
    }

    private void warnAndPause(String why) throws InterruptedException {
        if (throttle.isDue(why, System.nanoTime())) {
            LOG.warn("the agent cannot join yet, trying again why={}", why);
        }
        pause(RETRY);
    }

    private void pause(Duration time) throws InterruptedException {
        pauser.pause(time);
        waited = waited.plus(time);
    }
}
