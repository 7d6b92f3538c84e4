package io.qonnect.testbed.sim.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.fields.PatchApplier;
import io.qonnect.testbed.sim.http.Handler;
import io.qonnect.testbed.sim.http.Reply;
import io.qonnect.testbed.sim.http.Request;
import io.qonnect.testbed.sim.http.ResponseWriter;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The API server of one cluster: checks the token, applies the active faults and routes the request by its path. */
public final class ApiRequestHandler implements Handler {
    private static final String BEARER = "Bearer ";
    private static final Set<String> HEALTH = Set.of("/healthz", "/livez", "/readyz");
    private static final Reply NO_PAGE = Reply.text(404, "404 page not found\n");

    private final KindRegistry kinds;
    private final WriteOperations writes;
    private final Set<String> tokens;
    private final ActiveFaults activeFaults;
    private final @Nullable AuditLog audit;
    private final DiscoveryDocuments discovery;
    private final ListOperations lists;
    private final SubresourceHandler subresources;

    /**
     * Creates the handler.
     *
     * @param tokens bearer tokens with all permissions; other tokens are refused
     * @param audit audit log; null = none
     */
    public ApiRequestHandler(
            KindRegistry kinds,
            WriteOperations writes,
            Set<String> tokens,
            ActiveFaults activeFaults,
            @Nullable AuditLog audit) {
        this.kinds = kinds;
        this.writes = writes;
        this.tokens = Set.copyOf(tokens);
        this.activeFaults = activeFaults;
        this.audit = audit;
        this.discovery = new DiscoveryDocuments(kinds);
        this.lists = new ListOperations(writes.store());
        this.subresources = new SubresourceHandler(writes);
    }

    /** Discards the change history and unfinished paged lists, as compaction does on a real API server. */
    public void compact() {
        writes.store().compact();
        lists.forget();
    }

    @Override
    public void handle(Request request, ResponseWriter responseWriter) throws IOException, InterruptedException {
        Instant received = Instant.now();
        try {
            if (!activeFaults.apply(request.path(), responseWriter)) {
                return;
            }
            Reply reply = answer(request, responseWriter);
            if (reply != null) {
                reply(request, received, reply, responseWriter);
            }
        } catch (StatusError refusal) {
            reply(request, received, refusal.reply(), responseWriter);
        }
    }

    private void reply(Request request, Instant received, Reply reply, ResponseWriter responseWriter)
            throws IOException {
        if (audit != null && audit.isLogged(request)) {
            audit.write(request, received, reply.status());
        }
        responseWriter.reply(reply);
    }

    /** Handles a request and returns the response; null if the response has already been streamed. */
    private @Nullable Reply answer(Request request, ResponseWriter responseWriter)
            throws IOException, InterruptedException {
        String authorization = request.header("authorization");
        if (!authorization.startsWith(BEARER) || !tokens.contains(authorization.substring(BEARER.length()))) {
            throw StatusError.unauthorized();
        }
        List<String> path = Arrays.stream(request.path().split("/", -1))
                .filter(part -> !part.isEmpty())
                .toList();
        if (HEALTH.contains(request.path())) {
            return Reply.text(200, "ok");
        }
        int version = !path.isEmpty() && path.get(0).equals("api") ? 2 : 3;
        if (path.size() <= version) {
            JsonNode found = discoveryDocument(path);
            return found == null ? notFoundReply(path) : Reply.json(200, Json.bytes(found));
        }
        if (!path.get(0).equals("api") && !path.get(0).equals("apis")) {
            return NO_PAGE;
        }
        String apiVersion = String.join("/", path.subList(1, version));
        RequestTarget target = RequestTarget.of(kinds, apiVersion, path.subList(version, path.size()));
        return target == null ? notFoundReply(path) : answer(target, request, responseWriter);
    }

    /**
     * Returns a plain 404 page for an unknown path. For an unknown resource in a known API group, throws a 404 Status
     * error instead.
     */
    private Reply notFoundReply(List<String> path) {
        boolean core =
                path.size() > 2 && path.get(0).equals("api") && path.get(1).equals("v1");
        boolean group = path.size() > 2 && path.get(0).equals("apis") && discovery.group(path.get(1)) != null;
        if (core || group) {
            throw StatusError.noResource();
        }
        return NO_PAGE;
    }

    private @Nullable JsonNode discoveryDocument(List<String> path) {
        return switch (String.join("/", path.subList(0, Math.min(1, path.size())))) {
            case "version" -> discovery.version();
            case "api" -> path.size() == 1 ? discovery.core() : discovery.resources(path.get(1));
            case "apis" ->
                switch (path.size()) {
                    case 1 -> discovery.groups();
                    case 2 -> discovery.group(path.get(1));
                    default -> discovery.resources(path.get(1) + "/" + path.get(2));
                };
            default -> null;
        };
    }

    private @Nullable Reply answer(RequestTarget target, Request request, ResponseWriter responseWriter)
            throws IOException, InterruptedException {
        if (!target.part().isEmpty() && !target.part().equals("status")) {
            Reply reply = subresources.answer(target, request);
            if (reply == null) {
                throw StatusError.noResource();
            }
            return reply;
        }
        return switch (request.method()) {
            case "GET" -> get(target, request, responseWriter);
            case "POST" -> created(target, request);
            case "PUT" -> updated(target, request);
            case "PATCH" -> patched(target, request);
            case "DELETE" -> deleted(target, request);
            default -> throw StatusError.notAllowed();
        };
    }

