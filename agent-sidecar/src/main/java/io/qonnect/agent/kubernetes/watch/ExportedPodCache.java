package io.qonnect.agent.kubernetes.watch;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.views.ExportedServiceMapper;
import io.qonnect.agent.reconcile.api.ApiFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and caches the data of a pod that cross-cluster links need and that its EndpointSlice lacks. Used by one
 * thread.
 */
final class ExportedPodCache {
    private static final Logger LOG = LoggerFactory.getLogger(ExportedPodCache.class);
    private static final int MAX_PODS = 2_000;

    /** Pauses before the retries. They are short, as they hold up the endpoints of all exported Services. */
    private static final List<Long> PAUSES_MILLIS = List.of(250L, 1_000L);

    /** Time without retries after all retries for a pod failed, so that the pauses do not add up during an outage. */
    private static final Duration WITHOUT_RETRIES = Duration.ofSeconds(10);

    private final KubeHttpClient http;
    private final Sleeper sleeper;
    private final Map<String, ExportedServiceMapper.Pod> byUid = new HashMap<>();
    private long retriesFromNanos = System.nanoTime();

    interface Sleeper {
        void sleep(long millis) throws InterruptedException;
    }

    ExportedPodCache(KubeHttpClient http) {
        this(http, Thread::sleep);
    }

    ExportedPodCache(KubeHttpClient http, Sleeper sleeper) {
        this.http = http;
        this.sleeper = sleeper;
    }

    /** Returns the pod that a reference names; empty = it cannot be read. */
    Optional<ExportedServiceMapper.Pod> of(JsonNode reference) {
        String uid = reference.path("uid").asText();
        String path = "/api/v1/namespaces/" + reference.path("namespace").asText() + "/pods/"
                + reference.path("name").asText();
        if (byUid.size() > MAX_PODS) {
            byUid.clear();
        }
        if (!byUid.containsKey(uid)) {
            try {
                byUid.put(uid, ExportedServiceMapper.pod(read(path)));
            } catch (ApiFailure failure) {
                LOG.warn(
                        "a pod cannot be read, so its callers lack its mesh identity, labels and host name pod={} why={}",
                        path,
                        failure.getMessage());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return Optional.ofNullable(byUid.get(uid));
    }

    private JsonNode read(String path) throws ApiFailure, InterruptedException {
        for (int retries = 0; ; retries++) {
            try {
                return http.get(path);
            } catch (ApiFailure failure) {
                if (!failure.isRetriable() || System.nanoTime() - retriesFromNanos < 0) {
                    throw failure;
                }
                if (retries == PAUSES_MILLIS.size()) {
                    retriesFromNanos = System.nanoTime() + WITHOUT_RETRIES.toNanos();
                    throw failure;
                }
                sleeper.sleep(PAUSES_MILLIS.get(retries));
            }
        }
    }
}
