package io.qonnect.gateway.vertx.login;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The last answer of a service, which all requests share. A failed call leaves the earlier answer in place. */
final class Fetched<T> {
    /** The least time between two calls, so that requests with made-up tokens cannot flood the service. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final InstantSource clock;
    private final Supplier<Future<T>> call;
    private @Nullable CompletableFuture<T> latest;
    private Instant calledAt = Instant.EPOCH;
    private @Nullable T answer;

    Fetched(Vertx vertx, InstantSource clock, Supplier<Future<T>> call) {
        this.vertx = vertx;
        this.clock = clock;
        this.call = call;
    }

    /** Returns the last answer at once if there is one, and calls again in the background if it is older than given. */
    synchronized Future<T> get(Duration age) {
        if (answer == null) {
            return fresh();
        }
        boolean failed = latest != null && latest.isCompletedExceptionally();
        T known = answer;
        if (failed || isOlder(age)) {
            callIfAllowed();
        }
        return Future.succeededFuture(known);
    }

    /** Returns the outcome of a call that is at most {@link #PAUSE} old. */
    synchronized Future<T> fresh() {
        callIfAllowed();
        return Future.fromCompletionStage(Objects.requireNonNull(latest), vertx.getOrCreateContext());
    }

    private void callIfAllowed() {
        if (latest == null || (latest.isDone() && isOlder(PAUSE))) {
            calledAt = clock.instant();
            latest = call.get().map(this::keep).toCompletionStage().toCompletableFuture();
        }
    }

    private boolean isOlder(Duration age) {
        return Duration.between(calledAt, clock.instant()).compareTo(age) >= 0;
    }

    private synchronized T keep(T value) {
        answer = value;
        return value;
    }
}
