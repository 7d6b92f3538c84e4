package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Periodic sign of life of an agent. An agent reports all existing nodes before its first heartbeat ({@link
 * DepartedNodes}).
 *
 * @param intervalMillis when the next one is due
 * @param apiServerReachable whether the member's API server answered since the last heartbeat
 * @param stopping true in the last one of a clean stop: the cluster runs on, and another agent is expected soon
 * @param fenceMillis so long after the last heartbeat that was acknowledged, the cluster's watchdog stops its exclusive
 *     components; null = no watchdog is seen there
 * @param missingKinds kinds that this agent was to apply objects of and that the API server does not serve, as {@code Widget of
 *     example.org/v1}; null = the agent does not say
 * @param takesLinks whether the agent reads links and peers from its command topic; older agents are sent none
 * @param version version of the agent; null = a version that did not say it
 */
public record Heartbeat(
        long intervalMillis,
        boolean apiServerReachable,
        boolean stopping,
        @Nullable Long fenceMillis,
        @Nullable List<String> missingKinds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean takesLinks,
        @Nullable String version) {
    /** Creates a heartbeat of an agent that takes no links. */
    public Heartbeat(
            long intervalMillis,
            boolean apiServerReachable,
            boolean stopping,
            @Nullable Long fenceMillis,
            @Nullable List<String> missingKinds) {
        this(intervalMillis, apiServerReachable, stopping, fenceMillis, missingKinds, false, null);
    }

    /** Creates a heartbeat that says nothing of kinds. */
    public Heartbeat(long intervalMillis, boolean apiServerReachable, boolean stopping, @Nullable Long fenceMillis) {
        this(intervalMillis, apiServerReachable, stopping, fenceMillis, null);
    }

    /** Creates a heartbeat of a cluster without a watchdog. */
    public Heartbeat(long intervalMillis, boolean apiServerReachable, boolean stopping) {
        this(intervalMillis, apiServerReachable, stopping, null);
    }
}
