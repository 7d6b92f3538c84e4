package io.qonnect.planner.copies.input;

import java.util.Set;

/**
 * The operators' orders that apply to the present roll-out.
 *
 * @param skipped the sites to take out of the waves
 */
public record RolloutSteering(Set<String> skipped, boolean endsSoak, boolean endsWaves) {
    public static final RolloutSteering NONE = new RolloutSteering(Set.of(), false, false);
}
