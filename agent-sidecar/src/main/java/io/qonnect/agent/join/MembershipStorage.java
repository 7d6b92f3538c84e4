package io.qonnect.agent.join;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.invite.Membership;
import io.qonnect.kb.seal.SealingKey;
import java.util.Optional;

/** Keeps what an invited agent must have after a restart. */
public interface MembershipStorage {
    /** Returns the agent's key, after storing a new one if there is none. */
    SealingKey key() throws ApiFailure, JoinFailed;

    /** Returns the settings of the last invitation that was used; empty = there was none. */
    Optional<Membership> load() throws ApiFailure, JoinFailed;

    void save(Membership membership) throws ApiFailure;
}
