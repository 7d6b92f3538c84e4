package io.qonnect.client.status.progress;

import io.qonnect.client.store.FederationView;
import java.util.stream.Stream;

/** The progress of a drain for a reader who may not view every namespace. A cluster is not empty only because the reader sees nothing there. */
public final class VisibleDrainProgress {
    private VisibleDrainProgress() {}

    /** Whether the drain waits for a move with data, in any namespace. */
    public static boolean awaitsData(FederationView view, String cluster) {
        return DataMoveActivity.fromCluster(view.withHiddenNamespaces(), cluster);
    }

    /** Returns the outcome for all namespaces, with the sentences of those that the view has. */
    public static OperationProgress of(FederationView view, String cluster) {
        ClusterDrainStatus visible = ClusterDrainStatus.of(view, cluster);
        OperationProgress shown = visible.drainProgress();
        if (view.visibility().showsAll()) {
            return shown;
        }
        ClusterDrainStatus whole = ClusterDrainStatus.of(view.withHiddenNamespaces(), cluster);
        if (whole.lines().size() == visible.lines().size()) {
            return shown;
        }
        return new OperationProgress(
                whole.drainProgress().outcome(),
                Stream.concat(
                                visible.isEmpty() ? Stream.empty() : shown.sentences().stream(),
                                Stream.of(cluster + " still has copies or data of namespaces that you may not view"))
                        .toList(),
                shown.help());
    }
}
