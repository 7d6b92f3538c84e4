package io.qonnect.testbed.sim.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.http.Reply;
import io.qonnect.testbed.sim.http.Request;
import io.qonnect.testbed.sim.store.Store;
import io.qonnect.testbed.sim.store.StoredObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Answers list requests, either in full or in pages. All pages of a list come from one snapshot, and only the newest
 * snapshots are kept.
 */
final class ListOperations {
    private static final int SNAPSHOTS = 64;
    private static final long TIMEOUT_MILLIS = 3_000;

    private final Store store;
    private final Map<Long, List<StoredObject>> snapshots = new LinkedHashMap<>();
    private long lastSnapshot;

    ListOperations(Store store) {
        this.store = store;
    }

    /** One page of a list, with the continue token for the next page. */
    private record Page(long version, List<StoredObject> items, String next, int remaining) {}

    Reply answer(RequestTarget target, Request request) throws IOException, InterruptedException {
        ObjectSelector selector =
                ObjectSelector.of(request.parameter("labelSelector"), request.parameter("fieldSelector"));
        awaitVersion(request.parameter("resourceVersion"));
        int limit = number(request.parameter("limit"), "limit");
        String token = request.parameter("continue");
        Page page = token == null || token.isEmpty() ? first(target, selector, limit) : next(token, limit);
        return Reply.json(200, body(target, page));
    }

    private void awaitVersion(@Nullable String wanted) throws InterruptedException {
        if (wanted == null || wanted.isEmpty()) {
            return;
        }
        long version = version(wanted);
        if (!store.awaitVersion(version, TIMEOUT_MILLIS)) {
            throw tooLarge(version, store.version());
        }
    }

    static StatusError tooLarge(long wanted, long current) {
        return StatusError.of(
                        504, "Timeout", "Timeout: Too large resource version: " + wanted + ", current: " + current)
                .cause("ResourceVersionTooLarge", "Too large resource version", "")
                .retryAfter(1);
    }

    static long version(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException wrong) {
            throw StatusError.badRequest("invalid resource version \"" + text + "\"");
        }
    }

    private static int number(@Nullable String text, String name) {
        try {
            return text == null || text.isEmpty() ? 0 : Integer.parseInt(text);
        } catch (NumberFormatException wrong) {
            throw StatusError.badRequest("invalid value for " + name);
        }
    }

    private Page first(RequestTarget target, ObjectSelector selector, int limit) {
        Store.ListResult listed = store.list(target.kind(), target.namespace());
        List<StoredObject> items =
                listed.items().stream().filter(selector::matches).toList();
        if (limit <= 0 || items.size() <= limit) {
            return new Page(listed.version(), items, "", 0);
        }
        return page(remember(items), listed.version(), items, 0, limit);
    }

    private synchronized long remember(List<StoredObject> items) {
        snapshots.put(++lastSnapshot, items);
        Iterator<Long> oldest = snapshots.keySet().iterator();
        if (snapshots.size() > SNAPSHOTS) {
            oldest.next();
            oldest.remove();
        }
        return lastSnapshot;
    }

    private synchronized @Nullable List<StoredObject> snapshot(long id) {
        return snapshots.get(id);
    }

    /** Forgets all snapshots, so that unfinished paged lists must begin again. */
    synchronized void forget() {
        snapshots.clear();
    }

    private static Page page(long snapshot, long version, List<StoredObject> items, int from, int limit) {
        int to = limit <= 0 ? items.size() : Math.min(items.size(), from + limit);
        String next = "";
        if (to < items.size()) {
            ObjectNode token = Json.mapper().createObjectNode();
            token.put("v", "meta.k8s.io/v1")
                    .put("rv", version)
                    .put("snapshot", snapshot)
                    .put("from", to);
            next = Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(token));
        }
        return new Page(version, items.subList(from, to), next, items.size() - to);
    }

    private Page next(String token, int limit) {
        JsonNode read;
        try {
            read = Json.mapper().readTree(Base64.getUrlDecoder().decode(token));
        } catch (IOException | IllegalArgumentException wrong) {
            throw StatusError.badRequest("continue key is not valid: " + wrong.getMessage());
        }
        List<StoredObject> items = snapshot(read.path("snapshot").asLong());
        if (items == null) {
            throw StatusError.expired(
                    "The provided continue parameter is too old to display a consistent list result. You"
                            + " can start a new list without the continue parameter, or use the continue token in this response"
                            + " to retrieve the remainder of the results.");
        }
        return page(
                read.path("snapshot").asLong(),
                read.path("rv").asLong(),
                items,
                read.path("from").asInt(),
                limit);
    }

    private static byte[] body(RequestTarget target, Page page) throws IOException {
        ObjectNode metadata = Json.mapper().createObjectNode();
        metadata.put("resourceVersion", Long.toString(page.version()));
        if (!page.next().isEmpty()) {
            metadata.put("continue", page.next()).put("remainingItemCount", page.remaining());
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String head = "{\"kind\":\"" + target.kind().name() + "List\",\"apiVersion\":\""
                + target.kind().apiVersion() + "\",\"metadata\":" + Json.text(metadata) + ",\"items\":[";
        out.write(head.getBytes(StandardCharsets.UTF_8));
        boolean more = false;
        for (StoredObject item : page.items()) {
            if (more) {
                out.write(',');
            }
            out.write(item.bytes());
            more = true;
        }
        out.write(']');
        out.write('}');
        return out.toByteArray();
    }
}
