package io.qonnect.client.history;

import io.qonnect.client.view.TopicRecord;
import io.qonnect.kb.history.EstimatedConsumption;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    private final Map<String, Set<String>> unknown = new TreeMap<>();
    private int unreadable;

    private record MoveKey(ComponentKey component, Instant at) {}

    private static final class Sums {
        EstimatedConsumption used = EstimatedConsumption.NONE;
        EstimatedConsumption baseline = EstimatedConsumption.NONE;
        Duration uncounted = Duration.ZERO;
        int moves;

        @Nullable
        Instant from;

        @Nullable
        Instant until;

        Savings.Line line(String name) {
            return new Savings.Line(name, used, baseline, baseline.minus(used), moves, uncounted.toSeconds());
        }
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

    void accept(HistoryRecord record) {
        Instant at = record.at();
        if (!at.isAfter(since)) {
            return;
        }
        HistoryRecord.Move move = record.move();
        if (move != null
                && wanted.test(move.component().application())
                && moves.putIfAbsent(new MoveKey(move.component(), at), new Savings.TimedMove(at, move)) == null) {
            sumsOf(move.component().application()).moves++;
        }
        record.totals().stream()
                .filter(total -> total.seconds() > 0 && wanted.test(total.application()))
                .forEach(total -> add(total, at));
    }

    private void add(HistoryRecord.Total total, Instant until) {
        Sums sum = sumsOf(total.application());
        Instant covered = Objects.requireNonNullElse(sum.until, since);
        if (!until.isAfter(covered)) {
            return;
        }
        Instant from = firstUncovered(total, until, covered);
        if (sum.from == null) {
            sum.from = from;
        } else {
            sum.uncounted = sum.uncounted.plus(Duration.between(covered, from));
        }
        sum.until = until;
        double part = Duration.between(from, until).toMillis() / 1000.0 / total.seconds();
        sum.used = sum.used.plus(total.used().times(part));
        sum.baseline = sum.baseline.plus(
                Objects.requireNonNullElse(total.baseline(), total.used()).times(part));
        total.unknown()
                .forEach((quantity, clusters) -> unknown.computeIfAbsent(quantity, absent -> new TreeSet<>())
                        .addAll(clusters));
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
        List<Savings.Line> applications = new ArrayList<>();
        Map<String, Savings.Line> namespaces = new TreeMap<>();
        sums.forEach((application, sum) -> {
            applications.add(sum.line(application.toString()));
            namespaces.merge(application.namespace(), sum.line(application.namespace()), Savings.Line::plus);
        });
        return new Savings(
                true,
                Savings.BASELINE,
                since,
                sums.values().stream()
                        .flatMap(sum -> Stream.ofNullable(sum.from))
                        .min(Instant::compareTo)
                        .orElse(null),
                sums.values().stream()
                        .flatMap(sum -> Stream.ofNullable(sum.until))
                        .max(Instant::compareTo)
                        .orElse(null),
                applications.stream().reduce(Savings.Line.empty("total"), Savings.Line::plus),
                List.copyOf(namespaces.values()),
                applications,
                moves.values().stream()
                        .sorted(Comparator.comparing(Savings.TimedMove::at))
                        .toList(),
                unknown,
                unreadable);
    }
}
