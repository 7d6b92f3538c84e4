package io.qonnect.cli.command.options;

import io.qonnect.client.store.FederationView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The time after which a command stops waiting. An instance serves one wait. */
public final class WaitLimit {
    /** The longest time by which moves extend the default, so that a script ends even if no lead finishes a move. */
    private static final Duration MAX_EXTENSION = Duration.ofHours(1);

    private final Duration timeout;
    private final Predicate<FederationView> restarts;
    private Duration restartedAt = Duration.ZERO;

    private WaitLimit(Duration timeout, Predicate<FederationView> restarts) {
        this.timeout = timeout;
        this.restarts = restarts;
    }

    public static WaitLimit fixed(Duration timeout) {
        return new WaitLimit(timeout, view -> false);
    }

    /**
     * Returns the limit for the option {@code --timeout}. A move with data takes as long as its size demands, so the default counts from the end of such moves.
     *
     * @param option the option's value, which always holds; null = the user gave none
     * @param dataMoves whether the command waits for a move with data
     */
    public static WaitLimit of(@Nullable String option, String byDefault, Predicate<FederationView> dataMoves) {
        Duration timeout = ArgumentParser.parseDuration("--timeout", option == null ? byDefault : option);
        return option == null ? new WaitLimit(timeout, dataMoves) : fixed(timeout);
    }

    /** Takes note of the view at some time after the wait began, and returns the time that the wait may take in all. */
    Duration update(Duration spent, FederationView view) {
        if (restarts.test(view)) {
            restartedAt = Collections.min(List.of(spent, MAX_EXTENSION));
        }
        return restartedAt.plus(timeout);
    }
}
