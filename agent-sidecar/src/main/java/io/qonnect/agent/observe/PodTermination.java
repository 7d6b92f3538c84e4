package io.qonnect.agent.observe;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Result of a pod that has ended.
 *
 * @param at when it ended
 * @param lived how long its program ran
 * @param failure what went wrong; null = it succeeded
 */
public record PodTermination(
        Instant at, Duration lived, @Nullable HealthIssue failure) {}
