package io.qonnect.testbed.bench.whatif;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts the what-if questions of a run by their result, and keeps the data needed to diagnose a wrong prediction. A
 * wrong prediction counts under {@code lostRaces} if the answer had warned that components compete for capacity. Any
 * other wrong prediction counts under {@code untrue}.
 */
final class WhatIfAccuracyReport {
    private final Map<String, Integer> counts = new LinkedHashMap<>();
    private final Map<String, Integer> kinds = new TreeMap<>();
    private final List<Map<String, Object>> misses = new ArrayList<>();

    WhatIfAccuracyReport() {
        Stream.of(
                        "questions",
                        "cameTrue",
                        "contested",
                        "lostRaces",
                        "untrue",
                        "withEffects",
                        "moves",
                        "unplaced",
                        "blocked",
                        "withHiccups")
                .forEach(figure -> counts.put(figure, 0));
    }

    /**
     * Counts whether a prediction came true, keeps the details if it did not, and returns a one-line summary.
     *
     * @param hiccups unplanned events that may explain a wrong prediction, such as a change of leader
     */
    String add(
            WhatIfQuestion question,
            WhatIfAnswer answer,
            WhatIfOutcome seen,
            List<String> hiccups,
            List<Decision> decisions) {
        WhatIfOutcome predicted = WhatIfOutcome.predicted(answer);
        boolean predictionMatched = predicted.matches(seen);
        count("questions", 1);
        boolean contested = !answer.contested().isEmpty();
        count(predictionMatched ? "cameTrue" : contested ? "lostRaces" : "untrue", 1);
        count("contested", contested ? 1 : 0);
        count("withEffects", seen.lines().isEmpty() ? 0 : 1);
        count("moves", answer.moves().size());
        count("unplaced", answer.unplaced().size());
        count("blocked", answer.blocked().size());
        count("withHiccups", hiccups.isEmpty() ? 0 : 1);
        ObjectNode questionJson = Json.mapper().valueToTree(question);
        questionJson.removeIf(JsonNode::isEmpty);
        questionJson.fieldNames().forEachRemaining(kind -> kinds.merge(kind, 1, Integer::sum));
        if (predictionMatched) {
            return questionJson + " came true" + (contested ? " although contested" : "") + ", with "
                    + DisplayFormatter.count(seen.lines().size(), "effect");
        }
        Map<String, Object> miss = new LinkedHashMap<>();
        miss.put("question", questionJson);
        miss.put("onlyForetold", predicted.without(seen));
        miss.put("onlySeen", seen.without(predicted));
        miss.put("contested", answer.contested());
        miss.put("hiccups", hiccups);
        miss.put("choices", choices(decisions));
        misses.add(miss);
        return "did not come true: " + new String(Json.bytes(miss), StandardCharsets.UTF_8);
    }

    /**
     * Returns one line for each time that the lead started a component in a cluster, with the milliseconds since the
     * first decision. The order shows which component got scarce capacity first.
     */
    private static List<String> choices(List<Decision> decisions) {
        List<String> started = new ArrayList<>();
        for (Decision decision : decisions) {
            long millis = Duration.between(decisions.get(0).at(), decision.at()).toMillis();
            decision.copies().stream()
                    .filter(copy ->
                            copy.state() == CopyState.Preparing && copy.stamp().equals(decision.stamp()))
                    .forEach(copy -> started.add(
                            millis + " ms: " + DisplayFormatter.app(Objects.requireNonNull(decision.application()))
                                    + " " + copy.component() + " to " + copy.cluster()));
        }
        return started;
    }

    private void count(String figure, int more) {
        counts.merge(figure, more, Integer::sum);
    }

    Map<String, Object> figures(FederationView view) {
        Map<String, Object> figures = new LinkedHashMap<>(counts);
        figures.put("kinds", kinds);
        figures.put("applications", view.wishes().size());
        figures.put(
                "components",
                view.wishes().values().stream()
                        .mapToInt(
                                wish -> wish.wanted().orElseThrow().components().size())
                        .sum());
        figures.put("misses", misses);
        return figures;
    }
}
