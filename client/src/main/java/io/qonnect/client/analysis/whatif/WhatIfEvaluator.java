package io.qonnect.client.analysis.whatif;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunFinalState;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.changes.dryrun.simulation.DryRunLead;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the effect of a hypothetical change, such as the loss of a cluster. It simulates the placement of all
 * applications with and without the change, and reports the difference. Moves that would happen anyway are thus left
 * out.
 */
public final class WhatIfEvaluator {
    private static final int MAX_CHANGES = 200;

    private WhatIfEvaluator() {}

    /** Returns the answer; fails with a {@link RequestFailed} if the question is invalid, or no dry run is possible. */
    public static WhatIfAnswer answer(DryRunSnapshot state, WhatIfQuestion question, Instant now) {
        state.requireUsable();
        if (question.size() == 0 || question.size() > MAX_CHANGES) {
            throw RequestFailed.refused(
                    "The question names " + question.size() + " changes; it must name 1 to " + MAX_CHANGES
                            + ": clusters that are lost, drained, cordoned, uncordoned or added, values, weights, placements, or cloud estimates.");
        }
        return answerUnbounded(state, question, now);
    }

    /** Like {@link #answer}, for a question that the program has made up. It may have any number of changes. */
    public static WhatIfAnswer answerUnbounded(DryRunSnapshot state, WhatIfQuestion question, Instant now) {
        return evaluate(state, question, now, null);
    }

    /** Answers with the mean hourly amounts of past days. The state must be {@link PastDays#averaged averaged} over them. */
    public static WhatIfAnswer answerOver(PastDays past, DryRunSnapshot state, WhatIfQuestion question, Instant now) {
        return evaluate(state, question, now, past);
    }

    private static WhatIfAnswer evaluate(
            DryRunSnapshot state, WhatIfQuestion question, Instant now, @Nullable PastDays past) {
        state.requireUsable();
        WhatIfScenarioBuilder scenario = new WhatIfScenarioBuilder(state, question, now);
        return compare(
                state.situation(),
                scenario.dryRunInput(),
                question.drained(),
                scenario.remarks(),
                scenario.commands(),
                now,
                past);
    }

    /**
     * Answers what happens if the registration of a cluster is replaced.
     *
     * @throws RequestFailed if the cluster is not registered, or no dry run is possible
     */
    public static WhatIfAnswer ifRegistered(DryRunSnapshot state, ClusterRegistration changed, Instant now) {
        state.requireUsable();
        ClusterRecords cluster = state.members().get(changed.name());
        if (cluster == null) {
            throw RequestFailed.refused("There is no cluster " + changed.name() + ".");
        }
        ClusterRecords next = cluster.with(changed);
        List<String> remarks = cluster.facts().keySet().stream()
                .filter(metric -> !next.facts().containsKey(metric))
                .map(metric ->
                        metric + " of " + changed.name() + " is taken as unknown, although its nodes may report it.")
                .toList();
        List<String> drained = changed.draining() ? List.of(changed.name()) : List.of();
        return compare(state.situation(), state.situation().with(next), drained, remarks, List.of(), now, null);
    }

    private static WhatIfAnswer compare(
            DryRunInput input,
            DryRunInput changed,
            List<String> drained,
            List<String> given,
            List<String> commands,
            Instant now,
            @Nullable PastDays past) {
        DryRunLead lead = new DryRunLead(input, now);
        DryRunFinalState without = lead.settle(input);
        DryRunFinalState with = lead.settle(changed);
        List<String> remarks = new ArrayList<>(given);
        if (past != null && past.vary()) {
            remarks.add("This answer is for the values of the last " + DisplayFormatter.count(past.days(), "day")
                    + ". In the present hour, other clusters may be chosen.");
        }
        if (with.massFailure()) {
            remarks.add(
                    "More than half of the clusters would stop responding at once, so nothing would move until an operator"
                            + " runs resume. The answer shows what happens then.");
        }
        with.preempted().forEach((component, cluster) -> {
            if (!without.preempted().containsKey(component)) {
                remarks.add(DisplayFormatter.app(component.application()) + "/" + component.component()
                        + " would give way in " + cluster
                        + " to pods of a higher priority, and be down until it finds room.");
            }
        });
        if (!with.atRest() || !without.atRest()) {
            remarks.add("The decisions did not come to rest in the dry run, so more may move than is listed.");
        }
        PlacementComparison comparison = new PlacementComparison(input, changed, without, with, drained, now, past);
        return WhatIfAnswer.of(new WhatIfAnswer.SourceData(comparison.outcomes(), remarks), commands);
    }
}
