package io.qonnect.client.store.usage;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.history.TrafficUse;
import io.qonnect.kb.history.UsageNotes;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The estimated money, energy and carbon that applications used in a period, and what they saved compared with never moving, and with the best fixed clusters.
 *
 * @param baseline a readable description of what the usage is compared with
 * @param since the start that was asked for
 * @param countedFrom start of the first usage total; null = there is none
 * @param countedUntil end of the last total; null = there is none
 * @param unknown for {@code money}, {@code energy}, {@code carbon} and {@code traffic}, the clusters that had no value at some time
 * @param unreadable number of records that were left out
 * @param months the sums of each calendar month that the period touches, the oldest first
 */
public record Savings(
        boolean estimates,
        String baseline,
        Instant since,
        @Nullable Instant countedFrom,
        @Nullable Instant countedUntil,
        Line total,
        List<Line> namespaces,
        List<Line> applications,
        List<TimedMove> moves,
        Map<String, Set<String>> unknown,
        int unreadable,
        UsageNotes notes,
        List<SavingsMonth> months) {

    static final String BASELINE = "each component had stayed in the cluster where it was first placed";

    /**
     * The usage and savings of one application, of a namespace, or of all applications.
     *
     * @param baseline what would have been used if each component had stayed in its first cluster
     * @param saved the baseline minus the usage; a loss is negative
     * @param uncountedSeconds the total length of the gaps in the usage records; for several applications, the largest such total
     * @param savedBy the parts of {@code saved}
     * @param traffic the traffic whose price is in {@code used}
     * @param baselineTraffic the traffic whose price is in {@code baseline}
     * @param perMonth null = too little time is counted
     */
    public record Line(
            String name,
            EstimatedConsumption used,
            EstimatedConsumption baseline,
            EstimatedConsumption saved,
            int moves,
            long uncountedSeconds,
            Map<MoveCause, Integer> movesByCause,
            Map<SavingPart, EstimatedConsumption> savedBy,
            TrafficUse traffic,
            TrafficUse baselineTraffic,
            BestFixed bestFixed,
            @Nullable MonthlyRate perMonth) {

        static Line empty(String name) {
            return new UsageSum().line(name, Map.of(), Duration.ZERO);
        }

        /** Returns the saving without what forced moves, such as failovers, saved or lost. Those were nobody's choice. */
        @JsonProperty
        public EstimatedConsumption savedByChoice() {
            return savedBy(SavingPart.gain).plus(savedBy(SavingPart.waiting)).plus(savedBy(SavingPart.unclassified));
        }

        /** Returns the rate per month, if it rests on enough history to be shown. */
        public Optional<MonthlyRate> soundRate() {
            return Optional.ofNullable(perMonth).filter(rate -> !rate.rough());
        }

        /** Returns how often a component served again in another cluster after its own was lost. */
        @JsonProperty
        public int outagesAvoided() {
            return movesByCause.getOrDefault(MoveCause.Failover, 0);
        }

        public EstimatedConsumption savedBy(SavingPart part) {
            return savedBy.getOrDefault(part, EstimatedConsumption.NONE);
        }

        /** Returns the sum of both lines, without a rate per month. */
        Line plus(Line other) {
            Map<MoveCause, Integer> causes = new TreeMap<>(movesByCause);
            other.movesByCause.forEach((cause, count) -> causes.merge(cause, count, Integer::sum));
            Map<SavingPart, EstimatedConsumption> parts = new TreeMap<>(savedBy);
            other.savedBy.forEach((part, amounts) -> parts.merge(part, amounts, EstimatedConsumption::plus));
            return new Line(
                    name,
                    used.plus(other.used),
                    baseline.plus(other.baseline),
                    saved.plus(other.saved),
                    moves + other.moves,
                    Math.max(uncountedSeconds, other.uncountedSeconds),
                    causes,
                    parts,
                    traffic.plus(other.traffic),
                    baselineTraffic.plus(other.baselineTraffic),
                    bestFixed.plus(other.bestFixed),
                    null);
        }

        /** Returns this line with the rate per month that follows from the time that it counts. */
        Line over(Duration counted) {
            return withRate(MonthlyRate.of(this, counted).orElse(null));
        }

        private Line withRate(@Nullable MonthlyRate rate) {
            return new Line(
                    name,
                    used,
                    baseline,
                    saved,
                    moves,
                    uncountedSeconds,
                    movesByCause,
                    savedBy,
                    traffic,
                    baselineTraffic,
                    bestFixed,
                    rate);
        }
    }

    /** Returns these sums with the rates per month of a longer period. A line that the longer period lacks keeps its own rate. */
    public Savings withRatesOf(Savings longer) {
        return new Savings(
                estimates,
                baseline,
                since,
                countedFrom,
                countedUntil,
                withRates(List.of(total), List.of(longer.total)).get(0),
                withRates(namespaces, longer.namespaces),
                withRates(applications, longer.applications),
                moves,
                unknown,
                unreadable,
                notes,
                months);
    }

    private static List<Line> withRates(List<Line> lines, List<Line> longer) {
        Map<String, Line> rated = longer.stream()
                .filter(line -> line.perMonth() != null)
                .collect(Collectors.toMap(Line::name, line -> line));
        return lines.stream()
                .map(line -> line.withRate(rated.getOrDefault(line.name(), line).perMonth()))
                .toList();
    }

    /** A component's move between clusters, with the time at which it ended. */
    public record TimedMove(Instant at, @JsonUnwrapped HistoryRecord.Move move) {}
}
