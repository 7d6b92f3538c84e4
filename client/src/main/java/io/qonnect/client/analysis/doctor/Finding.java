package io.qonnect.client.analysis.doctor;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.kb.builder.RecordStyle;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The result of one check.
 *
 * @param area the part of the federation that was checked
 * @param level the severity
 * @param found what was found, as a sentence with names and values. Like the action, it needs no knowledge of Kafka or the lead
 * @param action what to do; null = nothing
 * @param runbook the entry in the runbook; null = none
 * @param harm what users suffer; null = the finding is ok
 * @param since when it began; null = not known
 * @param detail what an operator needs beyond the sentence, in the words of Kafka, etcd and the logs; null = nothing
 * @param subjects what the finding is about; empty = the federation itself
 * @param remedies the steps of the action that the console can take, the most useful first
 * @param impact the finding in parts, if it is an outage or stops all failovers; else null
 */
@Value.Builder
@RecordStyle
public record Finding(
        Area area,
        Level level,
        String found,
        @Nullable String action,
        @Nullable RunbookEntry runbook,
        @Nullable Harm harm,
        @Nullable Instant since,
        @Nullable String detail,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Subject> subjects,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Remedy> remedies,
        @Nullable Impact impact)
        implements WithFinding {
    /** The order of findings everywhere: by harm, then problems first, then by the number of components that suffer. */
    public static final Comparator<Finding> WORST_FIRST = Comparator.comparing(
                    Finding::harm, Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparing(Finding::level, Comparator.reverseOrder())
            .thenComparingInt(finding ->
                    finding.impact() == null ? 1 : -finding.impact().victims().size())
            .thenComparing(Finding::area);

    /** Returns a builder for a finding with the usual harm of its level. */
    public static FindingBuilder builder(Area area, Level level, String found) {
        return new FindingBuilder()
                .area(area)
                .level(level)
                .found(found)
                .harm(level.usualHarm)
                .subjects(List.of())
                .remedies(List.of());
    }

    /** The parts of a federation, in the order in which their findings are shown if they do equal harm. Each part comes after the parts that
     * it depends on.
     */
    public enum Area {
        kafka,
        log,
        etcd,
        lead,
        scoring,
        signals,
        clusters,
        connections,
        applications,
        versions
    }

    /** The severity of a finding. */
    public enum Level {
        /** Everything is in order. */
        ok(null),
        /** The part works, but needs attention. */
        warning(Harm.operator),
        /** A component is down, or a guarantee does not hold, or will not hold after the next failure. */
        problem(Harm.atRisk);

        private final @Nullable Harm usualHarm;

        Level(@Nullable Harm usualHarm) {
            this.usualHarm = usualHarm;
        }
    }

    static Finding ok(Area area, String found) {
        return Finding.builder(area, Level.ok, found).build();
    }

    static Finding warning(Area area, String found, String action, RunbookEntry runbook) {
        return Finding.builder(area, Level.warning, found)
                .action(action)
                .runbook(runbook)
                .build();
    }

    static Finding problem(Area area, String found, String action, RunbookEntry runbook) {
        return Finding.builder(area, Level.problem, found)
                .action(action)
                .runbook(runbook)
                .build();
    }

    Finding withSubjects(Subject first, Subject... others) {
        return withSubjects(Stream.concat(Stream.of(first), Stream.of(others)).toList());
    }

    Finding withRemedies(Remedy first, Remedy... others) {
        return withRemedies(Stream.concat(Stream.of(first), Stream.of(others)).toList());
    }
}
