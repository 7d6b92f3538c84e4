package io.qonnect.client.analysis.path;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.qonnect.client.analysis.whatif.MoveForecast;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that may run a component, with one value of each over time, and the component's path through them.
 *
 * @param measure what the values are: {@code cost}, {@code energy} or {@code carbon} of the component, or the id of a metric
 * @param measures the measures of which some cluster has a value, those that the application weighs first
 * @param perNode whether a cost, energy or carbon is that of one whole node, by which the application's algorithm compares clusters
 * @param now the present among {@code times}
 * @param times Unix times in seconds; a value holds until the next time
 * @param lines the clusters of the path and the best of the others
 * @param others the range of the remaining clusters; null = there are none
 * @param withoutValue the number of clusters that may run the component, and have no value in this unit
 * @param outlook the least certain source of coming values
 * @param legs the stays of the component in the period, in order, the foreseen ones included
 * @param nextMove null = none is foreseen
 * @param foreseenUntil the end of the time that the forecast of moves covers; null = no forecast is possible
 * @param remark why no forecast is possible, or why the component stays although a cluster ranks higher; null = neither
 * @param slot the number of the slot whose path this is; null = the component has only one, or only sites
 * @param slots how many numbered slots the component has; null as for {@code slot}
 * @param plannedStart null = the component's Jobs do not wait
 */
public record ComponentPath(
        AppKey application,
        String component,
        String measure,
        List<String> measures,
        String unit,
        boolean perNode,
        long now,
        List<Long> times,
        List<Line> lines,
        @Nullable Band others,
        int withoutValue,
        ValueTrend.Outlook outlook,
        List<Leg> legs,
        MoveForecast.@Nullable ForeseenMove nextMove,
        @Nullable Instant foreseenUntil,
        @Nullable String remark,
        @Nullable String slot,
        @Nullable Integer slots,
        JobRun.@Nullable Plan plannedStart) {

    /**
     * The values of a cluster.
     *
     * @param values one for each time; null = not known
     * @param available whether the cluster could take the component now
     * @param why why the component runs there now, or why not
     */
    public record Line(String cluster, List<@Nullable Double> values, boolean available, String why) {}

    /** The lowest and the highest value of several clusters at each time. */
    public record Band(int clusters, List<@Nullable Double> low, List<@Nullable Double> high) {}

    /**
     * The time of the component in one cluster.
     *
     * @param from null = since before the oldest record
     * @param until null = the stay goes on
     * @param cause why the component came, such as {@code BetterOffer}; null = not known
     * @param why the reason for the cluster; empty = not known
     * @param lost whether the stay ended because the cluster fell silent
     * @param served when the component began to serve there; null = not yet, or not known
     * @param foreseen whether the stay has not begun yet
     */
    public record Visit(
            String cluster,
            @Nullable Instant from,
            @Nullable Instant until,
            @Nullable String cause,
            String why,
            boolean lost,
            @Nullable Instant served,
            boolean foreseen) {

        Visit endingAt(Instant end) {
            return until != null && until.isBefore(end)
                    ? this
                    : new Visit(cluster, from, end, cause, why, lost, served, foreseen);
        }
    }

    /**
     * A stay with the values that its cluster had meanwhile.
     *
     * @param points pairs of a Unix time in seconds and a value, which holds until the next pair. Times without a value are left out
     */
    public record Leg(@JsonUnwrapped Visit visit, List<List<Number>> points) {}
}
