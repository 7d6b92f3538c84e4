package io.qonnect.cli.page;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.text.Phrases;
import io.qonnect.qos.explain.RejectionKind;
import io.qonnect.qos.explain.RejectionSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists the clusters that cannot take a component, with one line for each reason and details below it. */
final class RejectionGroupFormatter {
    /** Maximum number of clusters with a line of their own, for each reason. */
    private static final int MAX_DETAILS = 3;

    private RejectionGroupFormatter() {}

    static List<String> lines(ComponentScores scores) {
        return lines(scores, kind -> "");
    }

    /**
     * Returns the lines with advice.
     *
     * @param remedy the end of a line, which says what would open the clusters of a group to the component
     */
    static List<String> lines(ComponentScores scores, Function<RejectionKind, String> remedy) {
        List<String> lines = new ArrayList<>();
        for (RejectionSummary.Group group : RejectionSummary.of(scores).groups()) {
            lines.add(group.text() + names(group) + "." + remedy.apply(RejectionKind.of(group.code())));
            if (RejectionKind.of(group.code()).hasDetails()) {
                group.examples().stream()
                        .limit(MAX_DETAILS)
                        .forEach(rejection -> lines.add("  " + DisplayFormatter.plain(rejection.text())));
            }
        }
        return lines;
    }

    /** Returns the clusters that the score sheet names, which are only some in a large federation. */
    private static String names(RejectionSummary.Group group) {
        if (group.examples().isEmpty()) {
            return "";
        }
        int unnamed = group.count() - group.examples().size();
        return group.examples().stream().map(ClusterRejection::cluster).collect(Collectors.joining(", ", ": ", ""))
                + Phrases.andMore(unnamed);
    }
}
