package io.qonnect.client.analysis.path;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.whatif.CurrentClusterRanking;
import io.qonnect.client.analysis.whatif.MoveForecast;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.status.explain.SiteExplainer;
import io.qonnect.client.store.values.PastValues;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.ChargeFormula;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.filter.RejectionCode;
import io.qonnect.qos.sheet.ScoreRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the {@link ComponentPath} of one component. Its size is bounded, however many clusters and moves there are. */
public final class ComponentPathBuilder {

    private static final int MAX_LINES = 8;
    private static final int MAX_LEGS = 60;
    private static final int MAX_STEPS = 200;
    private static final List<String> USUAL_MEASURES =
            List.of(Objective.cost.name(), Objective.carbon.name(), Metric.ENERGY_PRICE.id(), Metric.CARBON.id());

    /** The rejections which say that a cluster is none of the component's, as opposed to being unable to take it now. */
    private static final Set<String> NO_CANDIDATE = Stream.of(
                    RejectionCode.NOT_REGISTERED,
                    RejectionCode.TIER_MISMATCH,
                    RejectionCode.NOT_IN_AFFINITY,
                    RejectionCode.NOT_NAMED,
                    RejectionCode.LABEL_NOT_DECLARED)
            .map(RejectionCode::text)
            .collect(Collectors.toUnmodifiableSet());

    private final ComponentKey key;
    private final Slot slot;

    /** The present cluster of the slot; null = it has none. */
    private final @Nullable String present;

    private final int slots;
    private final Optional<JobRun> waiting;
    private final PastValues past;
    private final Instant now;
    private final CurrentClusterRanking ranking;
    private final QosSpec qos;
    private final Demand demand;
    private final ChargeCalculator charges;
    private final Map<String, ClusterProfile> profiles = new HashMap<>();

    /** Why the component runs in each candidate or not, the best-ranked cluster first. */
    private final Map<String, String> candidates = new LinkedHashMap<>();

    /**
     * Creates a builder; fails with a {@link RequestFailed} if there is no such component.
     *
     * @param number the slot whose path is wanted, from 1
     */
    public ComponentPathBuilder(DryRunSnapshot state, ComponentKey key, int number, PastValues past, Instant now) {
        this.key = key;
        this.past = past;
        this.now = now;
        ranking = CurrentClusterRanking.of(state, key, now);
        Decision decision = state.situation().decisions().get(key.application());
        slot = Slot.numbered(key.component(), number);
        waiting = Optional.ofNullable(decision).flatMap(last -> last.waitingRun(key.component()));
        present = SlotPlace.running(decision, key.component()).get(slot);
        slots = SlotPlace.numberedSlots(decision, key.component()).size();
        if (number > Math.max(1, slots)) {
            throw RequestFailed.refused(key + " has no slot " + number + ".");
        }
        ScoreRequest request = state.situation().scoreRequest(key.application(), now);
        ComponentSpec component = request.spec().component(key.component()).orElseThrow();
        qos = request.spec().qos();
        demand = request.demandOf(component);
        request.profiles().forEach(profile -> profiles.put(profile.cluster(), profile));
        charges = ChargeCalculator.forCandidates(component, request.profiles());
        ranking.candidates().forEach(one -> candidates.put(one.cluster(), one.why()));
        ranking.rejected().stream()
                .filter(one -> ranking.sites() == null && !NO_CANDIDATE.contains(one.code()))
                .forEach(one -> candidates.put(one.cluster(), one.why()));
    }

    /** Whether a name can be the measure of a path. */
    public static boolean isMeasure(String name) {
        return USUAL_MEASURES.contains(name) || name.equals(Objective.energy.name()) || Metric.isId(name);
    }

