package io.qonnect.qos.sheet;

import io.qonnect.kb.cluster.Course;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.score.Offers;
import io.qonnect.kb.score.Offers.Offer;
import io.qonnect.qos.explain.Gain;
import io.qonnect.qos.objective.RawValue;
import io.qonnect.qos.sheet.ScoredCluster.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the moves of a running component where the values are readings, or where totals tie. A cluster is offered if it
 * ranks before the present one, gains enough even by its worst recent values against the best recent ones of the present
 * cluster, and {@link LookAhead pays for the move}. A gain that a calendar announces for the next hour counts as well:
 * leaving before a price jumps is cheaper than leaving after it.
 */
final class OfferJudge {

    private static final int MAX_OFFERS = 4;
    private static final Duration SOON = Duration.ofHours(1);

    private final ScoreRequest request;
    private final Duration moveTime;
    private final ScoredCluster present;
    private final boolean live;

    private OfferJudge(ScoreRequest request, String component, ScoredCluster present, boolean live) {
        this.request = request;
        this.moveTime = request.timing().moveTime(component);
        this.present = present;
        this.live = live;
    }

    /** Returns the offers; null = the terms of the sheet are enough for the lead to judge. */
    static @Nullable Offers offers(ScoreRequest request, String component, List<ScoredCluster> ranked) {
        boolean live =
                ranked.stream().flatMap(cluster -> cluster.parts().stream()).anyMatch(OfferJudge::isLive);
        Set<String> places = request.presentOf(component);
        ScoredCluster present = ranked.stream()
                .filter(cluster -> places.equals(Set.of(cluster.cluster())))
                .findFirst()
                .orElse(null);
        if (present == null) {
            return live ? Offers.NONE : null;
        }
        List<ScoredCluster> rivals = ranked.stream()
                .filter(cluster -> cluster.tierRank() == present.tierRank() && cluster.broken() == present.broken())
                .filter(cluster ->
                        cluster.equals(present) || !request.fullOf(component).contains(cluster.cluster()))
                .toList();
        OfferJudge judge = new OfferJudge(request, component, present, live);
        List<ScoredCluster> better = rivals.subList(0, rivals.indexOf(present)).stream()
                .filter(cluster -> live || cluster.total() > present.total() || judge.hasNewValues(cluster))
                .toList();
        return live || better.stream().anyMatch(cluster -> cluster.total() == present.total())
                ? judge.judge(better, rivals)
                : null;
    }

    private static boolean isLive(Part part) {
        return part.raw().live() != null || part.raw().isInOtherUnit();
    }

    private boolean hasNewValues(ScoredCluster other) {
        List<String> metrics = present.parts().stream()
                .flatMap(part -> part.model().metrics().stream())
                .toList();
        return request.timing().hasChanged(other.cluster(), metrics)
                || request.timing().hasChanged(present.cluster(), metrics);
    }

    private Offers judge(List<ScoredCluster> better, List<ScoredCluster> rivals) {
        double least = request.spec().minImprovementPercent();
        Map<String, Double> gains = new HashMap<>();
        better.forEach(cluster -> gains.put(cluster.cluster(), gain(cluster, null)));
        for (ScoredCluster rival : rivals) {
            announced(rival).forEach(time -> gains.merge(rival.cluster(), gain(rival, time), Math::max));
        }
        gains.values().removeIf(gain -> gain < least || gain <= 0);
        List<ScoredCluster> gaining = rivals.stream()
                .filter(cluster -> gains.containsKey(cluster.cluster()))
                .toList();
        List<ScoredCluster> paying = gaining;
        if (live && !gaining.isEmpty()) {
            Map<String, Double> savings =
                    LookAhead.savings(rivals, present, request.timing().now(), moveTime);
            paying = gaining.stream()
                    .filter(cluster -> savings.getOrDefault(cluster.cluster(), 0.0) > 0)
                    .sorted(Comparator.comparing(cluster -> -savings.getOrDefault(cluster.cluster(), 0.0)))
                    .toList();
        }
        List<Offer> offers = paying.stream()
                .limit(MAX_OFFERS)
                .map(cluster ->
                        new Offer(cluster.cluster(), Math.rint(gains.getOrDefault(cluster.cluster(), 0.0) * 10) / 10))
                .toList();
        return new Offers(
                present.cluster(),
                offers,
                offers.isEmpty() && live && !better.isEmpty() ? heldBack(better.get(0)) : null);
    }

    private @Nullable String heldBack(ScoredCluster best) {
        String head = best.cluster() + " scores better, but ";
        double least = request.spec().minImprovementPercent();
        if (gain(best, null) >= least) {
            return head + "a move of " + moveTime.toSeconds() + " s would not pay before the values turn.";
        }
        if (Gain.percent(best.candidate(true), present.candidate(true)) < least) {
            return null;
        }
        if (Stream.concat(best.parts().stream(), present.parts().stream())
                .anyMatch(part -> part.raw().state() != FactState.Fresh)) {
            return head + "a value of one of the two clusters is not known now, and a move needs both.";
        }
        return head + "has not been better for long enough: the readings have just changed, or they swing.";
    }

    /** Returns the times of the next hour at which a value of a rival or of the present cluster is expected to change. */
    private Stream<Instant> announced(ScoredCluster rival) {
        Instant end = request.timing().now().plus(SOON);
        return Stream.concat(rival.parts().stream(), present.parts().stream())
                .flatMap(part -> Stream.ofNullable(part.raw().live()))
                .flatMap(readings -> readings.changes().stream())
                .filter(time -> time.isAfter(request.timing().now()) && !time.isAfter(end))
                .distinct();
    }

    /**
     * Returns the gain of a move in per cent, as far as it is certain.
     *
     * @param time a coming time, for which calendars count and forecasts do not; null = now
     */
    private double gain(ScoredCluster offer, @Nullable Instant time) {
        double sum = 0;
        for (int i = 0; i < offer.parts().size(); i++) {
            sum += offer.parts().get(i).weight()
                    * lead(offer.parts().get(i), present.parts().get(i), time);
        }
        return 100 * sum;
    }

    private static double lead(Part offer, Part here, @Nullable Instant time) {
        if (!isLive(offer) && !isLive(here)) {
            return Gain.lead(offer.term(), here.term());
        }
        boolean higher = offer.model().higherIsBetter();
        double there = recent(offer.raw(), !higher, time);
        double now = recent(here.raw(), higher, time);
        if (Double.isNaN(there) || Double.isNaN(now)) {
            return 0;
        }
        double more = Gain.share(
                there, now, Math.min(offer.raw().negligible(), here.raw().negligible()));
        double lead = higher ? more : -more;
        return offer.raw().state() == FactState.Fresh ? lead : Math.min(0, lead);
    }

    /** Returns a value by the highest or the lowest recent values of its readings. */
    private static double recent(RawValue raw, boolean highest, @Nullable Instant time) {
        RawValue.Live readings = raw.live();
        return readings == null
                ? raw.comparable()
                : readings.formula().apply(fact -> {
                    Course course = fact.course();
                    if (course == null) {
                        return Objects.requireNonNull(fact.value());
                    }
                    double recent =
                            highest ? course.recent().high() : course.recent().low();
                    return time != null && course.outlook() == Course.Outlook.Calendar
                            ? course.valueAt(time, recent)
                            : recent;
                });
    }
}
