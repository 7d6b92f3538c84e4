package io.qonnect.client.changes;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.DeadLetter;

/** Explains Intake's refusal of a tenant that this release has found valid. */
public final class TenantRefusal {
    private TenantRefusal() {}

    /** Returns why the tenant was refused. Apart from its owner, the only cause is a Streams of an earlier release. */
    public static String sentence(DeadLetter refusal) {
        String problems = String.join(" ", refusal.problems());
        return refusal.code().equals(ErrorCodes.TENANT_OWNED)
                ? problems
                : "The tenant was refused, because Streams does not know tenants or one of their fields. Upgrade Streams first. It said: "
                        + problems;
    }
}