    /**
     * Returns the path.
     *
     * @param wanted the measure; null = the one that the application weighs most
     * @param visits where the component has run, oldest first
     * @param forecast gives the coming moves, or fails with a {@link RequestFailed} that says why it cannot
     */
    public ComponentPath build(
            @Nullable String wanted, Instant since, List<ComponentPath.Visit> visits, Supplier<MoveForecast> forecast) {
        List<MoveForecast.ForeseenMove> coming = List.of();
        Instant foreseenUntil = null;
        String remark;
        if (ranking.sites() != null) {
            remark = SiteExplainer.summary(key.component(), ranking.sites());
        } else {
            try {
                MoveForecast made = forecast.get();
                coming = made.of(slot);
                foreseenUntil = made.until();
                remark = coming.isEmpty() ? whyNotInTheBest() : null;
            } catch (RequestFailed impossible) {
                remark = String.join(" ", impossible.sentences());
            }
        }
        TimeGrid grid = TimeGrid.of(
                since,
                now,
                plannedRun()
                        .map(ComponentPath.Visit::until)
                        .map(end -> end.plus(Duration.ofHours(1)))
                        .orElse(now),
                MAX_STEPS);
        List<ComponentPath.Visit> path = within(grid, plannedRun().map(List::of).orElse(visits), coming);
        List<String> measures = measures();
        String measure = wanted != null ? wanted : measures.stream().findFirst().orElse(Objective.cost.name());
        Set<String> clusters = new LinkedHashSet<>();
        // the present cluster and the stays nearest to now get a line first, then the clusters that rank best now
        Optional.ofNullable(present).ifPresent(clusters::add);
        path.stream()
                .sorted(Comparator.comparingLong(
                        visit -> Math.abs(seconds(visit.from(), grid.first()) - now.getEpochSecond())))
                .forEach(visit -> clusters.add(visit.cluster()));
        clusters.addAll(candidates.keySet());
        Map<String, ValueCurve> curves = curves(measure, clusters, past);
        List<String> known = clusters.stream().filter(curves::containsKey).toList();
        int named = Math.min(known.size(), known.size() == MAX_LINES + 1 ? MAX_LINES + 1 : MAX_LINES);
        return new ComponentPath(
                key.application(),
                key.component(),
                measure,
                measures,
                curves.values().stream().findFirst().map(ValueCurve::unit).orElse(""),
                demand.wholeNode() && !Metric.isId(measure),
                now.getEpochSecond(),
                grid.times(),
                known.subList(0, named).stream()
                        .sorted()
                        .map(cluster -> line(cluster, Objects.requireNonNull(curves.get(cluster)), grid))
                        .toList(),
                band(
                        known.subList(named, known.size()).stream()
                                .map(curves::get)
                                .toList(),
                        grid),
                (int) candidates.keySet().stream()
                        .filter(cluster -> !curves.containsKey(cluster))
                        .count(),
                curves.values().stream()
                        .flatMap(ValueCurve::outlooks)
                        .max(Comparator.naturalOrder())
                        .orElse(ValueTrend.Outlook.None),
                path.stream()
                        .map(visit -> leg(visit, curves.get(visit.cluster()), grid))
                        .toList(),
                coming.isEmpty() ? null : coming.get(0),
                foreseenUntil,
                remark,
                slots > 1 ? SlotStatus.nameOf(slot) : null,
                slots > 1 ? slots : null,
                waiting.map(JobRun::plan).orElse(null));
    }

    private Optional<ComponentPath.Visit> plannedRun() {
        return waiting.flatMap(run -> Optional.ofNullable(run.plan())
                .map(plan -> new ComponentPath.Visit(
                        plan.cluster(),
                        plan.start(),
                        plan.start().plus(run.spec().takes()),
                        null,
                        plan.why(),
                        false,
                        null,
                        true)));
    }

    /** Says why the component does not move to the highest-ranked cluster that no sibling has; null = it runs there, or nowhere. */
    private @Nullable String whyNotInTheBest() {
        return ranking.candidates().stream()
                .filter(one ->
                        one.cluster().equals(present) || !ranking.clusters().contains(one.cluster()))
                .findFirst()
                .filter(best -> present != null && !best.cluster().equals(present))
                .map(best -> best.cluster() + ": " + best.why())
                .orElse(null);
    }

    private List<String> measures() {
        Stream<String> weighed = qos.weights().entrySet().stream()
                .filter(weight -> weight.getValue() > 0)
                .sorted(Map.Entry.<Objective, Double>comparingByValue().reversed())
                .map(weight -> weight.getKey().name())
                .filter(ComponentPathBuilder::isMeasure);
        PastValues none = (cluster, metric) -> Collections.emptyNavigableMap();
        return Stream.concat(weighed, USUAL_MEASURES.stream())
                .distinct()
                .filter(measure -> !curves(measure, candidates.keySet(), none).isEmpty())
                .toList();
    }

    private Map<String, ValueCurve> curves(String measure, Set<String> clusters, PastValues values) {
        Map<String, ValueCurve> curves = new HashMap<>();
        clusters.stream()
                .flatMap(name -> Stream.ofNullable(profiles.get(name)))
                .forEach(cluster -> curves.put(cluster.cluster(), curve(measure, cluster, values)));
        return ValueCurve.comparable(curves);
    }

