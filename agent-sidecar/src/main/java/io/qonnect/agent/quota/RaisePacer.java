package io.qonnect.agent.quota;

import io.qonnect.demand.QuotaAmount;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Delays the next raise of a quota after pods without a share have taken one. A controller tries to create its refused pods
 * whenever one of its pods changes, so each pod that is still starting would win the next raise too. No I/O; not thread safe.
 */
final class RaisePacer {
    /** Time in which a pod usually starts, if its node has the image. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** The surplus that the present raise covers; null = no workload lacks pods. */
    private @Nullable QuotaAmount covered;

    private @Nullable Instant pauseEnd;

    /**
     * Returns the part of the surplus that must not raise the quota yet.
     *
     * @param surplus what pods use beyond the shares of their workloads
     * @param lacking whether a workload lacks pods within its share
     */
    QuotaAmount withheld(QuotaAmount surplus, boolean lacking, Instant now) {
        QuotaAmount taken = covered == null || !lacking ? QuotaAmount.NONE : surplus.minus(covered);
        if (!taken.equals(QuotaAmount.NONE)) {
            pauseEnd = Objects.requireNonNullElse(pauseEnd, now.plus(PAUSE));
            if (now.isBefore(pauseEnd)) {
                return taken;
            }
        }
        covered = lacking ? surplus : null;
        pauseEnd = null;
        return QuotaAmount.NONE;
    }
}
