package io.qonnect.planner.copies.facts;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.PlanningContext;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells why components change their clusters in a planning step, so that reports can keep forced moves apart from moves for gain. */
public final class MoveCauses {
    private MoveCauses() {}

    /** Returns the causes by {@link Slot#key() slot}. Slots that stay, or get their first cluster, are left out. */
    public static Map<String, MoveCause> of(DecisionDraft draft) {
        Decision before = draft.input.current();
        Map<String, MoveCause> causes = new TreeMap<>();
        if (before == null || draft.input.wish().deleted()) {
            return causes;
        }
        for (ClusterChoice choice : draft.choices()) {
            ClusterChoice earlier = before.predecessorOf(choice);
            if (earlier == null
                    ? before.pending(choice.slot()) != null
                    : !earlier.cluster().equals(choice.cluster())) {
                causes.put(choice.slot().key(), causeOf(draft, before, choice));
            }
        }
        return causes;
    }

    private static MoveCause causeOf(DecisionDraft draft, Decision before, ClusterChoice choice) {
        String component = choice.component();
        PlanningContext facts = draft.input.facts();
        Set<String> left = clustersLeft(before, choice);
        if (left.stream().anyMatch(cluster -> !facts.state(cluster).reachable())) {
            return MoveCause.Failover;
        }
        if (left.stream().anyMatch(cluster -> facts.leaving(cluster).isPresent())) {
            return MoveCause.Drain;
        }
        if (draft.trials.hasRequest(component)) {
            return MoveCause.ServiceLevel;
        }
        if (draft.hasAcceptedOffer(choice.slot())) {
            return MoveCause.Gain;
        }
        String followed =
                draft.input.spec().component(component).map(Entries::followedBy).orElse(null);
        ClusterChoice leader =
                followed == null ? null : draft.choice(choice.slot().of(followed));
        if (leader != null && leader.cluster().equals(choice.cluster())) {
            ClusterChoice earlier = before.choice(leader.slot());
            return earlier != null && earlier.cluster().equals(leader.cluster())
                    ? Objects.requireNonNullElse(before.lastMove(leader.slot()).cause(), MoveCause.UNKNOWN)
                    : causeOf(draft, before, leader);
        }
        return draft.input.newGeneration() ? MoveCause.Wish : MoveCause.Other;
    }

    /** Returns the other clusters that were chosen for a component or have its pods, as an unfinished move has two. */
    private static Set<String> clustersLeft(Decision before, ClusterChoice choice) {
        return Stream.concat(
                        Stream.ofNullable(before.choice(choice.slot())).map(ClusterChoice::cluster),
                        before.copiesOf(choice.slot()).stream()
                                .filter(copy -> copy.state() == CopyState.Serving || copy.state() == CopyState.Stranded)
                                .map(Copy::cluster))
                .filter(cluster -> !cluster.equals(choice.cluster()))
                .collect(Collectors.toSet());
    }
}
