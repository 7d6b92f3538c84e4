package io.qonnect.agent.kubernetes;

import io.qonnect.agent.reconcile.api.ApiFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Sends independent requests to the API server at the same time. */
final class ConcurrentRequestSender {

    private ConcurrentRequestSender() {}

    interface Request<T> {
        T send() throws ApiFailure;
    }

    /**
     * Returns the responses in the order of the requests, or throws the failure of the first failed request. In both
     * cases all requests have ended, so none of them can undo what the caller does next.
     */
    static <T> List<T> sendAll(List<Request<T>> requests, Executor threads) throws ApiFailure {
        List<CompletableFuture<T>> responses = new ArrayList<>();
        for (Request<T> request : requests) {
            // the calling thread would only wait, so it sends the last request itself
            Executor executor = responses.size() == requests.size() - 1 ? Runnable::run : threads;
            responses.add(CompletableFuture.supplyAsync(() -> send(request), executor));
        }
        responses.forEach(response -> response.handle((value, failure) -> true).join());
        try {
            return responses.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof ApiFailure failure) {
                throw failure;
            }
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw failed;
        }
    }

    private static <T> T send(Request<T> request) {
        try {
            return request.send();
        } catch (ApiFailure failure) {
            throw new CompletionException(failure);
        }
    }
}
