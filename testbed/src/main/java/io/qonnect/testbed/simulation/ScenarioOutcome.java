package io.qonnect.testbed.simulation;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run of a scenario on the modelled control plane.
 *
 * @param seconds the simulated time at which the run ended
 * @param counts how often the run took each path
 * @param failure an {@link InvariantViolation}, or another exception that points to a bug; null = all invariants hold
 * @param trace the clusters, applications and events of the run
 */
public record ScenarioOutcome(
        long seed,
        long seconds,
        Map<String, Long> counts,
        @Nullable RuntimeException failure,
        List<String> trace) {}
