package io.qonnect.cli.page;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.cli.render.LineWrapper;
import io.qonnect.cli.render.Table;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.status.explain.AppExplanation.ComponentExplanation;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.explain.ValueOriginExplainer;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Formats the output of {@code explain}: why each component runs where it does, and how the clusters score. */
public final class PlacementExplanationFormatter {

    private static final int INDENT = 2;

    private PlacementExplanationFormatter() {}

    /** Returns the page with one line for each sentence and row. */
    public static String text(AppExplanation explanation) {
        return text(explanation, Integer.MAX_VALUE);
    }

    /** Returns the page, fitted to a width. */
    public static String text(AppExplanation explanation, int width) {
        StringBuilder text = new StringBuilder();
        for (ComponentExplanation component : explanation.components()) {
            if (!text.isEmpty()) {
                text.append('\n');
            }
            if (component.why().isEmpty()) {
                text.append(component.component()).append(": no decision yet.\n");
            }
            component.why().forEach(w -> text.append(DisplayFormatter.plain(w)).append('\n'));
            text.append(slots(component));
            component.now().forEach(w -> text.append(w).append('\n'));
            ComponentScores scores = component.scores();
            if (scores != null) {
                if (component.sites() == null) {
                    text.append(AppDescriptionFormatter.indented(
                            table(scores, chosen(component)).text(width - INDENT, 2)));
                }
                RejectionGroupFormatter.lines(scores)
                        .forEach(line -> text.append("  ").append(line).append('\n'));
            }
        }
        if (!explanation.ignored().isEmpty()) {
            text.append('\n');
            explanation
                    .ignored()
                    .forEach(sentence ->
                            text.append(DisplayFormatter.plain(sentence)).append('\n'));
        }
        FormatConversion converted = explanation.converted();
        if (converted != null) {
            text.append('\n');
            lines(converted).forEach(l -> text.append(DisplayFormatter.plain(l)).append('\n'));
        }
        return LineWrapper.wrap(text.toString(), width);
    }

    /** Describes how an application was converted from another document format, one line per change. */
    public static List<String> lines(FormatConversion conversion) {
        List<String> lines = new ArrayList<>(
                List.of("Converted from " + conversion.from() + " to " + ApplicationReader.API_VERSION + ":"));
        conversion.notes().forEach(n -> lines.add("  " + n));
        return lines;
    }

    /** Returns a section for each numbered slot of a spread component; empty for other components. */
    static String slots(ComponentExplanation component) {
        StringBuilder text = new StringBuilder();
        for (AppExplanation.SlotExplanation slot : component.slots()) {
            text.append("Slot ")
                    .append(slot.slot())
                    .append(slot.cluster() == null ? ", without a cluster" : ", in " + slot.cluster())
                    .append(":\n");
            slot.why()
                    .forEach(why -> text.append("  ")
                            .append(DisplayFormatter.plain(why))
                            .append('\n'));
        }
        return text.toString();
    }

    private static Set<String> chosen(ComponentExplanation component) {
        Set<String> clusters = new HashSet<>(Set.of(component.cluster()));
        component.slots().stream()
                .flatMap(slot -> Stream.ofNullable(slot.cluster()))
                .forEach(clusters::add);
        return clusters;
    }

    private static Table table(ComponentScores scores, Set<String> chosen) {
        TreeSet<Objective> objectives = new TreeSet<>();
        scores.candidates().forEach(c -> c.terms().forEach(t -> objectives.add(t.objective())));
        boolean limited = scores.candidates().stream().anyMatch(c -> c.broken() > 0);
        List<String> titles = new ArrayList<>(List.of("CLUSTER", "TOTAL"));
        if (limited) {
            titles.add("LIMITS BROKEN");
        }
        objectives.forEach(o -> titles.add(o.name().toUpperCase(Locale.ROOT)));
        Table table = new Table(titles);
        for (CandidateCluster candidate : scores.candidates()) {
            List<String> row = new ArrayList<>();
            row.add((chosen.contains(candidate.cluster()) ? "* " : "  ") + candidate.cluster());
            row.add(String.format(Locale.ROOT, "%.3f", candidate.total()));
            if (limited) {
                row.add(Integer.toString(candidate.broken()));
            }
            Map<Objective, ScoreTerm> terms = new LinkedHashMap<>();
            candidate.terms().forEach(t -> terms.put(t.objective(), t));
            objectives.forEach(o -> row.add(cell(Optional.ofNullable(terms.get(o)))));
            table.row(row);
        }
        return table;
    }

    /** Formats one objective's share of a score as: raw value (normalised value x weight = contribution). */
    private static String cell(Optional<ScoreTerm> term) {
        return term.map(t -> {
                    Double raw = t.raw();
                    String value = raw == null ? "unknown" : AmountFormatter.text(raw, t.unit());
                    String state = ValueOriginExplainer.mark(t)
                            .map(mark -> ", " + mark)
                            .orElse("");
                    return String.format(
                            Locale.ROOT,
                            "%s%s (%.2f x %.2f = %.3f)",
                            value,
                            state,
                            t.normalized(),
                            t.weight(),
                            t.contribution());
                })
                .orElse("-");
    }
}
