package io.qonnect.planner.render;

import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.TransferForecast;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Renders the records of the {@code placements} topic, which tell other programs where each component runs. */
public final class PlacementRenderer {
    private PlacementRenderer() {}

    /** Returns where a component runs or why it is pending; null = the decision does not mention the component. */
    public static @Nullable Placement of(ComponentKey key, Decision decision) {
        String component = key.component();
        List<Copy> copies = decision.copiesOf(component);
        PendingComponent pending = decision.pending(component);
        boolean wanted = pending != null
                || decision.runs().containsKey(component)
                || decision.choice(component) != null
                || copies.stream()
                        .anyMatch(copy -> copy.slot().isSite() && copy.state().runs());
        if (!wanted && copies.isEmpty()) {
            return null;
        }
        boolean spread = copies.stream().anyMatch(copy -> !copy.slot().isFirst());
        TransferForecast dataMove =
                decision.data().getOrDefault(component, DataStatus.NONE).forecast();
        return new Placement(
                key,
                decision.stamp(),
                decision.generation(),
                decision.deleted() || !wanted,
                copies.stream().map(copy -> placed(copy, spread)).toList(),
                pending == null ? null : pending.message(),
                decision.at(),
                dataMove == null ? decision.newestMove(component).seconds() : Long.valueOf(dataMove.seconds()),
                decision.newestMove(component).cause(),
                decision.traffic().stream()
                        .filter(call -> call.component().equals(component))
                        .toList(),
                decision.scaled(component),
                dataMove,
                decision.runs().get(component));
    }

    private static Placement.PlacedCopy placed(Copy copy, boolean spread) {
        return new Placement.PlacedCopy(
                copy.cluster(),
                copy.state(),
                copy.stamp(),
                copy.generation(),
                copy.replicas(),
                copy.reason(),
                copy.slotId(),
                spread ? copy.scaled() : null);
    }
}
