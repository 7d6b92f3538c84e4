package io.qonnect.testbed.sim.api;

import io.qonnect.testbed.sim.http.ResponseWriter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The active faults of an API server. Thread-safe. */
public final class ActiveFaults {
    private List<ApiFault> present = List.of();

    /**
     * Replaces the active faults. Requests that a {@code SILENCE} fault has blocked are answered when that fault ends.
     */
    public synchronized void set(List<ApiFault> faults) {
        present = List.copyOf(faults);
        notifyAll();
    }

    public synchronized List<ApiFault> present() {
        return present;
    }

    /** Blocks while a {@code SILENCE} fault applies to the path. */
    synchronized void awaitSilenceEnd(String path) throws InterruptedException {
        while (has(ApiFault.Kind.SILENCE, path)) {
            wait();
        }
    }

    private boolean has(ApiFault.Kind kind, String path) {
        return present.stream().anyMatch(t -> t.kind() == kind && path.contains(t.path()));
    }

    /**
     * Applies the active faults to a request.
     *
     * @return whether the request may still be answered
     * @throws StatusError if a fault answers the request with an error
     */
    boolean apply(String path, ResponseWriter responseWriter) throws IOException, InterruptedException {
        awaitSilenceEnd(path);
        for (ApiFault fault : present()) {
            if (path.contains(fault.path()) && ThreadLocalRandom.current().nextDouble() < fault.share()) {
                if (fault.kind() == ApiFault.Kind.RESET) {
                    responseWriter.reset();
                    return false;
                }
                apply(fault);
            }
        }
        return true;
    }

    private static void apply(ApiFault fault) throws InterruptedException {
        switch (fault.kind()) {
            case TOO_MANY ->
                throw StatusError.of(
                                429,
                                "TooManyRequests",
                                "the server has received too many requests and has asked us to try" + " again later")
                        .retryAfter((fault.millis() + 999) / 1_000);
            case ERROR -> throw StatusError.of(500, "InternalError", "Internal error occurred: a fault was injected");
            case SLOW -> TimeUnit.MILLISECONDS.sleep(fault.millis());
            default -> {
                // SILENCE and RESET are handled by the caller, STALE by the store
            }
        }
    }
}
