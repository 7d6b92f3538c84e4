package io.qonnect.testbed.sim.api;

import io.qonnect.testbed.sim.Trouble;
import io.qonnect.testbed.sim.http.Exchange;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The present troubles of an API server. Thread-safe. */
public final class Troubles {
    private List<Trouble> present = List.of();

    /** Replaces the present troubles. Requests that wait in a silence are answered when it has ended. */
    public synchronized void set(List<Trouble> troubles) {
        present = List.copyOf(troubles);
        notifyAll();
    }

    public synchronized List<Trouble> present() {
        return present;
    }

    /** Waits until a path is no longer silent. */
    synchronized void awaitSilenceEnd(String path) throws InterruptedException {
        while (has(Trouble.Kind.SILENCE, path)) {
            wait();
        }
    }

    private boolean has(Trouble.Kind kind, String path) {
        return present.stream().anyMatch(t -> t.kind() == kind && path.contains(t.path()));
    }

    /**
     * Applies the present troubles to a request.
     *
     * @return whether the request may still be answered
     * @throws Refusal as the response
     */
    boolean apply(String path, Exchange exchange) throws IOException, InterruptedException {
        awaitSilenceEnd(path);
        for (Trouble trouble : present()) {
            if (path.contains(trouble.path()) && ThreadLocalRandom.current().nextDouble() < trouble.share()) {
                if (trouble.kind() == Trouble.Kind.RESET) {
                    exchange.reset();
                    return false;
                }
                apply(trouble);
            }
        }
        return true;
    }

    private static void apply(Trouble trouble) throws InterruptedException {
        switch (trouble.kind()) {
            case TOO_MANY ->
                throw StatusError.of(
                                429,
                                "TooManyRequests",
                                "the server has received too many requests and has asked us to try" + " again later")
                        .retryAfter((trouble.millis() + 999) / 1_000);
            case ERROR -> throw StatusError.of(500, "InternalError", "Internal error occurred: trouble was asked for");
            case SLOW -> TimeUnit.MILLISECONDS.sleep(trouble.millis());
            default -> {
                // handled elsewhere
            }
        }
    }
}
