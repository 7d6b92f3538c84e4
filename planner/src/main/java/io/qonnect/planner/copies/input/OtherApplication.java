package io.qonnect.planner.copies.input;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import org.jspecify.annotations.Nullable;

/**
 * The state of an application with which the planned application exchanges objects.
 *
 * @param wish its newest wish; null = none was read yet
 * @param decision its newest decision; null = none
 */
public record OtherApplication(
        @Nullable Wish wish, @Nullable Decision decision) {
    public static final OtherApplication UNKNOWN = new OtherApplication(null, null);
}
