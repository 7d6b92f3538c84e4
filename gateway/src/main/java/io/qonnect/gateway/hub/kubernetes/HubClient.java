package io.qonnect.gateway.hub.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.Pair;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.gateway.hub.HubApi;
import io.qonnect.gateway.hub.HubResource;
import io.qonnect.gateway.hub.ResourceHealth;
import io.qonnect.gateway.hub.ResourceParser;
import io.qonnect.gateway.hub.ResourceStatus;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Sends the gateway's requests to the hub cluster's API server. Thread safe. */
final class HubClient implements HubApi {
    static final String RESOURCES = "/apis/" + ApplicationReader.API_VERSION + "/applications";
    private static final String DEFINITION =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/applications.qonnect.io";
    private static final int MAX_ERROR_LENGTH = 500;

    private final ApiClient api;
    private final Supplier<List<HubResource>> cache;

    /**
     * For each resource, the resource versions that this process has overwritten. The informer's cache may still return
     * such a version until the watch event of the write arrives.
     */
    private final Map<String, Set<String>> replaced = new ConcurrentHashMap<>();

    HubClient(ApiClient api, Supplier<List<HubResource>> cache) {
        this.api = api;
        this.cache = cache;
    }

    /** Whether the cache's version of a resource is older than a write of this process. */
    boolean isOutdated(HubResource cached) {
        return replaced.computeIfPresent(
                        cached.id(), (id, versions) -> versions.contains(cached.resourceVersion()) ? versions : null)
                != null;
    }

    void forget(String id) {
        replaced.remove(id);
    }

    @Override
    public List<HubResource> resources() {
        return cache.get();
    }

    @Override
    public HubResource writeFinalizers(HubResource resource, List<String> finalizers) throws IOException {
        return patch(resource, "", "/metadata/finalizers", finalizers);
    }

    @Override
    public HubResource writeAnnotation(HubResource resource, String name, String value) throws IOException {
        return send(
                resource,
                "",
                "application/merge-patch+json",
                Map.of(
                        "metadata",
                        Map.of("resourceVersion", resource.resourceVersion(), "annotations", Map.of(name, value))));
    }

    @Override
    public boolean exists(AppKey application) throws IOException {
        try (Response response = listByName(path(application.namespace()), application.name())) {
            return response.code() != 404 && firstItem(response).isPresent();
        }
    }

    /** Asks for one resource by a list, which needs no right that an informer does not need. */
    Response listByName(String path, String name) throws IOException {
        List<Pair> query = List.of(new Pair("fieldSelector", "metadata.name=" + name));
        return api.getHttpClient()
                .newCall(request(api, "GET", path, query, "application/json", null))
                .execute();
    }

    static Optional<HubResource> firstItem(Response list) throws IOException {
        try (JsonParser in = ResourceParser.open(body(list))) {
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                boolean items = in.currentName().equals("items");
                if (in.nextToken() == JsonToken.START_ARRAY && items) {
                    return in.nextToken() == JsonToken.START_OBJECT
                            ? Optional.of(ResourceParser.resource(in))
                            : Optional.empty();
                }
                in.skipChildren();
            }
        }
        return Optional.empty();
    }

    /** Returns the kind of a resource. Of the hub's two kinds, only tenants have no namespace. */
    static String kindOf(HubResource resource) {
        return resource.namespace().isEmpty() ? TenantDocumentCodec.KIND : ApplicationReader.KIND;
    }

    private static String path(String namespace) {
        return namespace.isEmpty()
                ? TenantClient.RESOURCES
                : "/apis/" + ApplicationReader.API_VERSION + "/namespaces/" + namespace + "/applications";
    }

    @Override
    public void writeStatus(HubResource resource, ResourceStatus status) throws IOException {
        patch(resource, "/status", "/status", status);
    }

    HubResource patch(HubResource resource, String subresource, String field, Object value) throws IOException {
        List<?> patch = List.of(
                Map.of("op", "replace", "path", "/metadata/resourceVersion", "value", resource.resourceVersion()),
                Map.of("op", "add", "path", field, "value", value));
        return send(resource, subresource, "application/json-patch+json", patch);
    }

    private HubResource send(HubResource resource, String subresource, String type, Object patch) throws IOException {
        try (Response response =
                send("PATCH", path(resource.namespace()) + "/" + resource.name() + subresource, type, patch)) {
            if (response.code() == 404 || response.code() == 409) {
                throw new HubApi.StaleResourceException(resource.id());
            }
            try (JsonParser in = ResourceParser.open(body(response))) {
                HubResource written = ResourceParser.resource(in);
                if (!written.resourceVersion().equals(resource.resourceVersion())) {
                    replaced.computeIfAbsent(resource.id(), id -> ConcurrentHashMap.newKeySet())
                            .add(resource.resourceVersion());
                }
                return written;
            }
        }
    }

    @Override
    public void writeEvent(HubResource resource, ResourceHealth health) throws IOException {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        Map<String, Object> event = Map.of(
                "metadata", Map.of("generateName", "qonnect-"),
                "involvedObject",
                        Map.of(
                                "apiVersion",
                                ApplicationReader.API_VERSION,
                                "kind",
                                kindOf(resource),
                                "namespace",
                                resource.namespace(),
                                "name",
                                resource.name(),
                                "uid",
                                resource.uid()),
                "type", health.kind() == ResourceHealth.Kind.Stalled ? "Warning" : "Normal",
                "reason", health.reason(),
                "message", health.message(),
                "source", Map.of("component", "qonnect-gateway"),
                "firstTimestamp", now,
                "lastTimestamp", now,
                "count", 1);
        // Kubernetes keeps the Events of objects without a namespace in "default"
        String namespace = resource.namespace().isEmpty() ? "default" : resource.namespace();
        try (Response response =
                send("POST", "/api/v1/namespaces/" + namespace + "/events", "application/json", event)) {
            body(response).close();
        }
    }

    @Override
    public boolean isBeingRemoved(String namespace) throws IOException {
        return isTerminating(DEFINITION) || isTerminating("/api/v1/namespaces/" + namespace);
    }

    boolean isTerminating(String path) throws IOException {
        try (Response response = send("GET", path, "application/json", null)) {
            return response.code() == 404
                    || Json.mapper().readTree(body(response)).path("metadata").hasNonNull("deletionTimestamp");
        }
    }

    private Response send(String method, String path, String type, @Nullable Object body) throws IOException {
        return api.getHttpClient()
                .newCall(request(api, method, path, List.of(), type, body))
                .execute();
    }

    /** Builds a request with the client's address and credentials. */
    static Request request(
            ApiClient api, String method, String path, List<Pair> query, String type, @Nullable Object body)
            throws IOException {
        try {
            return api.buildRequest(
                    api.getBasePath(),
                    path,
                    method,
                    new ArrayList<>(query),
                    List.of(),
                    body == null ? null : Json.bytes(body),
                    new HashMap<>(Map.of("Content-Type", type, "Accept", "application/json")),
                    new HashMap<>(),
                    Map.of(),
                    new String[] {"BearerToken"},
                    null);
        } catch (ApiException e) {
            throw new IOException("a request for " + path + " cannot be made", e);
        }
    }

    /** Returns the body of a successful response. For any other response, throws with the server's error message. */
    static InputStream body(Response response) throws IOException {
        if (!response.isSuccessful()) {
            throw new IOException(response.request().method() + " "
                    + response.request().url().encodedPath() + " was answered with " + response.code() + ": "
                    + response.peekBody(MAX_ERROR_LENGTH).string().strip());
        }
        return response.body().byteStream();
    }
}
