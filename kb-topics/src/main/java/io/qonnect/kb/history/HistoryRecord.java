package io.qonnect.kb.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code history}: a finished move, or the consumption totals of applications for one period. After
 * a restart of Streams, a move may be written twice and totals may overlap earlier ones.
 *
 * @param at when the move, or the period that the totals cover, ended
 */
public record HistoryRecord(
        Instant at,
        @Nullable Move move,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Total> totals) {

    public HistoryRecord {
        totals = totals == null ? List.of() : List.copyOf(totals);
    }

    /**
     * A finished move.
     *
     * @param seconds for how long the component existed in both clusters
     * @param reason the lead's reason for the move; empty = not known
     * @param cause null = not known
     * @param slot the number of the slot that moved, from 2; null = the first or only one
     */
    public record Move(
            ComponentKey component,
            String from,
            String to,
            double seconds,
            String reason,
            @Nullable MoveCause cause,
            @Nullable String slot) {}

    /**
     * What an application consumed in one period.
     *
     * @param seconds length of the period, which ends at the record's time
     * @param baseline what the application would have consumed if each component had stayed where it was first placed;
     *     null = equal to the actual consumption
     * @param unknown for {@code money}, {@code energy}, {@code carbon} and {@code traffic}, the clusters that had no value
     * @param savedBy the parts of the saving that are not 0; an earlier release wrote none
     * @param traffic the traffic whose price is in {@code used}; null = none
     * @param baselineTraffic the traffic whose price is in {@code baseline}; null = none
     * @param fixed the comparisons with staying in one cluster; an earlier release wrote none
     * @param notes null = none
     */
    public record Total(
            AppKey application,
            double seconds,
            EstimatedConsumption used,
            @Nullable EstimatedConsumption baseline,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Set<String>> unknown,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<SavingPart, EstimatedConsumption> savedBy,
            @Nullable TrafficUse traffic,
            @Nullable TrafficUse baselineTraffic,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FixedClusterComparison> fixed,
            @Nullable UsageNotes notes) {

        public Total {
            unknown = unknown == null ? Map.of() : unknown;
            savedBy = savedBy == null || savedBy.isEmpty()
                    ? Map.of()
                    : Collections.unmodifiableMap(new EnumMap<>(savedBy));
            traffic = TrafficUse.NONE.equals(traffic) ? null : traffic;
            baselineTraffic = TrafficUse.NONE.equals(baselineTraffic) ? null : baselineTraffic;
            fixed = fixed == null ? List.of() : List.copyOf(fixed);
            notes = UsageNotes.NONE.equals(notes) ? null : notes;
        }
    }
}
