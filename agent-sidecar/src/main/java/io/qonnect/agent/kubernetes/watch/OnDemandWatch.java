package io.qonnect.agent.kubernetes.watch;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.client.ApiPathResolver;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches QONNECT's objects of one kind from the moment they are first needed. The path is looked up with API
 * discovery, and the API server may start to serve the kind only later.
 */
final class OnDemandWatch<T> implements Runnable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OnDemandWatch.class);
    private static final long PAUSE_SECONDS = 5;

    /** Query that selects only objects with QONNECT's label. In a large cluster most objects belong to others. */
    static final String MANAGED_SELECTOR = "?labelSelector=" + OwnershipLabeler.SYSTEM.replace("/", "%2F");

    private final KubeHttpClient http;
    private final ApiPathResolver kinds;
    private final String apiVersion;
    private final String kind;
    private final Function<JsonNode, T> view;
    private final ListWatch.Sink<T> sink;
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable ListWatch<T> current;

    OnDemandWatch(
            KubeHttpClient http,
            ApiPathResolver kinds,
            String apiVersion,
            String kind,
            Function<JsonNode, T> view,
            ListWatch.Sink<T> sink) {
        this.http = http;
        this.kinds = kinds;
        this.apiVersion = apiVersion;
        this.kind = kind;
        this.view = view;
        this.sink = sink;
    }

    @Override
    public void run() {
        try {
            do {
                try {
                    begin(new ListWatch<>(http, kinds.collection(apiVersion, kind) + MANAGED_SELECTOR, view, sink))
                            .run();
                } catch (ApiFailure failure) {
                    LOG.info("a kind cannot be watched yet kind={} why={}", kind, failure.getMessage());
                }
            } while (!closed.await(PAUSE_SECONDS, TimeUnit.SECONDS));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Stores the running watch. If this object was closed in the meantime, closes the watch before its first request.
     */
    private synchronized ListWatch<T> begin(ListWatch<T> watch) {
        current = watch;
        if (closed.getCount() == 0) {
            watch.close();
        }
        return watch;
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        if (current != null) {
            current.close();
        }
    }
}
