package io.qonnect.planner.status;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A slot got a cluster that its component did not have. A slot that is only renumbered has not moved.
 *
 * @param from the cluster that the slot leaves; null = it had none
 */
public record SlotMove(ClusterChoice choice, @Nullable String from) {
    /** Returns the placements and moves that a decision begins. */
    public static List<SlotMove> between(@Nullable Decision before, Decision next) {
        Map<String, List<ClusterChoice>> earlier = before == null
                ? Map.of()
                : before.choices().stream().collect(Collectors.groupingBy(ClusterChoice::component));
        List<SlotMove> moves = new ArrayList<>();
        for (ClusterChoice choice : next.choices()) {
            List<ClusterChoice> old = earlier.getOrDefault(choice.component(), List.of());
            if (old.stream().noneMatch(one -> one.cluster().equals(choice.cluster()))
                    && !isFormerSite(before, choice)) {
                moves.add(new SlotMove(
                        choice,
                        old.stream()
                                .filter(one -> one.slot().equals(choice.slot()) && !isChosen(next, one))
                                .map(ClusterChoice::cluster)
                                .findFirst()
                                .orElse(null)));
            }
        }
        return moves;
    }

    private static boolean isChosen(Decision decision, ClusterChoice old) {
        return decision.choicesOf(old.component()).stream()
                .anyMatch(one -> one.cluster().equals(old.cluster()));
    }

    private static boolean isFormerSite(@Nullable Decision before, ClusterChoice choice) {
        Copy copy = before == null ? null : before.copy(choice.component(), choice.cluster());
        return copy != null && copy.slot().isSite() && copy.state().runs();
    }
}
