package io.qonnect.testbed.sim.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.http.Reply;
import io.qonnect.testbed.sim.http.Request;
import io.qonnect.testbed.sim.http.ResponseWriter;
import io.qonnect.testbed.sim.store.Kind;
import io.qonnect.testbed.sim.store.ObjectChange;
import io.qonnect.testbed.sim.store.Store;
import io.qonnect.testbed.sim.store.StoredObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves one watch request until its timeout: sends the existing objects if requested, then every change, with
 * bookmarks in between.
 */
final class WatchHandler {
    private static final long DEFAULT_SECONDS = 1_800;
    private static final long BOOKMARK_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long BEFORE_END_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final byte[] END = "}\n".getBytes(StandardCharsets.US_ASCII);
    private static final String EVENTS_END = "k8s.io/initial-events-end";

    private final Store store;
    private final ActiveFaults activeFaults;
    private final Kind kind;
    private final String namespace;
    private final ObjectSelector selector;
    private final Request request;
    private final ResponseWriter responseWriter;
    private final long endNanos;
    private final boolean bookmarks;
    private long bookmarkNanos;

    WatchHandler(
            Store store,
            ActiveFaults activeFaults,
            RequestTarget target,
            Request request,
            ResponseWriter responseWriter) {
        this.store = store;
        this.activeFaults = activeFaults;
        this.kind = target.kind();
        this.namespace = target.namespace();
        String name = target.name().isEmpty() ? "" : "metadata.name=" + target.name();
        String fields = request.parameter("fieldSelector");
        this.selector = ObjectSelector.of(
                request.parameter("labelSelector"), fields == null || fields.isEmpty() ? name : fields);
        this.request = request;
        this.responseWriter = responseWriter;
        String seconds = request.parameter("timeoutSeconds");
        long lasts = seconds == null || seconds.isEmpty() ? DEFAULT_SECONDS : ListOperations.version(seconds);
        long now = System.nanoTime();
        this.endNanos = now + TimeUnit.SECONDS.toNanos(lasts);
        this.bookmarks = request.flag("allowWatchBookmarks");
        this.bookmarkNanos = nextBookmark(now);
    }

    private long nextBookmark(long now) {
        long last = endNanos - BEFORE_END_NANOS;
        return now < last ? Math.min(now + BOOKMARK_NANOS, last) : endNanos;
    }

    void run() throws IOException, InterruptedException {
        String from = request.parameter("resourceVersion");
        boolean initial = request.flag("sendInitialEvents");
        boolean fromStart = from == null || from.isEmpty() || from.equals("0") || initial;
        long version = from == null || fromStart ? 0 : version(from);
        responseWriter.begin(200, Reply.JSON);
        if (fromStart) {
            version = sendExisting(initial);
        }
        boolean more = true;
        while (more && System.nanoTime() - endNanos < 0) {
            long now = System.nanoTime();
            long until = Math.min(endNanos - now, bookmarks ? bookmarkNanos - now : Long.MAX_VALUE);
            List<ObjectChange> changes = store.await(kind, version, Math.max(0, until));
            activeFaults.awaitSilenceEnd(request.path());
            if (changes == null) {
                error(version);
                more = false;
            } else {
                version = sendChanges(changes, version);
                bookmark(version);
            }
        }
        responseWriter.end();
    }

    private static long version(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException wrong) {
            throw StatusError.plain(
                    500,
                    "resourceVersion: Invalid value: \"" + text + "\": strconv.ParseUint: parsing \"" + text
                            + "\": invalid syntax");
        }
    }

    private long sendExisting(boolean initial) throws IOException {
        Store.ListResult listed = store.list(kind, namespace);
        for (StoredObject item : listed.items()) {
            if (selector.matches(item)) {
                event("ADDED", item.bytes());
            }
        }
        if (initial && bookmarks) {
            event("BOOKMARK", Json.bytes(bookmarkObject(listed.version(), true)));
        }
        responseWriter.flush();
        return listed.version();
    }

    private long sendChanges(List<ObjectChange> changes, long from) throws IOException {
        long version = from;
        for (ObjectChange change : changes) {
            version = change.version();
            sendChanges(change);
        }
        if (!changes.isEmpty()) {
            responseWriter.flush();
        }
        return version;
    }

    private void sendChanges(ObjectChange change) throws IOException {
        boolean is = !change.deleted() && isWanted(change.after());
        StoredObject before = change.before();
        boolean was = before != null && isWanted(before);
        if (is) {
            event(was ? "MODIFIED" : "ADDED", change.after().bytes());
        } else if (was) {
            event("DELETED", deletedObject(change, before));
        }
    }

    /**
     * Returns the object for a DELETED event. An object that merely stopped matching the watch's selector is returned
     * in its last matching state, with the new resource version.
     */
    private static byte[] deletedObject(ObjectChange change, @Nullable StoredObject before) {
        if (change.deleted() || before == null) {
            return change.after().bytes();
        }
        ObjectNode last = before.copy();
        last.withObject("/metadata").put("resourceVersion", Long.toString(change.version()));
        return Json.bytes(last);
    }

    private boolean isWanted(StoredObject stored) {
        return (namespace.isEmpty() || stored.namespace().equals(namespace)) && selector.matches(stored);
    }

    private void bookmark(long version) throws IOException {
        long now = System.nanoTime();
        if (bookmarks && now - bookmarkNanos >= 0 && now - endNanos < 0) {
            event("BOOKMARK", Json.bytes(bookmarkObject(Math.max(version, bookmarkVersion(version)), false)));
            responseWriter.flush();
            bookmarkNanos = nextBookmark(now);
        }
    }

    /**
     * Returns the version for a bookmark: the store's newest version if all changes of this kind were sent, otherwise
     * the version that was sent last.
     */
    private long bookmarkVersion(long lastSentVersion) {
        return store.transaction(() -> {
            List<ObjectChange> missing = store.since(kind, lastSentVersion);
            return missing == null || !missing.isEmpty() ? lastSentVersion : store.version();
        });
    }

    private ObjectNode bookmarkObject(long version, boolean initialEnd) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("kind", kind.name()).put("apiVersion", kind.apiVersion());
        ObjectNode metadata = object.putObject("metadata").put("resourceVersion", Long.toString(version));
        metadata.putNull("creationTimestamp");
        if (initialEnd) {
            metadata.putObject("annotations").put(EVENTS_END, "true");
        }
        return object;
    }

    private void error(long version) throws IOException {
        StatusError gone = StatusError.expired("too old resource version: " + version + " (" + store.version() + ")");
        event("ERROR", Json.bytes(gone.status()));
        responseWriter.flush();
    }

    private void event(String type, byte[] object) throws IOException {
        responseWriter.chunk(
                ("{\"type\":\"" + type + "\",\"object\":").getBytes(StandardCharsets.US_ASCII), object, END);
    }
}
