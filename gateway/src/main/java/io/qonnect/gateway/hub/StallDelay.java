package io.qonnect.gateway.hub;

import io.qonnect.client.status.component.AppState;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.planner.status.HealthCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports states that often end by themselves as Reconciling at first. Flux fails a roll-out at the first resource that is
 * Stalled, and Argo CD calls it Degraded. Thread safe for different resources.
 */
final class StallDelay {
    /** How long a component may be down or disconnected, as while it crashes until its database is up. */
    static final Duration RECOVERY = Duration.ofMinutes(5);

    /** How long a resource may wait for the objects of another. Tools apply a renamed resource before they prune the old one. */
    static final Duration HAND_OVER = Duration.ofMinutes(1);

    private static final Set<String> RECOVERABLE =
            Set.of(AppState.NotAvailable.name(), AppState.Disconnected.name(), HealthCause.CopiesFail.name());

    /** When each resource's trouble began. A gateway that takes over counts again, but leaves a Stalled resource Stalled. */
    private final Map<String, Onset> onsets = new ConcurrentHashMap<>();

    private record Onset(long generation, Duration delay, Instant at) {}

    /** Returns the state to report for a resource. */
    PublicationState apply(HubResource resource, PublicationState state, Instant now) {
        ResourceHealth health = state.health();
        if (health.kind() == ResourceHealth.Kind.Ready) {
            forget(resource.id());
        }
        Duration delay = delay(health.reason(), state.code());
        if (delay.isZero() || isReportedAsStalled(resource, delay)) {
            return state;
        }
        // other states do not restart the count, because a pod that crashes passes through them
        Onset onset = onsets.merge(
                resource.id(),
                new Onset(resource.generation(), delay, now),
                (old, next) ->
                        old.generation() == next.generation() && old.delay().equals(next.delay()) ? old : next);
        return now.isBefore(onset.at().plus(delay))
                ? state.withHealth(
                        new ResourceHealth(ResourceHealth.Kind.Reconciling, health.reason(), health.message()))
                : state;
    }

    private static Duration delay(String reason, @Nullable String code) {
        if (RECOVERABLE.contains(reason)) {
            return RECOVERY;
        }
        return ErrorCodes.OBJECT_OWNED.equals(code) ? HAND_OVER : Duration.ZERO;
    }

    private static boolean isReportedAsStalled(HubResource resource, Duration delay) {
        ResourceStatus status = resource.status();
        return status.observedGeneration() == resource.generation()
                && status.kind() == ResourceHealth.Kind.Stalled
                && delay(status.reason(), status.code()).equals(delay);
    }

    void forget(String id) {
        onsets.remove(id);
    }
}
