package io.qonnect.testbed.simulation.model;

import io.qonnect.planner.copies.input.CopyLimits;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.trimming.TrimLimits;
import java.time.Duration;

/** The settings of the simulated processes, which the checks need too. */
public final class SimSettings {
    public static final Duration DRAIN_GRACE = Duration.ofMillis(300);
    /** How long a moving component must be continuously Available in its new cluster before it takes over there. */
    public static final Duration STEADY_FOR = Duration.ofMillis(300);

    public static final Duration START_DEADLINE = Duration.ofSeconds(3);
    /** The default for the minimum improvement that a spec requires before a component moves, in percent. */
    public static final double MIN_IMPROVEMENT = 5;

    public static final Duration HEARTBEAT = Duration.ofMillis(250);

    private SimSettings() {}

    public static LeadCoreSettings lead(String name) {
        LeadCoreSettings fast = LeadCoreSettings.fast("qonnect", name);
        return fast.withCopies(CopyLimits.of(
                        START_DEADLINE,
                        START_DEADLINE,
                        STEADY_FOR,
                        DRAIN_GRACE,
                        fast.copies().attempts()))
                .withTrim(TrimLimits.fixed(60, 8));
    }
}