    private ValueCurve curve(String measure, ClusterProfile cluster, PastValues values) {
        if (Metric.isId(measure)) {
            return ValueCurve.ofMetric(cluster, measure, values, now);
        }
        ChargeFormula charge = measure.equals(Objective.cost.name())
                ? charges.money(demand, cluster)
                : measure.equals(Objective.carbon.name())
                        ? charges.grams(demand, cluster)
                        : charges.watts(charges.forComparingPower(demand), cluster);
        return ValueCurve.ofCharge(cluster, charge, values, now);
    }

    /** Returns the past and foreseen stays that reach into the grid. Each ends where the next begins, so that they form one line. */
    private static List<ComponentPath.Visit> within(
            TimeGrid grid, List<ComponentPath.Visit> visits, List<MoveForecast.ForeseenMove> coming) {
        List<ComponentPath.Visit> all = merged(visits);
        coming.forEach(move -> all.add(
                new ComponentPath.Visit(move.to(), move.at(), null, move.cause(), move.why(), false, null, true)));
        for (int i = 1; i < all.size(); i++) {
            Instant start = all.get(i).from();
            if (start != null) {
                all.set(i - 1, all.get(i - 1).endingAt(start));
            }
        }
        List<ComponentPath.Visit> shown = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            ComponentPath.Visit visit = all.get(i);
            // a stay in a lost cluster counts until the outage ends
            Instant end = !visit.lost()
                    ? visit.until()
                    : i + 1 < all.size() ? all.get(i + 1).from() : null;
            if (seconds(end, grid.last()) >= grid.first() && seconds(visit.from(), grid.first()) <= grid.last()) {
                shown.add(visit);
            }
        }
        return shown.subList(Math.max(0, shown.size() - MAX_LEGS), shown.size());
    }

    /** Joins neighbouring stays in one cluster, as when the history ends where the oldest decision begins. An outage keeps them apart. */
    private static List<ComponentPath.Visit> merged(List<ComponentPath.Visit> visits) {
        List<ComponentPath.Visit> merged = new ArrayList<>();
        for (ComponentPath.Visit visit : visits) {
            ComponentPath.Visit last = merged.isEmpty() ? null : merged.getLast();
            if (last != null && !last.lost() && last.cluster().equals(visit.cluster())) {
                merged.set(
                        merged.size() - 1,
                        new ComponentPath.Visit(
                                last.cluster(),
                                last.from(),
                                visit.until(),
                                last.cause(),
                                last.why(),
                                visit.lost(),
                                last.served(),
                                false));
            } else {
                merged.add(visit);
            }
        }
        return merged;
    }

    private static long seconds(@Nullable Instant time, long otherwise) {
        return time == null ? otherwise : time.getEpochSecond();
    }

    private ComponentPath.Line line(String cluster, ValueCurve curve, TimeGrid grid) {
        boolean available =
                ranking.candidates().stream().anyMatch(one -> one.cluster().equals(cluster));
        String why = Optional.ofNullable(candidates.get(cluster))
                .or(() -> ranking.rejected().stream()
                        .filter(one -> one.cluster().equals(cluster))
                        .map(CurrentClusterRanking.Rejected::why)
                        .findFirst())
                .orElse("");
        return new ComponentPath.Line(cluster, curve.at(grid), available, why);
    }

    private static ComponentPath.@Nullable Band band(List<ValueCurve> curves, TimeGrid grid) {
        if (curves.isEmpty()) {
            return null;
        }
        List<@Nullable Double> low = new ArrayList<>();
        List<@Nullable Double> high = new ArrayList<>();
        for (long time : grid.times()) {
            DoubleSummaryStatistics range = curves.stream()
                    .flatMap(curve -> Stream.ofNullable(curve.at(time)))
                    .mapToDouble(Double::doubleValue)
                    .summaryStatistics();
            low.add(range.getCount() == 0 ? null : range.getMin());
            high.add(range.getCount() == 0 ? null : range.getMax());
        }
        return new ComponentPath.Band(curves.size(), low, high);
    }

    private static ComponentPath.Leg leg(ComponentPath.Visit visit, @Nullable ValueCurve curve, TimeGrid grid) {
        long from = Math.max(grid.first(), seconds(visit.from(), grid.first()));
        long until = Math.min(grid.last(), seconds(visit.until(), grid.last()));
        List<List<Number>> points = new ArrayList<>();
        if (curve != null && from <= until) {
            Stream.concat(Stream.of(from), grid.times().stream().filter(time -> time > from && time < until))
                    .forEach(time ->
                            Optional.ofNullable(curve.at(time)).ifPresent(value -> points.add(List.of(time, value))));
        }
        return new ComponentPath.Leg(visit, points);
    }
}
