package io.qonnect.client.install;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.kb.cluster.ClusterRegistration;
import java.util.Collection;

/** Keeps one cluster from joining under two names, and two clusters from sharing a name. */
public final class ClusterIdentity {
    /** The label of a registration with the uid of the cluster's namespace {@code kube-system}. */
    public static final String LABEL = "qonnect.io/cluster-uid";

    private ClusterIdentity() {}

    /** Fails if the name or the cluster is taken. {@code ownsName} means that the cluster has the agent of that name, or is to replace it. */
    public static void requireUnique(
            String name, String uid, boolean ownsName, Collection<ClusterRegistration> members) {
        for (ClusterRegistration member : members) {
            boolean isSameCluster = uid.equals(member.labels().get(LABEL));
            if (member.name().equals(name)) {
                ClusterRegistrationEditor.requireNotRevoked(member);
                if (member.forgotten()) {
                    throw RequestFailed.refused(name + " was given up. Let its replacement join with a new name.");
                }
                if (!isSameCluster && !ownsName) {
                    throw RequestFailed.refused(
                            name
                                    + " is a member already, and may be another cluster. Choose another name, or add --renew if this cluster is that member or replaces it.");
                }
            } else if (isSameCluster && !member.forgotten()) {
                throw RequestFailed.refused(
                        "This cluster has joined as " + member.name() + ". Use that name, or check --kube-context.");
            }
        }
    }
}
