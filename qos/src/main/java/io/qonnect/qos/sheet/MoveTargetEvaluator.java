package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.data.TransferForecast;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.kb.score.MoveProposals.Offer;
import io.qonnect.qos.charge.ChargeFormula;
import io.qonnect.qos.gain.MinimumGain;
import io.qonnect.qos.gain.RelativeGainCalculator;
import io.qonnect.qos.objective.RawObjectiveValue;
import io.qonnect.qos.sheet.ScoredCluster.ObjectiveScore;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the clusters to which a running component should move. The lead cannot tell this from the scores alone if
 * values vary over time, as electricity prices do, or if total scores tie.
 *
 * <p>A better-ranked cluster is a target if the move gains at least the application's {@code minImprovementPercent}. To
 * ignore short spikes, the gain compares the target's worst recent values with the current cluster's best. Any cluster
 * may also qualify with values that are announced for the next hour, because leaving before a price jump is cheaper
 * than leaving afterwards.
 *
 * <p>If values vary over time, or data moves with the component, the move must also
 * {@link MoveSavingsEstimator save more than it costs}.
 */
final class MoveTargetEvaluator {

    private static final int MAX_OFFERS = 4;
    private static final Duration LOOKAHEAD = Duration.ofHours(1);

    private final ScoreRequest request;
    private final Duration moveTime;
    private final ScoredCluster present;
    private final boolean live;

    /** The price of a move with data; null = the component takes none along. */
    private final @Nullable DataMovePrice dataPrice;

    private MoveTargetEvaluator(
            ScoreRequest request,
            String component,
            ScoredCluster present,
            boolean live,
            @Nullable DataMovePrice dataPrice) {
        this.dataPrice = dataPrice;
        this.request = request;
        this.moveTime = request.timing().moveTime(component);
        this.present = present;
        this.live = live;
    }

    /**
     * Returns the clusters to which moving the component is worthwhile, best first. Returns null if no value varies
     * over time, no data would move and no tie needs breaking; the lead then decides from the scores alone.
     *
     * @param ranked the clusters that can take the component, best first
     */
    static @Nullable MoveProposals offers(ScoreRequest request, ComponentSpec spec, List<ScoredCluster> ranked) {
        String component = spec.name();
        boolean live = anyIsLive(ranked);
        Set<String> places = request.presentOf(component);
        ScoredCluster present = ranked.stream()
                .filter(cluster -> places.equals(Set.of(cluster.cluster())))
                .findFirst()
                .orElse(null);
        if (present == null) {
            return live || spec.movesDataForGain() ? MoveProposals.NONE : null;
        }
        if (spec.movesDataForGain()) {
            return offersWithData(request, spec, present, ranked);
        }
        MoveTargetEvaluator evaluator = new MoveTargetEvaluator(request, component, present, live, null);
        List<ScoredCluster> alternatives = evaluator.alternatives(ranked, request.fullOf(component));
        List<ScoredCluster> better = evaluator.better(alternatives);
        return live || better.stream().anyMatch(cluster -> cluster.total() == present.total())
                ? evaluator.evaluate(better, alternatives)
                : null;
    }

    private static MoveProposals offersWithData(
            ScoreRequest request, ComponentSpec spec, ScoredCluster present, List<ScoredCluster> ranked) {
        TransferForecast forecast = request.timing().dataMoves().get(spec.name());
        long maxPause = Objects.requireNonNull(spec.data()).maxPauseSeconds();
        if (forecast == null || forecast.pauseSeconds() > maxPause) {
            String why = forecast == null
                    ? "The size of its data is not measured yet, so no move for a gain has a price."
                    : "A move would stop it for about " + forecast.pauseSeconds()
                            + " s, which is longer than its maxPause of " + maxPause + " s.";
            return new MoveProposals(present.cluster(), List.of(), present.equals(ranked.get(0)) ? null : why);
        }
        DataMovePrice price = new DataMovePrice(request, spec, present, forecast);
        MoveTargetEvaluator evaluator =
                new MoveTargetEvaluator(request, spec.name(), present, anyIsLive(ranked), price);
        List<ScoredCluster> alternatives = evaluator.alternatives(ranked, request.fullOf(spec.name()));
        return evaluator.evaluate(evaluator.better(alternatives), alternatives);
    }

