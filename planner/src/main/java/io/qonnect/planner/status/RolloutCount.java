package io.qonnect.planner.status;

import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.decision.Slot;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How many copies a roll-out has reached.
 *
 * @param updated the slots that have a copy with the new version
 * @param slots the number of slots with a running copy, for each component that gets the version in waves, or else for each
 *     that has several slots
 */
public record RolloutCount(int updated, Map<String, Integer> slots) {
    public static RolloutCount of(Decision decision, Rollout rollout) {
        Set<String> components = rollout.components().isEmpty()
                ? decision.copies().stream()
                        .filter(copy -> !copy.slot().isFirst())
                        .map(Copy::component)
                        .collect(Collectors.toSet())
                : Set.copyOf(rollout.components());
        Map<Slot, Boolean> updated = new HashMap<>();
        decision.copies().stream()
                .filter(copy -> copy.state().runs() && (components.isEmpty() || components.contains(copy.component())))
                .forEach(copy ->
                        updated.merge(copy.slot(), copy.generation() == rollout.generation(), Boolean::logicalOr));
        return new RolloutCount(
                Collections.frequency(updated.values(), true),
                updated.keySet().stream().collect(Collectors.toMap(Slot::component, any -> 1, Integer::sum)));
    }

    /** Returns the number of all copies that the version is to reach. */
    public int copies() {
        return slots.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns how many copies have the version after a wave, counted from 1. */
    public int after(int wave, Rollout rollout, RolloutSpec spec) {
        return wave >= rollout.waves()
                ? copies()
                : slots.values().stream()
                        .mapToInt(copies -> spec.copiesAfter(wave, copies))
                        .sum();
    }
}
