package io.qonnect.client.store.usage;

import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds up totals and moves by calendar month and namespace. A total that spans the turn of a month is divided by time. */
final class SavingsMonthAggregator {
    private final Map<YearMonth, Map<String, Team>> months = new TreeMap<>();

    private static final class Team {
        final UsageSum usage = new UsageSum();
        final CountedTime counted = new CountedTime();
        final Map<MoveCause, Integer> moves = new EnumMap<>(MoveCause.class);
    }

    /** Adds the part of a total that lies between two times. */
    void add(HistoryRecord.Total total, Instant from, Instant until) {
        for (Instant start = from; start.isBefore(until); ) {
            Instant turn = monthOf(start).plusMonths(1).atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
            Instant end = turn.isBefore(until) ? turn : until;
            Team team = team(start, total.application());
            team.counted.add(start, end);
            team.usage.addAmounts(total, Duration.between(start, end).toMillis() / 1000.0);
            start = end;
        }
    }

    void addMove(AppKey application, MoveCause cause, Instant at) {
        team(at, application).moves.merge(cause, 1, Integer::sum);
    }

    private Team team(Instant at, AppKey application) {
        return months.computeIfAbsent(monthOf(at), none -> new TreeMap<>())
                .computeIfAbsent(application.namespace(), none -> new Team());
    }

    private static YearMonth monthOf(Instant at) {
        return YearMonth.from(at.atOffset(ZoneOffset.UTC));
    }

    /** Returns the months that have totals, the oldest first. */
    List<SavingsMonth> months() {
        List<SavingsMonth> all = new ArrayList<>();
        months.forEach((month, teams) -> {
            CountedTime counted = CountedTime.union(teams.values().stream().map(team -> team.counted));
            List<Savings.Line> lines = teams.entrySet().stream()
                    .map(team -> team.getValue().usage.line(team.getKey(), team.getValue().moves, Duration.ZERO))
                    .toList();
            counted.from()
                    .ifPresent(from -> all.add(new SavingsMonth(
                            month.toString(),
                            from,
                            counted.until().orElseThrow(),
                            counted.length().toSeconds(),
                            SavingsMonth.Sums.of(
                                    lines.stream().reduce(Savings.Line.empty("total"), Savings.Line::plus)),
                            lines.stream().map(SavingsMonth.Sums::of).toList())));
        });
        return all;
    }
}
