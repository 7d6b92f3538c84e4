package io.qonnect.qos.explain;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.kb.score.ValueNotes;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Says in sentences where compared values come from: which are estimates, which are unknown, and which count unlike things. */
public final class ValueOriginExplainer {
    private ValueOriginExplainer() {}

    /** Returns the sentences for the candidates whose scores are listed term by term. Clusters with the same sentence share one. */
    static List<String> of(List<CandidateCluster> candidates) {
        Map<Remark, List<String>> remarks = new LinkedHashMap<>();
        for (CandidateCluster candidate : candidates) {
            for (ScoreTerm term : candidate.terms()) {
                remark(term)
                        .ifPresent(text -> remarks.computeIfAbsent(
                                        new Remark(term.objective(), text), remark -> new ArrayList<>())
                                .add(candidate.cluster()));
            }
        }
        List<String> sentences = new ArrayList<>();
        remarks.forEach((remark, clusters) ->
                sentences.add(remark.objective() + " of " + String.join(", ", clusters) + " " + remark.text()));
        unlikeKinds(candidates).ifPresent(sentences::add);
        return sentences;
    }

    private record Remark(Objective objective, String text) {}

    /** Returns the word that qualifies a known value in a table, such as {@code stale}; empty = the value needs none. */
    public static Optional<String> mark(ScoreTerm term) {
        if (term.raw() == null) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>();
        if (term.state() != FactState.Fresh) {
            words.add(term.state().name().toLowerCase(Locale.ROOT));
        }
        if (term.isEstimate()) {
            words.add("estimate");
        }
        return words.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", words));
    }

    private static Optional<String> remark(ScoreTerm term) {
        ValueNotes notes = term.notesOrNone();
        if (term.raw() == null) {
            return Optional.ofNullable(notes.problem()).map(problem -> "is unknown (" + problem + ").");
        }
        if (term.state() == FactState.Unknown) {
            return Optional.of("is not compared, because it is in " + term.unit()
                    + " and that of other clusters is not. Prices need an exchange.rate.");
        }
        if (!term.isEstimate()) {
            return Optional.empty();
        }
        String figures =
                notes.estimated().stream().map(metric -> figure(term, metric)).collect(Collectors.joining(", "));
        return Optional.of(
                "rests on estimates" + (notes.basis() == null ? "" : " for " + notes.basis()) + ": " + figures + ".");
    }

    private static String figure(ScoreTerm term, String metric) {
        Double value = term.parts().isEmpty() ? term.raw() : term.parts().get(metric);
        if (value == null) {
            return metric;
        }
        CarbonKind kind = metric.equals(Metric.CARBON.id()) ? term.notesOrNone().kind() : null;
        return metric + " "
                + AmountFormatter.text(
                        value, Metric.byId(metric).map(Metric::unit).orElse(""))
                + (kind == null ? "" : " (" + kind.id() + ")");
    }

    /**
     * Names the kinds of the compared carbon intensities if they differ. A value that states no kind is probably an average, so it is named only beside a marginal value or unlike averages.
     */
    private static Optional<String> unlikeKinds(List<CandidateCluster> candidates) {
        Map<CarbonKind, Set<String>> stated = new EnumMap<>(CarbonKind.class);
        Set<String> unstated = new TreeSet<>();
        for (CandidateCluster candidate : candidates) {
            candidate.terms().stream()
                    .filter(term -> term.raw() != null && term.objective().equals(Objective.carbon))
                    .forEach(term -> {
                        CarbonKind kind = term.notesOrNone().kind();
                        (kind == null ? unstated : stated.computeIfAbsent(kind, key -> new TreeSet<>()))
                                .add(candidate.cluster());
                    });
        }
        if (stated.size() < 2 && !(stated.containsKey(CarbonKind.Marginal) && !unstated.isEmpty())) {
            return Optional.empty();
        }
        List<String> groups = new ArrayList<>();
        stated.forEach((kind, clusters) -> groups.add(kind.id() + " in " + String.join(", ", clusters)));
        if (!unstated.isEmpty()) {
            groups.add("not stated in " + String.join(", ", unstated));
        }
        return Optional.of("Carbon intensities of unlike kinds are compared: " + String.join("; ", groups)
                + ". One grid has a different figure for each kind, so use one kind for all clusters.");
    }
}