    private @Nullable Reply get(RequestTarget target, Request request, ResponseWriter responseWriter)
            throws IOException, InterruptedException {
        if (request.flag("watch") && target.isCollection()) {
            new WatchHandler(writes.store(), activeFaults, target, request, responseWriter).run();
            return null;
        }
        if (target.isCollection()) {
            return lists.answer(target, request);
        }
        StoredObject found = writes.store().get(target.kind(), target.namespace(), target.name());
        if (found == null) {
            throw StatusError.notFound(target.kind(), target.name());
        }
        return Reply.json(200, found.bytes());
    }

    private Reply created(RequestTarget target, Request request) {
        if (!target.isCollection()
                || (target.kind().namespaced() && target.namespace().isEmpty())) {
            throw StatusError.notAllowed();
        }
        StoredObject created =
                writes.create(target, RequestBodyValidator.object(request.body()), WriteOptions.of(request));
        return Reply.json(201, created.bytes());
    }

    private Reply updated(RequestTarget target, Request request) {
        if (target.isCollection()) {
            throw StatusError.notAllowed();
        }
        StoredObject stored =
                writes.update(target, RequestBodyValidator.object(request.body()), WriteOptions.of(request));
        return Reply.json(200, stored.bytes());
    }

    private Reply patched(RequestTarget target, Request request) throws IOException {
        if (target.isCollection()) {
            throw StatusError.notAllowed();
        }
        String type = request.header("content-type").split(";", 2)[0].strip();
        WriteOptions options = WriteOptions.of(request);
        if (type.equals("application/apply-patch+yaml")) {
            WriteOperations.ApplyResult applied =
                    writes.apply(target, RequestBodyValidator.object(request.body()), options);
            return Reply.json(applied.made() ? 201 : 200, applied.stored().bytes());
        }
        JsonNode patch = Json.mapper().readTree(request.body());
        StoredObject stored = writes.edit(target, copy -> patched(target, copy, patch, type), options);
        return Reply.json(200, stored.bytes());
    }

    private static ObjectNode patched(RequestTarget target, ObjectNode copy, JsonNode patch, String type) {
        String version = copy.path("metadata").path("resourceVersion").asText();
        switch (type) {
            case "application/merge-patch+json" -> PatchApplier.merge(copy, patch);
            case "application/strategic-merge-patch+json" -> PatchApplier.strategic(target.kind(), copy, patch);
            case "application/json-patch+json" -> {
                try {
                    PatchApplier.json(copy, patch);
                } catch (IllegalArgumentException failure) {
                    throw StatusError.of(
                            422, "Invalid", "the server rejected our request due to an error in our request");
                }
            }
            default -> throw StatusError.of(415, "UnsupportedMediaType", "415: Unsupported Media Type");
        }
        if (!copy.path("metadata").has("resourceVersion")) {
            copy.withObject("/metadata").put("resourceVersion", version);
        }
        return copy;
    }

    private Reply deleted(RequestTarget target, Request request) throws IOException {
        JsonNode body = request.body().length == 0
                ? Json.mapper().createObjectNode()
                : Json.mapper().readTree(request.body());
        ObjectNode options =
                body instanceof ObjectNode object ? object : Json.mapper().createObjectNode();
        String policy = request.parameter("propagationPolicy");
        if (policy != null && !options.has("propagationPolicy")) {
            options.put("propagationPolicy", policy);
        }
        String grace = request.parameter("gracePeriodSeconds");
        if (grace != null && !options.has("gracePeriodSeconds")) {
            options.put("gracePeriodSeconds", ListOperations.version(grace));
        }
        if (target.isCollection()) {
            return deletedAll(target, request, options);
        }
        StoredObject live = writes.store().get(target.kind(), target.namespace(), target.name());
        StoredObject deleted = writes.delete(target, options, WriteOptions.of(request));
        return deleted != null || live == null
                ? Reply.json(200, deleted == null ? new byte[0] : deleted.bytes())
                : Reply.json(200, Json.bytes(success(live)));
    }

    private Reply deletedAll(RequestTarget target, Request request, ObjectNode options) throws IOException {
        ObjectSelector selector =
                ObjectSelector.of(request.parameter("labelSelector"), request.parameter("fieldSelector"));
        for (StoredObject item : writes.store().all(target.kind(), target.namespace())) {
            if (selector.matches(item)) {
                writes.delete(
                        new RequestTarget(target.kind(), item.namespace(), item.name(), ""),
                        options,
                        WriteOptions.of(request));
            }
        }
        ObjectNode list = Json.mapper().createObjectNode();
        list.put("kind", target.kind().name() + "List")
                .put("apiVersion", target.kind().apiVersion());
        list.putObject("metadata")
                .put("resourceVersion", Long.toString(writes.store().version()));
        list.putArray("items");
        return Reply.json(200, Json.bytes(list));
    }

    private static ObjectNode success(StoredObject gone) {
        ObjectNode status = Json.mapper().createObjectNode();
        status.put("kind", "Status").put("apiVersion", "v1").putObject("metadata");
        status.put("status", "Success");
        ObjectNode details = status.putObject("details").put("name", gone.name());
        if (!gone.kind().group().isEmpty()) {
            details.put("group", gone.kind().group());
        }
        details.put("kind", gone.kind().plural()).put("uid", gone.uid());
        return status;
    }
}
