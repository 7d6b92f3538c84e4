package io.qonnect.testbed.kubernetes;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a member cluster's objects from its API server, and offers the few writes that tests need. Throws a
 * {@link TestbedException} if the API server does not answer and an {@link ApiErrorResponseException} if it returns an error. Thread
 * safe.
 */
public final class ClusterApiClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * Mapper for responses. It allows deeper nesting than QONNECT's own mapper, because an API server can store such
     * objects.
     */
    private static final ObjectMapper RESPONSE_MAPPER = deeperMapper();

    private final String cluster;
    private final String apiUrl;
    private final String token;
    private final HttpClient client;

    /**
     * Creates a view of the API server at the given URL.
     *
     * @param authority file with the trusted certificates
     */
    public ClusterApiClient(String cluster, String apiUrl, String token, Path authority) {
        this.cluster = cluster;
        this.apiUrl = apiUrl;
        this.token = token;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TlsContextFactory.contextFor(authority))
                // the timeout includes the TLS handshake, which takes seconds between JVMs that have just started on a
                // busy machine
                .connectTimeout(Duration.ofSeconds(10))
                .build();
    }

    /** Creates a view from a kubeconfig of the testbed. */
    public static ClusterApiClient of(Path kubeconfig) {
        Kubeconfig read = Kubeconfig.read(kubeconfig);
        return new ClusterApiClient(read.cluster(), read.server(), read.token(), read.authority());
    }

    public String cluster() {
        return cluster;
    }

    /** Returns whether the API server reports that it is ready; false if it does not answer. */
    public boolean isReady() {
        try {
            HttpRequest request =
                    request("/readyz").timeout(Duration.ofSeconds(3)).build();
            return client.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Lists the objects of a kind.
     *
     * @param namespace null for all namespaces
     * @param labelSelector for example {@code app=web,tier!=edge}; null or empty for all objects
     */
    public List<JsonNode> list(ApiResource resource, @Nullable String namespace, @Nullable String labelSelector) {
        List<JsonNode> items = new ArrayList<>();
        listResponse(resource, namespace, labelSelector).path("items").forEach(items::add);
        return items;
    }

    /** Returns the whole list object, whose resource version is the starting point for a watch. */
    public JsonNode listResponse(ApiResource resource, @Nullable String namespace, @Nullable String labelSelector) {
        return json(send("GET", resource.path(namespace) + selector('?', labelSelector), null, null));
    }

    public Optional<JsonNode> get(ApiResource resource, @Nullable String namespace, String name) {
        try {
            return Optional.of(json(send("GET", resource.path(namespace, name), null, null)));
        } catch (ApiErrorResponseException refused) {
            if (refused.status() == 404) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    public JsonNode create(ApiResource resource, @Nullable String namespace, JsonNode object) {
        return json(send("POST", resource.path(namespace), "application/json", Json.bytes(object)));
    }

    /** Updates an object with a JSON merge patch. */
    public JsonNode patch(ApiResource resource, @Nullable String namespace, String name, JsonNode mergePatch) {
        return json(
                send("PATCH", resource.path(namespace, name), "application/merge-patch+json", Json.bytes(mergePatch)));
    }

    /** Updates an object's status with a JSON merge patch. */
    public JsonNode patchStatus(ApiResource resource, @Nullable String namespace, String name, JsonNode mergePatch) {
        return json(send(
                "PATCH",
                resource.path(namespace, name) + "/status",
                "application/merge-patch+json",
                Json.bytes(mergePatch)));
    }

    /** Deletes an object with background propagation; returns false if it does not exist. */
    public boolean delete(ApiResource resource, @Nullable String namespace, String name) {
        return delete(resource, namespace, name, "Background");
    }

    /** Deletes an object with the given propagation policy, such as {@code Orphan}; returns false if it does not exist. */
    public boolean delete(ApiResource resource, @Nullable String namespace, String name, String propagationPolicy) {
        try {
            send("DELETE", resource.path(namespace, name) + "?propagationPolicy=" + propagationPolicy, null, null);
            return true;
        } catch (ApiErrorResponseException refused) {
            if (refused.status() == 404) {
                return false;
            }
            throw refused;
        }
    }

    /** Returns the log of a pod with one container. */
    public String log(String namespace, String pod) {
        String path = ApiResource.PODS.path(namespace) + "/" + pod + "/log";
        return new String(send("GET", path, null, null), StandardCharsets.UTF_8);
    }

    /** Records all changes from now on, beginning with the existing objects. The caller closes the recorder. */
    public WatchRecorder watch(ApiResource resource, @Nullable String namespace, @Nullable String labelSelector) {
        return new WatchRecorder(this, new ListWatcher.Selection(resource, namespace, labelSelector));
    }

    /** Opens a watch, without a time limit. */
    public HttpResponse<InputStream> openWatch(
            ApiResource resource, @Nullable String namespace, @Nullable String labelSelector, String resourceVersion)
            throws IOException, InterruptedException {
        String path = resource.path(namespace) + "?watch=1&allowWatchBookmarks=true&resourceVersion=" + resourceVersion
                + selector('&', labelSelector);
        return client.send(request(path).build(), BodyHandlers.ofInputStream());
    }

    private static String selector(char separator, @Nullable String labelSelector) {
        return labelSelector == null || labelSelector.isEmpty()
                ? ""
                : separator + "labelSelector=" + URLEncoder.encode(labelSelector, StandardCharsets.UTF_8);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(apiUrl + path)).header("Authorization", "Bearer " + token);
    }

    private byte[] send(String method, String path, @Nullable String contentType, byte @Nullable [] body) {
        BodyPublisher publisher = body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body);
        HttpRequest.Builder request = request(path).timeout(TIMEOUT).method(method, publisher);
        if (contentType != null) {
            request.header("Content-Type", contentType);
        }
        try {
            HttpResponse<byte[]> answer = client.send(request.build(), BodyHandlers.ofByteArray());
            if (answer.statusCode() >= 300) {
                throw new ApiErrorResponseException(
                        answer.statusCode(),
                        method + " " + path + " in " + cluster + " was refused with " + answer.statusCode() + ": "
                                + new String(answer.body(), StandardCharsets.UTF_8));
            }
            return answer.body();
        } catch (IOException failed) {
            throw new TestbedException("the API server of " + cluster + " does not answer: " + failed, failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while asking " + cluster, interrupted);
        }
    }

    private static ObjectMapper deeperMapper() {
        ObjectMapper mapper = Json.mapper().copy();
        mapper.getFactory().setStreamReadConstraints(StreamReadConstraints.defaults());
        return mapper;
    }

    private static JsonNode json(byte[] body) {
        try {
            return RESPONSE_MAPPER.readTree(body);
        } catch (IOException unreadable) {
            throw new TestbedException("the API server's answer is not JSON", unreadable);
        }
    }
}
