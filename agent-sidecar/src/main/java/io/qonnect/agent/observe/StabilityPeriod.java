package io.qonnect.agent.observe;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The time for which a container has to run without failure before its pod counts as available. The period is needed
 * because a program in a crash loop runs between its crashes, and without a readiness probe the kubelet reports the
 * container as ready as soon as it runs. All times come from the kubelet, so that a restarted agent reaches the same
 * result.
 *
 * @param since when the pod became ready, or when the container started if that was later or the pod is not ready
 * @param probed whether the container has a readiness probe
 * @param lived how long the program ran before its last restart; zero = it was not restarted
 * @param death how the container last terminated; null = it was not restarted
 */
public record StabilityPeriod(
        Instant since,
        boolean probed,
        Duration lived,
        @Nullable HealthIssue death) {
    /**
     * Longest stability period. The kubelet also resets its restart back-off after a container has run for this long.
     */
    static final Duration MAX_DURATION = Duration.ofMinutes(10);

    /** Factor by which the minimum period is multiplied for a restarted container. */
    private static final int RESTART_FACTOR = 2;

    /** Returns the stability period of a container that was not restarted. */
    public static StabilityPeriod ofFirst(Instant since, boolean probed) {
        return new StabilityPeriod(since, probed, Duration.ZERO, null);
    }

    /**
     * Returns the first time after {@code after} at which one of the pods may become stable; {@link Instant#MAX} =
     * there is no such time. The pod that ended last is considered too, because a failed pod of a Job prolongs the
     * period of its replacement.
     */
    public static Instant nextEnd(List<PodView> pods, Duration minimum, Instant after) {
        PodTermination last = pods.stream()
                .map(PodView::end)
                .filter(Objects::nonNull)
                .max(Comparator.comparing(PodTermination::at))
                .orElse(null);
        return pods.stream()
                .flatMap(pod -> Stream.concat(pod.trials().stream(), pod.trials(last).stream()))
                .map(period -> period.endsAt(minimum))
                .filter(after::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    StabilityPeriod notBefore(Instant then) {
        return then.isAfter(since) ? new StabilityPeriod(then, probed, lived, death) : this;
    }

    /**
     * Returns a period that treats the failure of the previous pod as a crash of this container, which prolongs the
     * wait. A container that has itself been restarted keeps its period.
     */
    StabilityPeriod after(PodTermination end) {
        return death != null ? this : new StabilityPeriod(since, probed, end.lived(), end.failure());
    }

    /**
     * Returns when the container has run long enough to count as stable. A restarted container must run for twice the
     * minimum plus 1.5 times its previous run, since the time until a crash varies. For example, with a minimum of 4 s,
     * a container that crashed after 20 s must run for 38 s.
     *
     * @param least minimum period for a container that has no readiness probe
     */
    Instant endsAt(Duration least) {
        if (death == null) {
            return probed ? since : since.plus(least);
        }
        Duration again = lived.compareTo(MAX_DURATION) >= 0
                ? Duration.ZERO
                : lived.multipliedBy(3).dividedBy(2);
        return since.plus(least.multipliedBy(RESTART_FACTOR))
                .plus(again.compareTo(MAX_DURATION) > 0 ? MAX_DURATION : again);
    }
}
