package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the output of {@code qonnect report}: what applications used and saved. */
public final class SavingsReportFormatter {
    static final String UNKNOWN = "unknown";
    private static final int MAX_MOVES = 20;

    /** The smallest share that shows as 0.1 %. */
    private static final double MIN_SHARE = 0.0005;

    private SavingsReportFormatter() {}

    /** Returns the tables and remarks, followed by the most recent moves if requested. */
    public static String text(Savings savings, boolean withMoves) {
        return text(savings, withMoves, Integer.MAX_VALUE);
    }

    /** Returns the tables and remarks, with the tables fitted to a width. The most recent moves follow if requested. */
    public static String text(Savings savings, boolean withMoves, int width) {
        String remarks = SavingsBreakdownFormatter.remarks(savings) + remarks(savings);
        return summary(savings.total()) + "\n\n" + usage(savings, withMoves, width) + "\n"
                + SavingsBreakdownFormatter.tables(savings.total(), width)
                + SavingsTeamFormatter.perMonth(savings, width) + (remarks.isEmpty() ? "" : "\n" + remarks);
    }

    private static String summary(Savings.Line total) {
        return total.soundRate()
                .map(rate -> "Per month, from " + rate.basis() + " of history, by chosen moves and waiting:\n"
                        + SavingsTeamFormatter.summary(rate.savedByChoice(), rate.baseline()))
                .orElseGet(() -> "So far, by chosen moves and waiting (a monthly figure needs a day of history):\n"
                        + SavingsTeamFormatter.summary(total.savedByChoice(), total.baseline()));
    }

    /** Returns a line for each component whose Jobs wait, after an empty line; nothing if none does. */
    public static String waitingJobs(Map<AppKey, Decision> decisions, Predicate<AppKey> wanted) {
        String lines = new TreeMap<>(decisions)
                .entrySet().stream()
                        .filter(one -> wanted.test(one.getKey()))
                        .flatMap(one -> one.getValue().runs().entrySet().stream()
                                .filter(run -> run.getValue().waits())
                                .map(run -> DisplayFormatter.plain(run.getValue()
                                                .explainWait(DisplayFormatter.app(one.getKey()) + ": " + run.getKey()))
                                        + "\n"))
                        .collect(Collectors.joining());
        return lines.isEmpty() ? "" : "\n" + lines;
    }

    /** Returns only the tables of what was used and saved against the first cluster, and the moves if requested. */
    private static String usage(Savings savings, boolean withMoves, int width) {
        StringBuilder text = new StringBuilder();
        Instant from = savings.countedFrom();
        Instant until = savings.countedUntil();
        text.append(
                        from == null || until == null
                                ? "No totals are written yet"
                                : "Estimates from " + time(from) + " up to " + time(until))
                .append(". A saving below 0 is a loss.\nBaseline: ")
                .append(savings.baseline())
                .append(".\n\n")
                .append(table("APPLICATION", savings.applications()).text(width, 1));
        if (savings.applications().size() > 1) {
            text.append('\n')
                    .append(table("NAMESPACE", savings.namespaces())
                            .row(cells("(all)", savings.total()))
                            .text(width, 1));
        }
        if (withMoves && !savings.moves().isEmpty()) {
            text.append('\n').append(moves(savings.moves()));
        }
        return text.toString();
    }

    private static Table table(String heading, List<Savings.Line> lines) {
        Table table = new Table(List.of(heading, "MOVES", "MONEY", "SAVED", "ENERGY", "SAVED", "CARBON", "SAVED"));
        lines.forEach(line -> table.row(cells(line.name(), line)));
        return table;
    }

    private static List<String> cells(String name, Savings.Line line) {
        EstimatedConsumption used = line.used();
        EstimatedConsumption saved = line.saved();
        EstimatedConsumption baseline = line.baseline();

        return List.of(
                name,
                Integer.toString(line.moves()),
                money(used),
                money(saved) + moneyShare(saved, baseline),
                amount(used.wattHours(), "Wh"),
                amount(saved.wattHours(), "Wh") + share(saved.wattHours(), baseline.wattHours()),
                amount(used.grams(), "g"),
                amount(saved.grams(), "g") + share(saved.grams(), baseline.grams()));
    }

    /** Returns the share of a saving in money; amounts of different currencies have none. */
    static String moneyShare(EstimatedConsumption saved, EstimatedConsumption baseline) {
        if (saved.money().size() != 1) {
            return "";
        }
        String currency = saved.money().keySet().iterator().next();
        return share(saved.money().get(currency), baseline.money().get(currency));
    }

    static String money(EstimatedConsumption amounts) {
        return amounts.money().isEmpty()
                ? UNKNOWN
                : amounts.money().entrySet().stream()
                        .map(amount -> EstimateFormat.amount(amount.getValue(), amount.getKey()))
                        .collect(Collectors.joining(", "));
    }

    static String amount(@Nullable Double value, String unit) {
        return value == null ? UNKNOWN : EstimateFormat.amount(value, unit);
    }

    /** Returns a share in brackets, after a space; empty = it is not known, or would be rounded to zero. */
    static String share(@Nullable Double saved, @Nullable Double baseline) {
        return saved == null || baseline == null || baseline <= 0 || Math.abs(saved / baseline) < MIN_SHARE
                ? ""
                : " (" + EstimateFormat.percent(saved / baseline) + ")";
    }

    private static String moves(List<Savings.TimedMove> moves) {
        Table table = new Table(List.of("MOVED AT", "COMPONENT", "FROM", "TO", "TOOK", "CAUSE"));
        int older = Math.max(0, moves.size() - MAX_MOVES);
        moves.stream()
                .skip(older)
                .forEach(timed -> table.row(List.of(
                        time(timed.at()),
                        timed.move().component().component()
                                + (timed.move().slot() == null
                                        ? ""
                                        : " (slot "
                                                + DisplayFormatter.plain(
                                                        timed.move().slot()) + ")"),
                        DisplayFormatter.plain(timed.move().from()),
                        DisplayFormatter.plain(timed.move().to()),
                        DisplayFormatter.span(
                                Duration.ofMillis(Math.round(timed.move().seconds() * 1000))),
                        SavingsBreakdownFormatter.name(
                                Objects.requireNonNullElse(timed.move().cause(), MoveCause.UNKNOWN)))));
        return table.text()
                + (older > 0 ? "-o json also lists " + DisplayFormatter.count(older, "earlier move") + ".\n" : "");
    }

    private static String remarks(Savings savings) {
        StringBuilder text = new StringBuilder();
        savings.unknown()
                .forEach((quantity, clusters) -> text.append(DisplayFormatter.plain("Unknown, at least for a time: "
                                + quantity + " in " + String.join(", ", clusters) + "."))
                        .append('\n'));
        if (!savings.unknown().isEmpty()) {
            text.append(
                    "What is unknown counts as neither used nor saved. Where only the power is unknown, money and carbon assume that of the other clusters, or 10 W per core.\n");
        }
        if (savings.total().uncountedSeconds() > 0) {
            text.append("Not counted: up to ")
                    .append(DisplayFormatter.span(
                            Duration.ofSeconds(savings.total().uncountedSeconds())))
                    .append(" in which Streams did not run or an application was deleted.\n");
        }
        if (savings.unreadable() > 0) {
            text.append("Left out: ")
                    .append(DisplayFormatter.count(savings.unreadable(), "unreadable record"))
                    .append(".\n");
        }
        return text.toString();
    }

    private static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
