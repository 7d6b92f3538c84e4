package io.qonnect.agent.observe;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Last observed state of a CronJob.
 *
 * @param suspended whether its spec is suspended
 * @param created when it was created
 * @param lastRun scheduled time of its newest run, by its status; null = none
 * @param active names of its unfinished Jobs, by its status
 * @param suspendedByHand whether somebody other than QONNECT has suspended it
 */
public record CronJobView(
        boolean suspended, Instant created, @Nullable Instant lastRun, List<String> active, boolean suspendedByHand) {}
