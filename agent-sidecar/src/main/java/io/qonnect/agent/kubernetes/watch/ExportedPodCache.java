package io.qonnect.agent.kubernetes.watch;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.views.ExportedServiceMapper;
import io.qonnect.agent.reconcile.api.ApiFailure;
import java.util.HashMap;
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
    private static final int ATTEMPTS = 3;

    private final KubeHttpClient http;
    private final Map<String, ExportedServiceMapper.Pod> byUid = new HashMap<>();

    ExportedPodCache(KubeHttpClient http) {
        this.http = http;
    }

    /** Returns the pod that a reference names; empty = it cannot be read. */
    Optional<ExportedServiceMapper.Pod> of(JsonNode reference) {
        String uid = reference.path("uid").asText();
        String path = "/api/v1/namespaces/" + reference.path("namespace").asText() + "/pods/"
                + reference.path("name").asText();
        if (byUid.size() > MAX_PODS) {
            byUid.clear();
        }
        for (int attempt = 0; attempt < ATTEMPTS && !byUid.containsKey(uid); attempt++) {
            try {
                byUid.put(uid, ExportedServiceMapper.pod(http.get(path)));
            } catch (ApiFailure failure) {
                LOG.warn(
                        "a pod cannot be read, so its callers lack its mesh identity, labels and host name pod={} why={}",
                        path,
                        failure.getMessage());
            }
        }
        return Optional.ofNullable(byUid.get(uid));
    }
}
