package io.qonnect.testbed.kubernetes;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records all changes of some objects in order, with their arrival times. */
public final class WatchRecorder implements AutoCloseable {
    private final List<RecordedChange> history = new CopyOnWriteArrayList<>();
    private final ListWatcher watcher;

    WatchRecorder(ClusterApiClient view, ListWatcher.Selection selection) {
        watcher = new ListWatcher(view, selection, ListWatcher.Recovery.RESUME, history::add);
        watcher.start();
    }

    /** Returns a copy of all changes so far, oldest first. */
    public List<RecordedChange> history() {
        return List.copyOf(history);
    }

    @Override
    public void close() {
        watcher.close();
    }
}
