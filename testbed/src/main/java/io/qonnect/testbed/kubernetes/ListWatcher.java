package io.qonnect.testbed.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows the objects of one kind with a list and a watch, in a thread of its own, and reconnects until it is closed. */
public final class ListWatcher implements AutoCloseable {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);
    private static final String NO_VERSION = "";

    /** The watcher recovers in one of these ways after its connection has ended. */
    public enum Recovery {
        /**
         * Continues the watch from the last resource version, so that no change is missed. If that version has expired,
         * lists again and reports the differences.
         */
        RESUME,
        /** Lists again, and reports every object, changed or not. */
        RELIST
    }

    /**
     * The objects to follow.
     *
     * @param namespace null = all namespaces
     * @param labelSelector null = all objects
     */
    public record Selection(
            ApiResource resource,
            @Nullable String namespace,
            @Nullable String labelSelector) {
        public static Selection all(ApiResource resource) {
            return new Selection(resource, null, null);
        }
    }

    private final ClusterApiClient view;
    private final Selection selection;
    private final Recovery recovery;
    private final Consumer<RecordedChange> sink;
    private final Map<String, JsonNode> objects = new ConcurrentHashMap<>();
    private final CountDownLatch listed = new CountDownLatch(1);
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread;
    private volatile @Nullable InputStream connection;
    private volatile @Nullable Exception failure;
    private String version = NO_VERSION;

    /**
     * Creates a watcher; call {@link #start} to start it.
     *
     * @param sink receives every change on the watcher's thread, after the change has become visible in
     *     {@link #objects}
     */
    public ListWatcher(ClusterApiClient view, Selection selection, Recovery recovery, Consumer<RecordedChange> sink) {
        this.view = view;
        this.selection = selection;
        this.recovery = recovery;
        this.sink = sink;
        this.thread = new Thread(
                this::run,
                "watch-" + view.cluster() + "-" + selection.resource().plural());
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Returns the objects as they were last seen, also while the API server does not answer. */
    public List<JsonNode> objects() {
        return List.copyOf(objects.values());
    }

    /** Waits until the objects of the first list request have been passed to the sink; returns false on timeout. */
    public boolean awaitListed(Duration atMost) throws InterruptedException {
        return listed.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the last error; null = there was none. */
    public @Nullable Exception failure() {
        return failure;
    }

    private void run() {
        try {
            do {
                try {
                    if (recovery == Recovery.RELIST || version.equals(NO_VERSION)) {
                        list();
                    }
                    watch();
                } catch (IOException | TestbedException unreachable) {
                    failure = unreachable;
                }
            } while (!closing.await(RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void list() {
        JsonNode list = view.listResponse(selection.resource(), selection.namespace(), selection.labelSelector());
        Map<String, JsonNode> unlisted = new HashMap<>(objects);
        for (JsonNode item : list.path("items")) {
            JsonNode known = unlisted.remove(change("ADDED", item).key());
            if (known == null) {
                report("ADDED", item);
            } else if (recovery == Recovery.RELIST || !versionOf(known).equals(versionOf(item))) {
                report("MODIFIED", item);
            }
        }
        unlisted.values().forEach(object -> report("DELETED", object));
        version = versionOf(list);
        listed.countDown();
    }

    private void watch() throws IOException, InterruptedException {
        HttpResponse<InputStream> response =
                view.openWatch(selection.resource(), selection.namespace(), selection.labelSelector(), version);
        connection = response.body();
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            if (response.statusCode() != 200) {
                version = NO_VERSION;
                return;
            }
            for (String line = lines.readLine(); line != null && closing.getCount() > 0; line = lines.readLine()) {
                JsonNode event = Json.mapper().readTree(line);
                String type = event.path("type").asText();
                if (type.equals("ERROR")) {
                    version = NO_VERSION;
                    return;
                }
                if (!type.equals("BOOKMARK")) {
                    report(type, event.path("object"));
                }
                version = versionOf(event.path("object"));
            }
        }
    }

    private void report(String type, JsonNode object) {
        RecordedChange change = change(type, object);
        if (change.isDeletion()) {
            objects.remove(change.key());
        } else {
            objects.put(change.key(), object);
        }
        sink.accept(change);
    }

    private RecordedChange change(String type, JsonNode object) {
        return new RecordedChange(view.cluster(), System.nanoTime(), type, object);
    }

    private static String versionOf(JsonNode object) {
        return object.at("/metadata/resourceVersion").asText();
    }

    /**
     * Closes the current connection, so that the watcher opens a new one. After packets were dropped silently, an old
     * connection may hang for minutes.
     */
    public void reconnect() {
        InputStream body = connection;
        if (body != null) {
            try {
                body.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    @Override
    public void close() {
        closing.countDown();
        thread.interrupt();
        reconnect();
    }
}
