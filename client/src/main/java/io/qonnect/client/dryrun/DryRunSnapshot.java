package io.qonnect.client.dryrun;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.dryrun.simulation.ClusterRecords;
import io.qonnect.client.dryrun.simulation.DryRunInput;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.topic.Topics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of a federation that a dry run needs. The state is immutable, so a dry run can continue while the
 * underlying view changes.
 *
 * @param situation the clusters, accepted applications and current placement decisions
 * @param complete false = the decision log has records that only a newer version of QONNECT understands
 */
public record DryRunSnapshot(DryRunInput situation, boolean complete) {
    private static final Set<String> TOPICS =
            Set.of(Topics.APPLICATIONS, Topics.CLUSTERS, Topics.CLUSTER_PROFILES, Topics.DECISIONS);

    /** Creates the state from a view. Only references are copied; nothing is computed. */
    public static DryRunSnapshot of(FederationView view) {
        DecisionLogReducer reducer = view.decisionState();
        return new DryRunSnapshot(
                new DryRunInput(
                        reducer.systemId().orElse("qonnect"),
                        reducer.epoch(),
                        view.clusterRecords(),
                        view.wishes(),
                        reducer.decisions(),
                        Set.of()),
                !reducer.isBehind());
    }

    /** Whether a dry run needs the records of a topic in its view. */
    public static boolean reads(String topic) {
        return TOPICS.contains(topic) || Topics.clusterOfReports(topic).isPresent();
    }

    /** Returns the registered clusters by name. */
    public Map<String, ClusterRecords> members() {
        Map<String, ClusterRecords> members = new TreeMap<>(situation.clusters());
        members.values().removeIf(cluster -> cluster.registration() == null);
        return members;
    }

    /** Fails with a {@link RequestFailed} if no dry run is possible. */
    public void requireUsable() {
        if (members().isEmpty()) {
            throw RequestFailed.notAccepted("No cluster has joined yet, so nothing can be placed.");
        }
        if (!complete) {
            throw RequestFailed.notAccepted("The lead has made decisions that only a newer version understands."
                    + " Use the version of the lead for dry runs.");
        }
    }
}
