package io.qonnect.agent.kubernetes.watch;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.kubernetes.client.ApiFailureMapper;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.reconcile.api.ApiFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import okhttp3.Call;
import okhttp3.Response;
import okhttp3.ResponseBody;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one collection with a list followed by watches. If a watch breaks or a busy server refuses it, the next watch
 * continues from the last resource version. The collection is listed again only if the server no longer has that
 * version.
 *
 * <p>Each watch ends after a few minutes, and pings or the read timeout detect a dead connection, so the absence of
 * events always means that nothing has changed. Only a small view of each object is kept: the full JSON of a few
 * hundred pods would exceed the agent's memory.
 *
 * @param <T> type of the view
 */
public final class ListWatch<T> implements Runnable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ListWatch.class);

    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 2_000;

    /** First pause after a refusal by a server that is overloaded or starting. */
    private static final long FIRST_REFUSED_MILLIS = 500;

    private static final long MAX_REFUSED_MILLIS = 5_000;

    private final KubeHttpClient http;
    private final String path;
    private final Function<JsonNode, T> view;
    private final Sink<T> sink;
    private final Sleeper sleeper;
    private final WatchOutageTracker health = new WatchOutageTracker();

    /** Last resource version received, from which the next watch continues. Empty = list the collection again. */
    private String version = "";

    /** Uid of the last object received. {@code lastVersion} holds the resource version of that object. */
    private String lastUid = "";

    private long lastVersion;

    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private boolean expired;

    /** Resource version at which the last watch ended with a temporary error; empty = none did. */
    private String lastErrorVersion = "";

    /** Whether the last watch broke. The next answer may then come from another server, or from a restored one. */
    private boolean broken;

    private volatile boolean closed;
    private volatile @Nullable Call watching;

    /** Pauses the watch before a retry. */
    interface Sleeper {
        void sleep(long millis) throws InterruptedException;
    }

    /** Receives all changes, from one thread. */
    public interface Sink<T> {
        /** Called with the complete list. Objects that were known before and are not in it are gone. */
        void listed(List<T> items);

        void changed(T item);

        /** Called when an object was deleted, with the version of the deletion. */
        void deleted(T item, long version);

        /**
         * Called when the server has lost changes that it had sent: its store was restored from a backup or replaced.
         */
        void clusterRestored();

        /** Called when the server has accepted a watch, and when that watch has ended for any reason. */
        default void connectionChanged(boolean connected) {}
    }

    /**
     * Creates the watch without starting it.
     *
     * @param view converts an object; called once for each, in this watch's thread
     */
    public ListWatch(KubeHttpClient http, String path, Function<JsonNode, T> view, Sink<T> sink) {
        this(http, path, view, sink, TimeUnit.MILLISECONDS::sleep);
    }

    ListWatch(KubeHttpClient http, String path, Function<JsonNode, T> view, Sink<T> sink, Sleeper sleeper) {
        this.sleeper = sleeper;
        this.http = http;
        this.path = path;
        this.view = view;
        this.sink = sink;
    }

    @Override
    public void run() {
        while (!closed && !Thread.currentThread().isInterrupted()) {
            try {
                if (broken && !version.isEmpty() && isAhead()) {
                    LOG.warn(
                            "the API server has lost changes that it had sent: listing everything again path={}", path);
                    sink.clusterRestored();
                    version = "";
                }
                broken = false;
                if (version.isEmpty()) {
                    version = list();
                }
                String from = version;
                watch();
                if (version.isEmpty()) {
                    expired();
                } else if (version.equals(from)) {
                    backOff("the watch ended without an event");
                }
            } catch (ApiFailure failure) {
                refused(failure);
            } catch (IOException unanswered) {
                broken = true;
                backOff(unanswered.getMessage());
            }
        }
    }

    /**
     * Prepares the next attempt after a failed list or watch request. After a temporary or authorization error, the
     * watch backs off and resumes from the same resource version, since a list is expensive for a busy server. Any
     * other error causes a new list.
     */
    private void refused(ApiFailure failure) {
        if (ApiFailureMapper.lacksVersion(failure)) {
            version = "";
            expired();
        } else {
            if (!failure.isRetriable() && !failure.isDenied()) {
                version = "";
            }
            pauseMillis = Math.max(pauseMillis, FIRST_REFUSED_MILLIS);
            backOff(failure.getMessage(), failure.waitMillis(), MAX_REFUSED_MILLIS);
        }
    }

    /**
     * Backs off if the resource version has expired twice with no event in between, so that the collection is not
     * listed in a tight loop.
     */
    private void expired() {
        if (expired) {
            backOff("the server does not have the version again");
        }
        expired = true;
    }

    /**
     * Returns whether the last resource version received is higher than the API server's current version. That happens
     * when the server's store was replaced or restored from a backup. A watch from the higher version would report
     * nothing until the server's versions catch up.
     */
    private boolean isAhead() throws ApiFailure, IOException {
        try {
            return ObjectFingerprint.version(http.get(path, new QueryParameter("limit", "1")))
                    < ObjectFingerprint.version(version);
        } catch (ApiFailure failure) {
            if (failure.isServerResponse()) {
                throw failure;
            }
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private String list() throws ApiFailure {
        List<T> items = new ArrayList<>();
        String next = "";
        JsonNode page;
        do {
            page = http.page(path, next, item -> {
                if (lastUid.equals(uid(item)) && ObjectFingerprint.version(item) < lastVersion) {
                    lastUid = "";
                    LOG.warn("the API server has lost a change that it had sent path={}", path);
                    sink.clusterRestored();
                }
                items.add(view.apply(item));
            });
            next = page.path("continue").asText();
        } while (!next.isEmpty());
        sink.listed(items);
        return page.path("resourceVersion").asText();
    }

    private void watch() throws IOException, ApiFailure {
        Call call = http.call(
                "GET",
                path,
                null,
                "application/json",
                new QueryParameter("watch", "true"),
                new QueryParameter("allowWatchBookmarks", "true"),
                new QueryParameter("timeoutSeconds", Long.toString(KubeClients.WATCH_DURATION.toSeconds())),
                new QueryParameter("resourceVersion", version));
        watching = call;
        if (closed) {
            call.cancel();
        }
        try (Response response = call.execute()) {
            ResponseBody body = response.body();
            if (!response.isSuccessful() || body == null) {
                throw ApiFailureMapper.refused(response, body == null ? new byte[0] : body.bytes());
            }
            if (health.succeeded()) {
                LOG.info("the watch works again path={}", path);
            }
            sink.connectionChanged(true);
            try (JsonParser events = KubeHttpClient.parser(body.byteStream())) {
                while (!version.isEmpty() && !closed && events.nextToken() != null) {
                    version = handleEvent(KubeHttpClient.value(events));
                }
            } finally {
                sink.connectionChanged(false);
            }
        }
    }

    private static String uid(JsonNode object) {
        return object.path("metadata").path("uid").asText("none");
    }

    /**
     * Passes a watch event to the sink. Returns the resource version to continue from; empty = list the collection
     * again.
     */
    private String handleEvent(JsonNode event) throws ApiFailure {
        JsonNode object = event.path("object");
        switch (event.path("type").asText()) {
            case "ADDED", "MODIFIED" -> {
                lastUid = uid(object);
                lastVersion = ObjectFingerprint.version(object);
                sink.changed(view.apply(object));
            }
            case "DELETED" -> sink.deleted(view.apply(object), ObjectFingerprint.version(object));
            case "BOOKMARK" -> {}
            case "ERROR" -> {
                return handleError(ApiFailureMapper.fromWatchError(object));
            }
            default -> {
                return "";
            }
        }
        expired = false;
        pauseMillis = FIRST_PAUSE_MILLIS;
        return object.path("metadata").path("resourceVersion").asText();
    }

    /**
     * Throws the error of a watch event, so that the watch is retried. On a second error at the same resource version,
     * returns an empty version instead, which forces a new list: the next object may be impossible to decode, and only
     * a new list gets past that object.
     */
    private String handleError(ApiFailure error) throws ApiFailure {
        if (version.equals(lastErrorVersion)) {
            lastErrorVersion = "";
            return "";
        }
        lastErrorVersion = version;
        throw error;
    }

    private void backOff(@Nullable String why) {
        backOff(why, 0, MAX_PAUSE_MILLIS);
    }

    /**
     * Pauses before the next attempt. The pause grows until an event arrives and is randomized, as other watches were
     * probably refused at the same time.
     */
    private void backOff(@Nullable String why, long atLeastMillis, long longestMillis) {
        if (closed) {
            return;
        }
        LOG.debug("watch is interrupted path={} why={}", path, why);
        if (health.failed(System.nanoTime())) {
            LOG.warn("the watch has been failing for 30 s path={} why={}", path, why);
        }
        try {
            long millis = Math.max(pauseMillis, atLeastMillis);
            sleeper.sleep(millis + ThreadLocalRandom.current().nextLong(millis / 2 + 1));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        pauseMillis = Math.min(longestMillis, pauseMillis * 2);
    }

    @Override
    public void close() {
        closed = true;
        Call call = watching;
        if (call != null) {
            call.cancel();
        }
    }
}
