package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How an agent enforces the quota of a tenant in its namespace.
 *
 * @param problem why the quota is not enforced, or is not up to date; null = the quota is enforced
 * @param keptPods pods that ran beyond their placement when the enforcement began, and that the quota still admits
 * @param uncounted the id of an object whose pods cannot be counted, so that the cluster enforces only the tenant's
 *     totals; null = the namespace has no such object
 */
public record QuotaEnforcement(
        @Nullable String problem,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long keptPods,
        @Nullable String uncounted) {
    /** Returns the report of a quota that is not enforced. */
    public static QuotaEnforcement failed(String problem) {
        return new QuotaEnforcement(problem, 0, null);
    }
}
