package io.qonnect.planner.start;

import io.qonnect.demand.nodes.PodSet;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.JobRun;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The room that a run is expected to take. A booking keeps only other waiting runs away.
 *
 * @param started whether the cluster's free capacity already lacks the pods
 */
public record Booking(String cluster, Instant from, Instant until, PodSet pods, boolean started) {

    /** Returns the booking of a run; empty = it has no plan, is done, or has gone to another cluster. */
    public static Optional<Booking> of(JobRun run, @Nullable ClusterChoice choice, PodSet pods) {
        return Optional.ofNullable(run.plan())
                .filter(plan -> choice == null
                        ? run.state() != JobRun.State.Started
                        : choice.done() == null && choice.cluster().equals(plan.cluster()))
                .map(plan -> new Booking(
                        plan.cluster(),
                        plan.start(),
                        plan.start().plus(run.spec().takes()),
                        pods,
                        run.state() == JobRun.State.Started));
    }
}
