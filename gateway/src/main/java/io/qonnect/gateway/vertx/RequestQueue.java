package io.qonnect.gateway.vertx;

import io.qonnect.gateway.api.ApiError;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Threads for one kind of request, with a limit on the requests that wait for them. Each kind has its own, so that slow
 * previews or an outage of Kafka do not hold up reads. Used on the event loop only.
 */
final class RequestQueue {
    private final String name;
    private final WorkerExecutor threads;
    private final int limit;
    private int admitted;

    RequestQueue(Vertx vertx, String name, int threads, int limit) {
        this.name = name;
        this.threads = vertx.createSharedWorkerExecutor(name, threads);
        this.limit = limit;
    }

    /** Runs a task once its input has arrived. The input is asked for only if there is room, which bounds the memory. */
    <I, R> Future<R> run(Supplier<Future<I>> input, Function<I, R> task) {
        if (admitted >= limit) {
            return Future.failedFuture(
                    new ApiError(429, "The gateway has " + limit + " " + name + " to work on. Try again in a moment."));
        }
        Future<I> arriving = input.get();
        admitted++;
        return arriving.compose(arrived -> threads.executeBlocking(() -> task.apply(arrived), false))
                .andThen(done -> admitted--);
    }
}