    /**
     * Returns the clusters to which moving one slot of a spread component is worthwhile, best first.
     *
     * @param open the slot's cluster and those that its siblings leave open, best first
     */
    static MoveProposals offersForSlot(
            ScoreRequest request, String component, ScoredCluster present, List<ScoredCluster> open) {
        MoveTargetEvaluator evaluator = new MoveTargetEvaluator(request, component, present, anyIsLive(open), null);
        List<ScoredCluster> alternatives = evaluator.alternatives(open, request.fullOf(component));
        return evaluator.evaluate(evaluator.better(alternatives), alternatives);
    }

    /** Returns the present cluster and the clusters of the same rank that are not full, best first. */
    private List<ScoredCluster> alternatives(List<ScoredCluster> ranked, Set<String> full) {
        return ranked.stream()
                .filter(cluster -> cluster.tierRank() == present.tierRank() && cluster.broken() == present.broken())
                .filter(cluster -> cluster.equals(present) || !full.contains(cluster.cluster()))
                .toList();
    }

    private List<ScoredCluster> better(List<ScoredCluster> alternatives) {
        return alternatives.subList(0, alternatives.indexOf(present)).stream()
                .filter(cluster -> live || cluster.total() > present.total() || hasNewValues(cluster))
                .toList();
    }

    private static boolean anyIsLive(List<ScoredCluster> clusters) {
        return clusters.stream().flatMap(cluster -> cluster.parts().stream()).anyMatch(MoveTargetEvaluator::isLive);
    }

    private static boolean isLive(ObjectiveScore part) {
        return part.raw().live() != null || part.raw().isInOtherUnit();
    }

    private boolean hasNewValues(ScoredCluster other) {
        List<String> metrics = present.parts().stream()
                .flatMap(part -> part.model().metrics().stream())
                .toList();
        return request.timing().hasChanged(other.cluster(), metrics)
                || request.timing().hasChanged(present.cluster(), metrics);
    }

    private MoveProposals evaluate(List<ScoredCluster> better, List<ScoredCluster> alternatives) {
        MinimumGain minimum = MinimumGain.of(request.spec());
        Map<String, Double> gains = new HashMap<>();
        better.forEach(cluster -> gains.put(cluster.cluster(), gain(cluster, null)));
        Predicate<Double> suffices = gain -> gain > 0 && minimum.isReachedBy(gain);
        gains.values().removeIf(suffices.negate());
        Map<String, Instant> gainsFrom = new HashMap<>();
        for (ScoredCluster alternative : alternatives) {
            if (!gains.containsKey(alternative.cluster())) {
                upcomingChanges(alternative)
                        .sorted()
                        .filter(time -> suffices.test(gain(alternative, time)))
                        .findFirst()
                        .ifPresent(time -> {
                            gains.put(alternative.cluster(), gain(alternative, time));
                            gainsFrom.put(alternative.cluster(), time);
                        });
            }
        }
        List<ScoredCluster> gaining = alternatives.stream()
                .filter(cluster -> gains.containsKey(cluster.cluster()))
                .toList();
        List<ScoredCluster> paying = gaining;
        boolean mustPay = live || dataPrice != null;
        if (mustPay && !gaining.isEmpty()) {
            Map<String, Double> savings = MoveSavingsEstimator.savings(
                    alternatives,
                    present,
                    request.timing().now(),
                    dataPrice == null ? MoveSavingsEstimator.Charge.withoutData(moveTime) : dataPrice.charge());
            paying = gaining.stream()
                    .filter(cluster -> savings.getOrDefault(cluster.cluster(), 0.0) > 0)
                    .sorted(Comparator.comparingDouble(cluster -> -savings.getOrDefault(cluster.cluster(), 0.0)))
                    .toList();
        }
        List<Offer> offers = paying.stream()
                .limit(MAX_OFFERS)
                .map(cluster -> new Offer(
                        cluster.cluster(),
                        Math.rint(gains.getOrDefault(cluster.cluster(), 0.0) * 10) / 10,
                        dataPrice == null ? null : dataPrice.describe(cluster.cluster()),
                        gainsFrom.get(cluster.cluster())))
                .toList();
        return new MoveProposals(
                present.cluster(),
                offers,
                offers.isEmpty() && mustPay && !better.isEmpty() ? heldBack(better.get(0)) : null);
    }

