package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.selection.SelectionResult;
import io.qonnect.qos.explain.PlacementExplainer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Creates the sentences that explain the choice of a cluster in a decision. The sentences are few and short, because a
 * decision may use only 4 KiB per component.
 */
final class ClusterChoiceExplainer {
    /** Maximum number of rejected clusters that are named, the best first; the others are counted. */
    private static final int MAX_NAMED = 4;

    /** Maximum length of the text about a rejected cluster. It may contain long messages from Kubernetes. */
    private static final int MAX_LENGTH = 240;

    private ClusterChoiceExplainer() {}

    /**
     * Returns the reasons for placing a component on the chosen cluster.
     *
     * @param failures clusters on which the component failed, with a reason that names the cluster
     * @param isAlternative whether another cluster could have been chosen
     */
    static List<String> of(
            ComponentScores scores,
            SelectionResult pick,
            Map<String, String> failures,
            Predicate<String> isAlternative) {
        String cluster = pick.cluster();
        List<String> why = new ArrayList<>();
        if (cluster != null) {
            // Compare the chosen cluster only with clusters that the selector did not refuse. For example, a cluster
            // with an equal score is refused if it would have to add a node.
            why.addAll(PlacementExplainer.of(
                    scores,
                    cluster,
                    other -> isAlternative.test(other) && !pick.refused().containsKey(other)));
            if (pick.addsNode()) {
                why.add("No node of " + cluster + " has room for it now: a node has to be added there.");
            }
        }
        if (pick.kind() == SelectionResult.Kind.Leave || pick.kind() == SelectionResult.Kind.Offer) {
            why.add(pick.text());
        }
        Map<String, String> passed = new TreeMap<>(pick.refused());
        passed.putAll(failures);
        bestFirst(scores, passed).values().stream()
                .limit(MAX_NAMED)
                .forEach(text -> why.add("Passed over: " + shorten(text)));
        if (passed.size() > MAX_NAMED) {
            why.add("Passed over: " + (passed.size() - MAX_NAMED) + " more");
        }
        return why;
    }

    /**
     * Returns the reasons for a cluster that was chosen jointly for several components: first the joint reasons, then
     * the reasons that compare clusters for this component alone.
     */
    static List<String> jointReasons(ClusterChoice choice, List<String> joint) {
        if (joint.isEmpty()) {
            return choice.why();
        }
        String head = choice.component() + " -> " + choice.cluster() + ": ";
        List<String> why = new ArrayList<>(joint);
        choice.why().stream()
                .map(s ->
                        s.startsWith(head) ? "For " + choice.component() + " alone: " + s.substring(head.length()) : s)
                .forEach(why::add);
        return why;
    }

    private static Map<String, String> bestFirst(ComponentScores scores, Map<String, String> byCluster) {
        Map<String, String> ordered = new LinkedHashMap<>();
        for (CandidateCluster candidate : scores.candidates()) {
            String text = byCluster.get(candidate.cluster());
            if (text != null) {
                ordered.put(candidate.cluster(), text);
            }
        }
        byCluster.forEach(ordered::putIfAbsent);
        return ordered;
    }

    private static String shorten(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH - 3) + "...";
    }
}
