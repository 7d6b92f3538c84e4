package io.qonnect.qos.traffic;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.CostSheet;
import io.qonnect.kb.score.EgressPrices;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what the traffic of a component costs in its cluster, and what it would cost in another. */
public final class TrafficExplainer {
    private static final int MAX_NAMED = 3;
    private static final double HOURS_PER_DAY = 24;

    private final CostSheet costs;
    private final List<TrafficFlow> flows;
    private final Function<String, Optional<String>> clusterOf;

    /**
     * Creates an explainer for one placement of an application.
     *
     * @param clusterOf returns the cluster of a component; empty = the component has none
     */
    public TrafficExplainer(CostSheet costs, List<TrafficFlow> flows, Function<String, Optional<String>> clusterOf) {
        this.costs = costs;
        this.flows = flows;
        this.clusterOf = clusterOf;
    }

    /** Returns an explainer for the clusters that a decision has chosen; empty = traffic does not count in that choice. */
    public static Optional<TrafficExplainer> of(ApplicationSpec spec, ScoreSheet sheet, Decision decision) {
        // the lead places spread components without regard to traffic, and one cluster cannot stand for their copies
        Predicate<String> isSingle =
                component -> decision.slotsOf(component).stream().allMatch(Slot::isFirst);
        List<TrafficFlow> flows = TrafficFlow.of(spec, decision.traffic()).stream()
                .filter(flow -> isSingle.test(flow.caller()) && isSingle.test(flow.called()))
                .toList();
        return Optional.ofNullable(sheet.costs())
                .filter(costs -> !flows.isEmpty())
                .map(costs -> new TrafficExplainer(
                        costs,
                        flows,
                        component ->
                                Optional.ofNullable(decision.choice(component)).map(ClusterChoice::cluster)));
    }

    /** Returns the placed components with which a component exchanges data, the most data first. */
    public List<String> partners(String component) {
        return flowsOf(component).map(flow -> flow.other(component)).distinct().toList();
    }

    /** Returns a sentence for each of the component's largest connections, as if the component were in a cluster. */
    public List<String> describe(String component, String cluster) {
        return flowsOf(component)
                .limit(MAX_NAMED)
                .map(flow -> describe(flow, component, cluster))
                .toList();
    }

    private String describe(TrafficFlow flow, String component, String cluster) {
        String partner = flow.other(component);
        String there = clusterOf.apply(partner).orElseThrow();
        String head = "The traffic with " + partner + ", "
                + AmountFormatter.brief(flow.volume().gigabytesPerHour() * HOURS_PER_DAY, "GB/day") + ", ";
        if (there.equals(cluster)) {
            return head + "stays within " + cluster + " and costs nothing.";
        }
        TrafficCharge charge = charge(flow, flow.volume(), component, cluster);
        return head + "crosses to " + there
                + (charge.isKnownIn(costs.currency())
                        ? " and costs " + money(charge.amountIn(costs.currency()))
                        : " at an unknown price, because " + whyUnknown(charge))
                + ".";
    }

    /** Returns how traffic speaks against moving a component alone to another cluster; empty = it does not. */
    public Optional<String> objection(String component, String chosen, String other) {
        double more = 0;
        double moreAtPeak = 0;
        for (TrafficFlow flow : flowsOf(component).toList()) {
            TrafficCharge there = charge(flow, flow.peak(), component, other);
            TrafficCharge here = charge(flow, flow.peak(), component, chosen);
            if (there.addsUnknownTo(here, costs.currency())) {
                return Optional.of("the price of its traffic with " + flow.other(component)
                        + " would be unknown, because " + whyUnknown(there));
            }
            moreAtPeak += there.amountIn(costs.currency()) - here.amountIn(costs.currency());
            more += charge(flow, flow.volume(), component, other).amountIn(costs.currency())
                    - charge(flow, flow.volume(), component, chosen).amountIn(costs.currency());
        }
        if (Math.max(more, moreAtPeak) <= 0) {
            return Optional.empty();
        }
        String peak = moreAtPeak > more ? " at the peak of the last hour" : "";
        return Optional.of("its traffic would cost " + money(Math.max(more, moreAtPeak)) + " more" + peak
                + nodesSaving(component, chosen, other));
    }

    private String nodesSaving(String component, String chosen, String other) {
        Function<String, Optional<Double>> perHour =
                cluster -> costs.costOf(component, cluster).map(CostSheet.ClusterCost::perHour);
        return perHour.apply(chosen)
                .flatMap(here -> perHour.apply(other).map(there -> here - there))
                .filter(saving -> saving > 0)
                .map(saving -> ", and its pods " + money(saving) + " less")
                .orElse("");
    }

    private String whyUnknown(TrafficCharge charge) {
        if (!charge.unpriced().isEmpty()) {
            return String.join(" and ", charge.unpriced()) + (charge.unpriced().size() == 1 ? " has" : " have") + " no "
                    + Metric.EGRESS.id();
        }
        String foreign = charge.money().keySet().stream()
                .filter(currency -> !currency.equals(costs.currency()))
                .collect(Collectors.joining(" and "));
        return "no " + Metric.EXCHANGE_RATE.id() + " turns " + foreign + " into " + costs.currency();
    }

    private Stream<TrafficFlow> flowsOf(String component) {
        return flows.stream()
                .filter(flow -> flow.touches(component)
                        && clusterOf.apply(flow.other(component)).isPresent())
                .sorted(Comparator.comparingDouble(flow -> -flow.volume().gigabytesPerHour()));
    }

    private TrafficCharge charge(TrafficFlow flow, TrafficVolume volume, String component, String cluster) {
        EgressPrices own = costs.egressOf(cluster);
        EgressPrices partner =
                costs.egressOf(clusterOf.apply(flow.other(component)).orElseThrow());
        return flow.caller().equals(component)
                ? TrafficPriceCalculator.perHour(volume, own, partner)
                : TrafficPriceCalculator.perHour(volume, partner, own);
    }

    private String money(double perHour) {
        return AmountFormatter.text(perHour, costs.currency() + "/h");
    }

    /** Returns what the traffic costs now, and the better-ranked clusters against which it speaks, unless the reasons of the choice still say the same. */
    public List<String> remarks(ComponentScores scores, ClusterChoice choice) {
        String component = scores.component();
        String chosen = choice.cluster();
        Stream<String> objections = scores.candidates().stream()
                .map(CandidateCluster::cluster)
                .takeWhile(other -> !other.equals(chosen))
                .limit(MAX_NAMED)
                .flatMap(other ->
                        objection(component, chosen, other).map(why -> sentence(component, other, why)).stream());
        return Stream.concat(describe(component, chosen).stream(), objections)
                .filter(sentence -> !choice.why().contains(sentence))
                .map(sentence -> "Now: " + sentence)
                .toList();
    }

    /** Returns the sentence that says why a component is not in a cluster that scores better. */
    public static String sentence(String component, String better, String why) {
        return "Not " + better + ", which is better for " + component + " alone: " + why + ".";
    }
}
