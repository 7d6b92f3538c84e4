package io.qonnect.connections;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Selects one of two sets of timeouts for an installation, by the variable {@code QONNECT_PROFILE}. Each process
 * defines its own values for both sets, and picks between them with {@link #choose}.
 */
public enum TimeoutProfile {
    /** For clusters that are connected over a wide area. */
    DEFAULT,
    /** For one site, and for tests. Failures are noticed sooner, and an idle installation takes more CPU time. */
    FAST;

    private static final String VARIABLE = "QONNECT_PROFILE";

    /** Reads the profile from the environment. For an invalid value, adds a problem and returns the default profile. */
    public static TimeoutProfile of(Map<String, String> environment, List<String> problems) {
        String name = environment.getOrDefault(VARIABLE, "").strip();
        if (!List.of("", "default", "fast").contains(name)) {
            problems.add(VARIABLE + " is \"" + name + "\"; it must be default or fast.");
        }
        return name.equals("fast") ? FAST : DEFAULT;
    }

    /** Returns {@code fast} if this is {@link #FAST}, and {@code byDefault} otherwise. */
    public <T> T choose(T byDefault, T fast) {
        return this == FAST ? fast : byDefault;
    }

    /**
     * Returns how long a broker may hold a fetch request while there are no new records. This wait does not delay
     * records. It only delays a partition that the consumer adds meanwhile, which is first read by the next fetch.
     */
    public Duration fetchWait() {
        return choose(Duration.ofSeconds(2), Duration.ofMillis(500));
    }
}
