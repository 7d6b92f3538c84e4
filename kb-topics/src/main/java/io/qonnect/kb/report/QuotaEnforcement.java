package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How an agent enforces the quota of a tenant in its namespace.
 *
 * @param problem why the quota is not enforced, or is not up to date; null = the quota is enforced
 * @param keptPods pods that ran beyond their placement when the enforcement began, and that the quota still admits
 */
public record QuotaEnforcement(
        @Nullable String problem,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long keptPods) {}
