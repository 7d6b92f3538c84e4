package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.analysis.whatif.ConsumptionEstimator;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.changes.dryrun.SiteChanges;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the output of {@code qonnect whatif}. */
public final class WhatIfAnswerFormatter {
    private static final int WIDTH = 100;
    private static final int MAX_LISTED = 20;

    /** Minimum number of moves for which the page adds a table that counts them by source and target cluster. */
    private static final int MANY_MOVES = 6;

    private record Sums(EstimatedConsumption before, EstimatedConsumption after, EstimatedConsumption change) {}

    private WhatIfAnswerFormatter() {}

    /** Returns the text; long lists are cut short unless all entries are asked for. */
    public static String text(WhatIfAnswer answer, boolean all) {
        String details = details(answer, all);
        return wrapped(summary(answer), "") + (details.isEmpty() ? "" : "\n" + details);
    }

    /** Returns the lists, the sums and the remarks. */
    static String details(WhatIfAnswer answer, boolean all) {
        int max = all ? Integer.MAX_VALUE : MAX_LISTED;
        return Stream.of(
                        list(
                                "No place",
                                answer.unplaced(),
                                max,
                                one -> entry(
                                        one.application(),
                                        name(one.component(), one.slot()),
                                        one.from() == null ? "" : ", from " + one.from(),
                                        one.why()
                                                + (one.remaining().isEmpty()
                                                        ? ""
                                                        : " It would go on in " + String.join(", ", one.remaining())
                                                                + "."))),
                        list(
                                "Holds up the drain",
                                answer.blocked(),
                                max,
                                one -> entry(one.application(), one.component(), ", in " + one.cluster(), one.why())),
                        answer.moves().size() < MANY_MOVES ? "" : countsByClusterPair(answer.moves()),
                        list(
                                "Moves",
                                answer.moves(),
                                max,
                                one -> entry(
                                        one.application(),
                                        name(one.component(), one.slot()),
                                        ": " + from(one) + " -> " + one.to(),
                                        one.why())),
                        list("Sites", answer.sites(), max, WhatIfAnswerFormatter::sites),
                        sums(new Sums(answer.before(), answer.after(), answer.change())),
                        answer.remarks().stream()
                                .map(remark -> wrapped(remark, ""))
                                .collect(Collectors.joining()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static String summary(WhatIfAnswer answer) {
        int moves = answer.countMovingComponents();
        long down = answer.unplaced().stream()
                .filter(one -> one.remaining().isEmpty())
                .map(one -> one.application().component(one.component()))
                .distinct()
                .count();
        long reduced = answer.unplaced().stream()
                .filter(one -> !one.remaining().isEmpty())
                .map(one -> one.application().component(one.component()))
                .distinct()
                .count();
        return (moves == 0 ? "Nothing" : DisplayFormatter.count(moves, "component")) + " would move."
                + counted(down, "would find no place.") + counted(reduced, "would find too few clusters.")
                + counted(answer.sites().size(), "would change sites.")
                + counted(answer.blocked().size(), "would hold up the drain.");
    }

    private static String counted(long components, String predicate) {
        return components == 0 ? "" : " " + DisplayFormatter.count(components, "component") + " " + predicate;
    }

    private static String name(String component, @Nullable String slot) {
        return slot == null ? component : component + " (slot " + slot + ")";
    }

    private static String sites(WhatIfAnswer.Sites one) {
        SiteChanges sites = one.sites();
        return entry(
                one.application(),
                one.component(),
                ": " + sites.before() + " -> " + DisplayFormatter.count(sites.after(), "site"),
                sites.exceptions().stream().map(SiteChanges.Group::text).collect(Collectors.joining(" ")));
    }

    private static String from(WhatIfAnswer.Move move) {
        return Objects.requireNonNullElse(move.from(), "(no place)");
    }

    private static String countsByClusterPair(List<WhatIfAnswer.Move> moves) {
        Table table = new Table(List.of("FROM", "TO", "COMPONENTS"));
        moves.stream()
                .collect(Collectors.groupingBy(
                        move -> List.of(from(move), move.to()), LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<List<String>, Long>comparingByValue().reversed())
                .forEach(way -> table.row(List.of(
                        way.getKey().get(0), way.getKey().get(1), way.getValue().toString())));
        return table.text();
    }

    private static <T> String list(String title, List<T> entries, int max, Function<T, String> text) {
        return entries.isEmpty()
                ? ""
                : title + "\n" + entries.stream().limit(max).map(text).collect(Collectors.joining())
                        + (entries.size() > max ? "  and " + (entries.size() - max) + " more; --all lists them\n" : "");
    }

    private static String entry(AppKey application, String component, String where, String why) {
        return wrapped(DisplayFormatter.app(application) + " " + component + where, "  ") + wrapped(why, "    ");
    }

    /** Returns the table of what an application uses per hour without a change and with it. */
    public static String sums(ConsumptionEstimator.Comparison perHour) {
        return sums(new Sums(perHour.before(), perHour.after(), perHour.after().minus(perHour.before())));
    }

    private static String sums(Sums answer) {
        if (answer.before().equals(EstimatedConsumption.NONE) && answer.after().equals(EstimatedConsumption.NONE)) {
            return "";
        }
        Table table = new Table(List.of("PER HOUR", "WITHOUT", "WITH", "CHANGE"));
        Set<String> currencies = new TreeSet<>(answer.before().money().keySet());
        currencies.addAll(answer.after().money().keySet());
        currencies.forEach(currency -> table.row(row(
                "money",
                answer,
                use -> use.money().getOrDefault(currency, 0.0),
                amount -> EstimateFormat.rounded(amount) + " " + DisplayFormatter.plain(currency))));
        if (currencies.isEmpty()) {
            table.row(List.of(
                    "money",
                    SavingsReportFormatter.UNKNOWN,
                    SavingsReportFormatter.UNKNOWN,
                    SavingsReportFormatter.UNKNOWN));
        }
        return table.row(row(
                        "energy",
                        answer,
                        EstimatedConsumption::wattHours,
                        amount -> SavingsReportFormatter.amount(amount, "Wh")))
                .row(row(
                        "carbon",
                        answer,
                        EstimatedConsumption::grams,
                        amount -> SavingsReportFormatter.amount(amount, "g")))
                .text();
    }

    private static List<String> row(
            String name,
            Sums answer,
            Function<EstimatedConsumption, @Nullable Double> part,
            Function<Double, String> text) {
        Function<@Nullable Double, String> cell =
                amount -> amount == null ? SavingsReportFormatter.UNKNOWN : text.apply(amount);
        Double before = part.apply(answer.before());
        Double change = part.apply(answer.change());
        String sign = change != null && change > 0 ? "+" : "";
        return List.of(
                name,
                cell.apply(before),
                cell.apply(part.apply(answer.after())),
                sign
                        + cell.apply(change)
                        + SavingsReportFormatter.share(change, before).replace("(", "(" + sign));
    }

    static String wrapped(String sentence, String indent) {
        StringBuilder text = new StringBuilder();
        StringBuilder line = new StringBuilder();
        for (String word : DisplayFormatter.plain(sentence).split(" ", -1)) {
            if (!line.isEmpty() && indent.length() + line.length() + 1 + word.length() > WIDTH) {
                text.append(indent).append(line).append('\n');
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        return text.append(indent).append(line).append('\n').toString();
    }
}
