package io.qonnect.client.store.usage;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.UsageNotes;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Adds up usage and moves from the {@code history} topic into {@link Savings}. Records must be passed in offset order.
 *
 * <p>Each usage total covers a period, and is prorated if that period begins before the requested start or overlaps an
 * earlier total. For example, a total for 10:00 to 10:05 counts 60% in a report that starts at 10:02.
 */
public final class SavingsAggregator {
    private final Instant since;
    private final Predicate<AppKey> wanted;
    private final Map<AppKey, Sums> sums = new TreeMap<>();
    private final Map<MoveKey, Savings.TimedMove> moves = new LinkedHashMap<>();
    private final SavingsMonthAggregator months = new SavingsMonthAggregator();
    private int unreadable;

    private record MoveKey(ComponentKey component, Instant at) {}

    private static final class Sums {
        final UsageSum usage = new UsageSum();
        final CountedTime counted = new CountedTime();
        final Map<MoveCause, Integer> moves = new EnumMap<>(MoveCause.class);
    }

    public SavingsAggregator(Instant since, Predicate<AppKey> wanted) {
        this.since = since;
        this.wanted = wanted;
    }

    public void accept(TopicRecord record) {
        Optional.ofNullable(record.value())
                .flatMap(value -> Json.tryRead(value, HistoryRecord.class))
                .ifPresentOrElse(this::accept, () -> unreadable++);
    }

    public void accept(HistoryRecord record) {
        Instant at = record.at();
        if (!at.isAfter(since)) {
            return;
        }
        HistoryRecord.Move move = record.move();
        if (move != null
                && wanted.test(move.component().application())
                && moves.putIfAbsent(new MoveKey(move.component(), at), new Savings.TimedMove(at, move)) == null) {
            MoveCause cause = Objects.requireNonNullElse(move.cause(), MoveCause.UNKNOWN);
            sumsOf(move.component().application()).moves.merge(cause, 1, Integer::sum);
            months.addMove(move.component().application(), cause, at);
        }
        record.totals().stream()
                .filter(total -> total.seconds() > 0 && wanted.test(total.application()))
                .forEach(total -> add(total, at));
    }

    private void add(HistoryRecord.Total total, Instant until) {
        Sums sum = sumsOf(total.application());
        Instant covered = sum.counted.until().orElse(since);
        if (until.isAfter(covered)) {
            Instant from = firstUncovered(total, until, covered);
            sum.counted.add(from, until);
            months.add(total, from, until);
            sum.usage.add(total, Duration.between(from, until).toMillis() / 1000.0);
        }
    }

    /**
     * Returns the time from which a usage total is counted, so that no time is counted twice.
     *
     * @param until the end of the total's period
     * @param covered the time up to which usage is already counted
     */
    static Instant firstUncovered(HistoryRecord.Total total, Instant until, Instant covered) {
        Instant begins = until.minusMillis(Math.round(total.seconds() * 1000));
        return begins.isAfter(covered) ? begins : covered;
    }

    private Sums sumsOf(AppKey application) {
        return sums.computeIfAbsent(application, absent -> new Sums());
    }

    public Savings savings() {
        Map<AppKey, Savings.Line> lines = new TreeMap<>();
        sums.forEach((application, sum) -> lines.put(
                application,
                sum.usage
                        .line(application.toString(), sum.moves, sum.counted.gaps())
                        .over(sum.counted.length())));
        Map<String, List<AppKey>> namespaces = sums.keySet().stream()
                .collect(Collectors.groupingBy(AppKey::namespace, TreeMap::new, Collectors.toList()));
        CountedTime counted = countedTime(sums.keySet());
        return new Savings(
                true,
                Savings.BASELINE,
                since,
                counted.from().orElse(null),
                counted.until().orElse(null),
                sum("total", sums.keySet(), lines),
                namespaces.entrySet().stream()
                        .map(namespace -> sum(namespace.getKey(), namespace.getValue(), lines))
                        .toList(),
                List.copyOf(lines.values()),
                moves.values().stream()
                        .sorted(Comparator.comparing(Savings.TimedMove::at))
                        .toList(),
                sums.values().stream().map(sum -> sum.usage.unknown()).reduce(Map.of(), UsageNotes::union),
                unreadable,
                sums.values().stream().map(sum -> sum.usage.notes()).reduce(UsageNotes.NONE, UsageNotes::plus),
                months.months());
    }

    /** Returns the line of several applications. Its rate is not the sum of theirs, because they may have run one after another. */
    private Savings.Line sum(String name, Collection<AppKey> applications, Map<AppKey, Savings.Line> lines) {
        return applications.stream()
                .map(lines::get)
                .reduce(Savings.Line.empty(name), Savings.Line::plus)
                .over(countedTime(applications).length());
    }

    private CountedTime countedTime(Collection<AppKey> applications) {
        return CountedTime.union(applications.stream().map(application -> sumsOf(application).counted));
    }
}
