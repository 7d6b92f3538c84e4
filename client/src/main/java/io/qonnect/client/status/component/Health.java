package io.qonnect.client.status.component;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.HealthStatus;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Whether a component or an application serves its users.
 *
 * @param status Up, Degraded or Down
 * @param cause the cause; programs depend on the cause, never on the reason
 * @param label the word to show: the status, or the cause where the status alone would mislead
 * @param since since when users are affected; null = the status is Up, or the time is not known
 * @param reason why, in words; null = there is nothing to say
 */
public record Health(
        HealthStatus status,
        HealthCause cause,
        String label,
        @Nullable Instant since,
        @Nullable String reason) {
    public static final Health UP = of(HealthCause.Serves, null, null);

    /** Orders by harm to users: the worst first, and of equal ones the oldest. */
    public static final Comparator<Health> WORST_FIRST = Comparator.comparing(Health::cause)
            .thenComparing(Health::since, Comparator.nullsLast(Comparator.naturalOrder()));

    public static Health of(HealthCause cause, @Nullable Instant since, @Nullable String reason) {
        String label = switch (cause) {
            case NeverRan, NotUpYet, DataMoving, Removed -> cause.name();
            default -> cause.status().name();
        };
        return new Health(cause.status(), cause, label, since, reason);
    }

    /** Whether users have lost a service that they had. A component that never ran is Down, but has no outage. */
    @JsonIgnore
    public boolean isOutage() {
        return cause.isOutage();
    }

    /** Whether somebody may have to act: the status is not Up, and the cause is not an ordinary first start or a planned pause. */
    public boolean needsAttention() {
        return status != HealthStatus.Up && !cause.isExpected();
    }
}
