package io.qonnect.admission.change;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses a version that removes {@code data} and also rules out a cluster by name, as a rollback to the time before a move does.
 * Without {@code data} that gives the data up, and the component would start on the old claims that the move has left behind.
 */
final class DataRemovalCheck {
    private DataRemovalCheck() {}

    static List<Problem> problems(ApplicationSpec before, ApplicationSpec after) {
        return before.components().stream()
                .filter(old -> old.data() != null)
                .filter(old -> after.component(old.name())
                        .filter(next -> next.data() == null
                                && narrows(
                                        old.affinity().asWritten(),
                                        next.affinity().asWritten()))
                        .isPresent())
                .map(old -> problem(old.name()))
                .toList();
    }

    /** Whether an affinity rules out a name that an earlier one allows. */
    private static boolean narrows(ClusterAffinity before, ClusterAffinity after) {
        return (before.clusterNames().isEmpty() && !after.clusterNames().isEmpty())
                || Stream.concat(before.clusterNames().stream(), after.exclude().stream())
                        .anyMatch(cluster -> before.allows(cluster) && !after.allows(cluster));
    }

    private static Problem problem(String component) {
        return Problem.atPath(
                ErrorCodes.CANNOT_MOVE_DATA,
                "component " + component,
                "loses data, and also a cluster to which its data may have moved, so it could start on old or empty PVCs",
                "a version that removes data allows every cluster that the version in force allows by name",
                "Keep data in this version, and remove it once the data has arrived. To give the data up, remove data first, and change the clusters in the next version");
    }
}