    private @Nullable String heldBack(ScoredCluster best) {
        String head = best.cluster() + " scores better, but ";
        MinimumGain minimum = MinimumGain.of(request.spec());
        if (minimum.isReachedBy(gain(best, null))) {
            return head
                    + (dataPrice == null
                            ? "a move of " + moveTime.toSeconds() + " s would not pay before the values turn."
                            : dataPrice.whyNotPaid(best.cluster()));
        }
        if (!minimum.isReachedBy(best.candidate(true), present.candidate(true))) {
            return null;
        }
        if (Stream.concat(best.parts().stream(), present.parts().stream())
                .anyMatch(part -> part.raw().state() != FactState.Fresh)) {
            return head + "a value of one of the two clusters is not known now, and a move needs both.";
        }
        return head + "has not been better for long enough: the readings have just changed, or they swing.";
    }

    /**
     * Returns the times within the next hour at which a value of the alternative cluster or of the current cluster is
     * expected to change.
     */
    private Stream<Instant> upcomingChanges(ScoredCluster alternative) {
        Instant end = request.timing().now().plus(LOOKAHEAD);
        return Stream.concat(alternative.parts().stream(), present.parts().stream())
                .flatMap(part -> Stream.ofNullable(part.raw().live()))
                .flatMap(readings -> readings.changes().stream())
                .filter(time -> time.isAfter(request.timing().now()) && !time.isAfter(end))
                .distinct();
    }

    /**
     * Returns the gain of a move in per cent, comparing the target's worst recent values with the current cluster's
     * best.
     *
     * @param offer the cluster to which the component would move
     * @param time the time at which to compare; null = now. For a future time, values announced in advance are used,
     *     but forecasts are not
     */
    private double gain(ScoredCluster offer, @Nullable Instant time) {
        double sum = 0;
        for (int i = 0; i < offer.parts().size(); i++) {
            sum += offer.parts().get(i).weight()
                    * advantage(offer.parts().get(i), present.parts().get(i), time);
        }
        return 100 * sum;
    }

    static double advantage(ObjectiveScore offer, ObjectiveScore current, @Nullable Instant time) {
        if (!isLive(offer) && !isLive(current)) {
            return RelativeGainCalculator.advantage(offer.term(), current.term());
        }
        boolean higher = offer.model().higherIsBetter();
        double offerValue = recent(offer.raw(), !higher, time, null);
        double now = recent(current.raw(), higher, time, offer.raw());
        if (Double.isNaN(offerValue) || Double.isNaN(now)) {
            return 0;
        }
        double more = RelativeGainCalculator.share(
                offerValue,
                now,
                Math.min(offer.raw().negligible(), current.raw().negligible()));
        double lead = higher ? more : -more;
        return offer.raw().state() == FactState.Fresh ? lead : Math.min(0, lead);
    }

    /**
     * Recomputes an objective's value with each time-varying input at its recent maximum or minimum. This gives the
     * best or worst case of the value.
     *
     * @param highest true to use the maximum of each input, false to use the minimum
     * @param time a future time whose announced values replace the recent ones; null = now
     * @param target the value where the component would move; null = the component does not run in the cluster of {@code raw}. What its load and that of its neighbours may add to a meter is otherwise taken off, so that it never flees its own load
     */
    static double recent(
            RawObjectiveValue raw, boolean highest, @Nullable Instant time, @Nullable RawObjectiveValue target) {
        RawObjectiveValue.LiveInputs readings = raw.live();
        return readings == null
                ? raw.comparable()
                : readings.formula().apply(fact -> {
                    ValueTrend trend = fact.course();
                    if (trend == null) {
                        return Objects.requireNonNull(fact.value());
                    }
                    double recent =
                            highest ? trend.recent().high() : trend.recent().low();
                    double value = time != null && trend.outlook() == ValueTrend.Outlook.Calendar
                            ? trend.valueAt(time, recent)
                            : recent;
                    ChargeFormula.OwnLoad own = readings.ownLoad();
                    if (target == null || own == null || !own.meter().equals(fact)) {
                        return value;
                    }
                    RawObjectiveValue.LiveInputs there = target.live();
                    return value * own.leastShare(there == null ? null : there.ownLoad());
                });
    }
}
