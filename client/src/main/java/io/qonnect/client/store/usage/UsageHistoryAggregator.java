package io.qonnect.client.store.usage;

import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.HistoryRecord.Total;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Keeps the records of the {@code history} topic in memory for a process that answers many queries. The usage totals of
 * an application are merged by hour, and by day once they are two days old. A query that starts within such a period
 * counts a proportional share of it. Not thread safe.
 */
public final class UsageHistoryAggregator {
    /** The age up to which usage totals are kept by hour. */
    public static final Duration HOURLY = Duration.ofDays(2);

    /** Each application's usage, summed per hour or day and keyed by the end of the time covered. */
    private final Map<AppKey, TreeMap<Instant, Total>> totals = new HashMap<>();

    private final Map<AppKey, Set<Savings.TimedMove>> moves = new HashMap<>();

    /**
     * The consumption in the hour or day that begins at {@code at}. The baseline is what would have been used if no
     * component had moved.
     */
    public record Period(Instant at, EstimatedConsumption used, EstimatedConsumption baseline) {}

    /** Adds a record, in the order of the topic. */
    public void accept(HistoryRecord record, Instant now) {
        HistoryRecord.Move move = record.move();
        if (move != null) {
            moves.computeIfAbsent(move.component().application(), absent -> new LinkedHashSet<>())
                    .add(new Savings.TimedMove(record.at(), move));
        }
        for (Total total : record.totals()) {
            if (total.seconds() > 0) {
                add(totals.computeIfAbsent(total.application(), absent -> new TreeMap<>()), total, record.at(), now);
            }
        }
    }

    private static void add(NavigableMap<Instant, Total> kept, Total total, Instant until, Instant now) {
        Instant covered = kept.isEmpty() ? Instant.EPOCH : kept.lastKey();
        if (!until.isAfter(covered)) {
            return;
        }
        double seconds = Duration.between(SavingsAggregator.firstUncovered(total, until, covered), until)
                        .toMillis()
                / 1000.0;
        ChronoUnit unit = until.isBefore(now.minus(HOURLY)) ? ChronoUnit.DAYS : ChronoUnit.HOURS;
        boolean samePeriod = !kept.isEmpty() && start(covered, unit).equals(start(until, unit));
        UsageSum sum = new UsageSum();
        if (samePeriod) {
            Total earlier = kept.pollLastEntry().getValue();
            sum.add(earlier, earlier.seconds());
        }
        kept.put(until, sum.add(total, seconds).total(total.application()));
    }

    /**
     * Returns the start of the hour or day that a usage total belongs to. A total that ends on the hour belongs to the
     * hour before.
     */
    private static Instant start(Instant until, ChronoUnit unit) {
        return until.minusMillis(1).truncatedTo(unit);
    }

    private static EstimatedConsumption baseline(Total total) {
        return Objects.requireNonNullElse(total.baseline(), total.used());
    }

    /**
     * Drops the usage totals and moves that ended before the given time, and merges old hourly totals into daily
     * totals.
     */
    public void trim(Instant before, Instant now) {
        totals.replaceAll((application, kept) -> {
            TreeMap<Instant, Total> merged = new TreeMap<>();
            kept.tailMap(before).forEach((until, total) -> add(merged, total, until, now));
            return merged;
        });
        totals.values().removeIf(Map::isEmpty);
        moves.values().forEach(all -> all.removeIf(move -> move.at().isBefore(before)));
        moves.values().removeIf(Set::isEmpty);
    }

    /** Returns the finished moves of an application, oldest first. */
    public List<Savings.TimedMove> moves(AppKey application) {
        return List.copyOf(moves.getOrDefault(application, Set.of()));
    }

    /** Sums up the history of some applications from a time on. */
    public Savings savings(Instant since, Predicate<AppKey> wanted) {
        SavingsAggregator aggregator = new SavingsAggregator(since, wanted);
        moves.values()
                .forEach(all ->
                        all.forEach(move -> aggregator.accept(new HistoryRecord(move.at(), move.move(), List.of()))));
        each(since, wanted, (until, total) -> aggregator.accept(new HistoryRecord(until, null, List.of(total))));
        return aggregator.savings();
    }

    /** Returns the start of the history from which monthly figures come. It is a midnight, because older totals are kept by day. */
    public static Instant monthBefore(Instant now) {
        return now.minus(Duration.ofDays(30)).truncatedTo(ChronoUnit.DAYS);
    }

    /** Returns when the history of some applications begins; empty = they have none. */
    public Optional<Instant> begin(Predicate<AppKey> wanted) {
        return totals.entrySet().stream()
                .filter(kept -> wanted.test(kept.getKey()) && !kept.getValue().isEmpty())
                .map(kept -> kept.getValue().firstEntry())
                .map(first -> SavingsAggregator.firstUncovered(first.getValue(), first.getKey(), Instant.EPOCH))
                .min(Comparator.naturalOrder());
    }

    /** Sums up the history of up to a month. Only whole days count if there is one, so that no hour of the day weighs more than another. */
    public Savings lastMonth(Instant now, Predicate<AppKey> wanted) {
        Instant since = monthBefore(now);
        Instant first = begin(wanted).filter(since::isBefore).orElse(since);
        long days = Duration.between(first, now).toDays();
        Instant end = days == 0
                ? Instant.MAX
                : start(first, ChronoUnit.HOURS).plus(Duration.ofDays(days).plusHours(1));
        SavingsAggregator aggregator = new SavingsAggregator(since, wanted);
        each(since, wanted, (until, total) -> {
            if (!until.isAfter(end)) {
                aggregator.accept(new HistoryRecord(until, null, List.of(total)));
            }
        });
        return aggregator.savings();
    }

    /** Returns the consumption of each hour or day in UTC that ends after a time, oldest first. */
    public List<Period> periods(Instant since, Predicate<AppKey> wanted, ChronoUnit unit) {
        Map<Instant, Period> periods = new TreeMap<>();
        each(
                since,
                wanted,
                (until, total) -> periods.merge(
                        start(until, unit),
                        new Period(start(until, unit), total.used(), baseline(total)),
                        (one, other) -> new Period(
                                one.at(),
                                one.used().plus(other.used()),
                                one.baseline().plus(other.baseline()))));
        return List.copyOf(periods.values());
    }

    private void each(Instant since, Predicate<AppKey> wanted, BiConsumer<Instant, Total> action) {
        totals.forEach((application, kept) -> {
            if (wanted.test(application)) {
                kept.tailMap(since, false).forEach(action);
            }
        });
    }
}
