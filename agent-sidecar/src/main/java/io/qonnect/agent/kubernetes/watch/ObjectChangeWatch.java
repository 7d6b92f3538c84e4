package io.qonnect.agent.kubernetes.watch;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import java.util.List;
import java.util.function.Function;

/**
 * Calls a listener whenever one object may have changed, so that the listener need not poll the object. The end of the
 * connection counts as a possible change, too.
 */
public final class ObjectChangeWatch implements AutoCloseable {

    private final ListWatch<JsonNode> watch;
    private final Thread thread;
    private final Runnable listener;
    private volatile boolean connected;

    /**
     * Creates the watch without starting it.
     *
     * @param http client whose timeout is longer than a watch
     * @param collection path of the object's collection
     */
    public ObjectChangeWatch(KubeHttpClient http, String collection, String name, Runnable listener) {
        this.listener = listener;
        watch = new ListWatch<>(
                http, collection + "?fieldSelector=metadata.name%3D" + name, Function.identity(), new ChangeSink());
        thread = new Thread(watch, "watch");
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Returns whether changes are delivered now. They are not if the server is down or forbids the watch. */
    public boolean isConnected() {
        return connected;
    }

    @Override
    public void close() {
        watch.close();
        thread.interrupt();
    }

    private final class ChangeSink implements ListWatch.Sink<JsonNode> {

        @Override
        public void listed(List<JsonNode> items) {
            listener.run();
        }

        @Override
        public void changed(JsonNode item) {
            listener.run();
        }

        @Override
        public void deleted(JsonNode item, long version) {
            listener.run();
        }

        @Override
        public void clusterRestored() {
            listener.run();
        }

        @Override
        public void connectionChanged(boolean now) {
            connected = now;
            listener.run();
        }
    }
}
