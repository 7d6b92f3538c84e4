package io.qonnect.planner.copies.input;

import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recent content of a copy's reports, across commands. One report may lack something for a moment, so the lead
 * remembers when each thing disappeared. Times are monotonic nanoseconds of this process.
 *
 * @param shown the Jobs that are not stuck, the notes, and the {@link Claim}s, {@link Address}es and
 *     {@link Suspension}s of the reports. Each has the time since which it is missing, or {@link #STILL_SHOWN}
 * @param downSince since when the copy has had no ready pod; null = the copy answers requests
 */
public record RecentReports(
        Map<Object, Long> shown, @Nullable Long downSince) {
    public static final RecentReports NONE = new RecentReports(Map.of(), null);

    private static final long STILL_SHOWN = Long.MAX_VALUE;

    /** How long missing things are remembered. The time is above every {@link CopyLimits#blip}. */
    private static final long MEMORY_NANOS = Duration.ofMinutes(10).toNanos();

    /** A claim that the copy uses although no manifest names the claim. */
    public record Claim(String name) {}

    /** An object that has an address for users. */
    public record Address(String object) {}

    /** A CronJob that somebody has suspended by hand. */
    public record Suspension(String cronJob) {}

    /** Returns the memory after another report. */
    public RecentReports with(ComponentReport report, long nanos) {
        Map<Object, Long> next = new LinkedHashMap<>();
        if (report.condition() != CopyCondition.Gone) {
            shown.forEach((thing, missingSince) -> {
                if (missingSince > nanos - MEMORY_NANOS) {
                    next.put(thing, Math.min(missingSince, nanos));
                }
            });
        }
        contentOf(report).forEach(thing -> next.put(thing, STILL_SHOWN));
        boolean answers = report.condition() == CopyCondition.Available || report.readyReplicas() > 0;
        return new RecentReports(
                next.isEmpty() ? Map.of() : Collections.unmodifiableMap(next),
                answers ? null : downSince == null ? Long.valueOf(nanos) : downSince);
    }

    private static Stream<Object> contentOf(ComponentReport report) {
        BatchJobStatus work = report.workOrNone();
        return Stream.of(
                        work.runs().stream().filter(run -> !run.stuck()),
                        work.schedules().stream()
                                .filter(BatchJobStatus.Schedule::suspendedByHand)
                                .map(schedule -> new Suspension(schedule.name())),
                        report.notes().stream().filter(note -> note.kind().holdsMove()),
                        report.claims().stream().map(Claim::new),
                        report.entries().entrySet().stream()
                                .filter(entry -> !entry.getValue().isEmpty())
                                .map(entry -> new Address(entry.getKey())))
                .flatMap(things -> things);
    }

    /** Returns the things of one type that a report has shown after the given time. */
    public <T> List<T> shownAfter(Class<T> type, long nanos) {
        return shown.entrySet().stream()
                .filter(entry -> type.isInstance(entry.getKey()) && entry.getValue() > nanos)
                .map(entry -> type.cast(entry.getKey()))
                .toList();
    }

    /** Returns the times at which something disappeared, or at which the copy stopped answering. */
    public Stream<Long> losses() {
        return Stream.concat(shown.values().stream().filter(time -> time != STILL_SHOWN), Stream.ofNullable(downSince));
    }
}
