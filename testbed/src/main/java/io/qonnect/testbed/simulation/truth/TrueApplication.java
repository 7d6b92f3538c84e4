package io.qonnect.testbed.simulation.truth;

import java.util.List;

/**
 * An application with a single goal.
 *
 * @param borda whether whole nodes are ranked with {@code Borda}; false = {@code Proportional}
 */
public record TrueApplication(String name, Goal goal, boolean borda, List<TrueComponent> components) {}
