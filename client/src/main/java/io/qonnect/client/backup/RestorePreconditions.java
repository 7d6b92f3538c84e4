package io.qonnect.client.backup;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.Stamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Lists the conditions that a restore still waits for. An application must not be published before the cluster that
 * runs it has reported, or the application would be started a second time elsewhere.
 */
public final class RestorePreconditions {
    private RestorePreconditions() {}

    /**
     * Returns one sentence for each condition that does not hold yet; empty = the applications can be published.
     *
     * @param clusters the clusters whose reports are needed
     */
    public static List<String> unmet(FederationView view, Collection<String> clusters) {
        List<String> open = new ArrayList<>();
        List<String> silent =
                clusters.stream().filter(cluster -> !hasReported(view, cluster)).toList();
        if (!silent.isEmpty()) {
            open.add("waiting for Streams and the agents of " + String.join(", ", silent));
        }
        Stamp obeyed = view.highestReferencedStamp().stamp();
        Stamp newest = view.decisionState().last();
        if (view.terms().isEmpty()) {
            open.add("waiting for a lead");
        } else if (obeyed.isAbove(newest)) {
            open.add(
                    "the lead is at decision " + newest.text() + ", and agents follow only those after " + obeyed.text()
                            + ". If this lasts, etcd is new too, so run adopt-etcd (docs/tasks/restore.md#etcd-is-lost)");
        }
        return open;
    }

    private static boolean hasReported(FederationView view, String cluster) {
        ClusterProfile profile = view.profiles().get(cluster);
        return profile != null && profile.ready() && view.heartbeat(cluster).isPresent();
    }

    /**
     * Returns the clusters to wait for. Clusters that were revoked or removed with {@code --forget} are left out, because no report of theirs counts.
     */
    public static List<String> awaitedClusters(Backup backup, List<String> without) {
        List<String> names =
                backup.clusters().stream().map(ClusterRegistration::name).toList();
        without.stream().filter(name -> !names.contains(name)).findFirst().ifPresent(name -> {
            throw RequestFailed.usage(
                    "--without is \"" + name + "\"; the backup has " + String.join(", ", names) + ".");
        });
        return backup.clusters().stream()
                .filter(cluster -> !cluster.forgotten() && !cluster.revoked() && !without.contains(cluster.name()))
                .map(ClusterRegistration::name)
                .toList();
    }
}
