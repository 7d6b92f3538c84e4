package io.qonnect.planner.joint;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.HostAndPort;
import io.qonnect.kb.score.Candidate;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.selection.CurrentPlace;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A component in a joint choice.
 *
 * @param scores the clusters to choose from
 * @param failed clusters on which it failed or was slow
 * @param present where it is, with any reason why it must leave; null = nowhere
 * @param freedom for what it may leave that place
 * @param heard whether all that its present cluster has measured is known
 * @param favourite cluster that comes before all others if it has to leave; null = none
 */
public record Member(
        ComponentSpec component,
        ComponentScores scores,
        Set<String> failed,
        @Nullable CurrentPlace present,
        Freedom freedom,
        boolean heard,
        @Nullable String favourite) {

    /** For what a component may leave its cluster. Each includes those before it. */
    public enum Freedom {
        /** For nothing. */
        None,
        /** For a reason of its own, such as a drain. */
        IfItMust,
        /** To keep a Required limit of a connection. */
        ForLimits,
        /** For a gain of the application that is worth a move. */
        ForOffers,
        /** For a better score, as after a new wish. */
        ForScore;

        boolean includes(Freedom other) {
            return compareTo(other) >= 0;
        }
    }

    /** Returns an address as a member that needs no room and never leaves its place, which has the address as its name. */
    public static Member at(String address) {
        return new Member(
                new ComponentSpec(address, List.of(), 0, Resources.ZERO, ClusterAffinity.ANY, List.of(), List.of()),
                new ComponentScores(address, List.of(), 0, Map.of(), List.of()),
                Set.of(),
                new CurrentPlace(address, Resources.ZERO, 0, false, false, null),
                Freedom.None,
                true,
                null);
    }

    boolean isAddress() {
        return HostAndPort.is(name());
    }

    String name() {
        return component.name();
    }

    boolean isIn(String cluster) {
        return present != null && present.cluster().equals(cluster);
    }

    /** Returns why it must leave its cluster; null = it need not, or has none. */
    @Nullable
    String mustLeave() {
        return present == null ? null : present.leave();
    }

    /** Returns the entry of its sheet for a cluster; null = the cluster is not listed. */
    @Nullable
    Candidate candidate(String cluster) {
        return scores.candidates().stream()
                .filter(c -> c.cluster().equals(cluster))
                .findFirst()
                .orElse(null);
    }
}
