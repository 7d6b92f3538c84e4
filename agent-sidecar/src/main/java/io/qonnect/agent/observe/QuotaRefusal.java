package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.report.ComponentReport;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes the API server's refusal of a pod or claim by the quota that the agent keeps for a tenant. */
public final class QuotaRefusal {
    /** Matches the message of the admission plug-in ResourceQuota, which controllers quote at the end of their own. */
    private static final Pattern REFUSED =
            Pattern.compile("exceeded quota: " + QuotaPolicy.OBJECT_NAME + ", (requested: [^;]*)");

    private QuotaRefusal() {}

    /** Returns the refusal that a message quotes, without the names before it; empty = the message quotes none. */
    public static Optional<String> in(String message) {
        return REFUSED.matcher(message).results().findFirst().map(MatchResult::group);
    }

    /** Returns the issue of an object whose controller reports {@code reported}; null = the quota is not the cause. */
    static @Nullable HealthIssue explain(ObjectRef object, @Nullable HealthIssue reported) {
        Matcher refusal = REFUSED.matcher(reported == null ? "" : reported.message());
        return refusal.find()
                ? HealthIssue.temporary(
                        ComponentReport.TENANT_QUOTA,
                        object.text()
                                + " lacks a pod, because the tenant's quota admits only what is placed in this cluster and room for roll-outs ("
                                + refusal.group(1) + "). Declare the replicas and requests in the application")
                : null;
    }

    /** Returns the explanation of a refusal by the quota, and any other issue as it is. */
    static @Nullable HealthIssue explained(ObjectRef object, @Nullable HealthIssue reported) {
        HealthIssue refusal = explain(object, reported);
        return refusal == null ? reported : refusal;
    }
}
