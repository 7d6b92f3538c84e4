package io.qonnect.qos.sheet;

import io.qonnect.kb.cluster.FactState;
import io.qonnect.qos.sheet.ScoredCluster.ObjectiveScore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes what a move is sure to gain in one objective, for moves that the lead combines with others. {@link MoveTargetEvaluator} cannot judge those, because it plans for one component alone.
 *
 * <p>The target's worst recent value is compared with the present cluster's best. The gain must also hold on average over the coming hour of announced values, after paying for the time in which the component runs twice.
 */
final class SureGainCalculator {
    private static final Duration LOOKAHEAD = Duration.ofHours(1);

    private static final double ROUNDING = 1e-4;

    private final Instant now;
    private final Duration moveTime;

    SureGainCalculator(Instant now, Duration moveTime) {
        this.now = now;
        this.moveTime = moveTime;
    }

    /** Returns the relative gain, from -1 to 1. */
    double advantage(ObjectiveScore offer, ObjectiveScore current) {
        double atPresent = MoveTargetEvaluator.advantage(offer, current, null);
        double size = Math.max(
                Math.abs(offer.raw().comparable()), Math.abs(current.raw().comparable()));
        return isLive(offer, current) && size > 0
                ? Math.min(atPresent, Math.max(-1, difference(offer, current) / size))
                : atPresent;
    }

    /** Returns by how much the offer's value is better, in the objective's unit. Both values must be known. */
    double difference(ObjectiveScore offer, ObjectiveScore current) {
        double atPresent = differenceAt(offer, current, null);
        if (!isLive(offer, current)) {
            return atPresent;
        }
        Instant end = now.plus(LOOKAHEAD);
        List<Instant> changes = Stream.of(offer, current)
                .flatMap(part -> Stream.ofNullable(part.raw().live()))
                .flatMap(live -> live.changes().stream())
                .filter(time -> time.isAfter(now) && time.isBefore(end))
                .distinct()
                .sorted()
                .toList();
        double mean = atPresent * share(now, changes.isEmpty() ? end : changes.get(0));
        for (int i = 0; i < changes.size(); i++) {
            mean += differenceAt(offer, current, changes.get(i))
                    * share(changes.get(i), i + 1 < changes.size() ? changes.get(i + 1) : end);
        }
        double twice = current.model().isConsumed()
                ? Math.max(0, current.raw().comparable()) * share(now, now.plus(moveTime))
                : 0;
        // a gain that lasts pays for the move in the end
        double sure = mean < atPresent - ROUNDING * Math.abs(atPresent) ? mean - twice : atPresent;
        return offer.raw().state() == FactState.Fresh ? sure : Math.min(0, sure);
    }

    private static double differenceAt(ObjectiveScore offer, ObjectiveScore current, @Nullable Instant time) {
        boolean higher = offer.model().higherIsBetter();
        double more = MoveTargetEvaluator.recent(offer.raw(), !higher, time, null)
                - MoveTargetEvaluator.recent(current.raw(), higher, time, offer.raw());
        return higher ? more : -more;
    }

    private static boolean isLive(ObjectiveScore offer, ObjectiveScore current) {
        return offer.raw().live() != null || current.raw().live() != null;
    }

    private static double share(Instant from, Instant until) {
        return (double) Duration.between(from, until).toMillis() / LOOKAHEAD.toMillis();
    }
}
