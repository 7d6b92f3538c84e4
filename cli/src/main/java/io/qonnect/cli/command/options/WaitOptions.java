package io.qonnect.cli.command.options;

import io.qonnect.client.store.FederationView;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options {@code --wait} and {@code --timeout}. */
public final class WaitOptions {
    private static final String DEFAULT_TIMEOUT = "60s";

    @Option(names = "--wait", description = "Wait until it is done, and show progress.")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Wait at most this long, such as 30s or 2m; with --wait alone " + DEFAULT_TIMEOUT
                    + ", counted from the end of any move with data.")
    private @Nullable String timeout;

    public boolean waits() {
        return wait || timeout != null;
    }

    /** Returns the limit of a wait during which data may move; see {@link WaitLimit#of}. */
    public WaitLimit limit(Predicate<FederationView> dataMoves) {
        return WaitLimit.of(timeout, DEFAULT_TIMEOUT, dataMoves);
    }

    public Duration timeout() {
        return ArgumentParser.parseDuration("--timeout", timeout == null ? DEFAULT_TIMEOUT : timeout);
    }
}
