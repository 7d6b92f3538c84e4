package io.qonnect.planner.selection;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.planner.capacity.Fit;
import io.qonnect.planner.capacity.FreeCapacity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the choice between two clusters: {@code grows} has no node but may add nodes, and {@code room} has a free node.
 */
class ClusterSelectorTest {
    private static final Resources POD = new Resources(1_000, 1, 0, 1);
    private static final ComponentSpec WEB =
            ComponentSpec.builder("web", 1, POD).build();

    private final RemainingCapacity room = new RemainingCapacity(new ClusterAvailability() {
        @Override
        public @Nullable ExclusionReason closed(String cluster) {
            return null;
        }

        @Override
        public @Nullable ExclusionReason missingRequirement(String cluster, ComponentSpec component) {
            return null;
        }

        @Override
        public FreeCapacity free(String cluster, String component) {
            return cluster.equals("grows")
                    ? FreeCapacity.of(
                            List.of(),
                            ClusterRegistration.builder(cluster, Tier.cloud)
                                    .elastic(new NodeAutoscalingLimits("8", "8", null, null))
                                    .build(),
                            ClusterClasses.UNKNOWN)
                    : FreeCapacity.of(
                            List.of(NodeReport.builder("n")
                                    .allocatable(POD.times(2))
                                    .requested(Resources.ZERO)
                                    .build()),
                            null,
                            ClusterClasses.UNKNOWN);
        }
    });

    private SelectionResult place(CandidateCluster... candidates) {
        ComponentScores scores =
                ComponentScores.withoutOffers("web", List.of(candidates), candidates.length, Map.of(), List.of());
        return new ClusterSelector(WEB, scores, room, new FailedPlacementAttempts(Map.of(), Set.of()), 5)
                .place(false, false);
    }

    private static CandidateCluster candidate(String cluster, double total, int tierRank) {
        return TestRecords.candidate(cluster, total, tierRank, List.of());
    }

    @Test
    void prefersExistingNodeAmongEqualClusters() {
        SelectionResult pick = place(candidate("grows", 0.5, 0), candidate("room", 0.5, 0));
        assertThat(pick.cluster()).isEqualTo("room");
        assertThat(pick.start()).isEqualTo(Fit.Start.Now);
        assertThat(pick.refused())
                .isEqualTo(Map.of("grows", "grows would have to add a node, and room is as good and has room now"));
    }

    @Test
    void choosesBetterClusterThatMustAddNode() {
        SelectionResult better = place(candidate("grows", 0.6, 0), candidate("room", 0.5, 0));
        assertThat(better.cluster()).isEqualTo("grows");
        assertThat(better.start()).isEqualTo(Fit.Start.AfterNewNode);
        assertThat(place(candidate("grows", 0.5, 0), candidate("room", 0.5, 1)).cluster())
                .isEqualTo("grows");
    }

    @Test
    void countsCapacityTakenByOtherComponents() {
        room.take("room", WEB.withReplicas(2));
        assertThat(place(candidate("grows", 0.5, 0), candidate("room", 0.5, 0)).cluster())
                .isEqualTo("grows");
    }

    @Test
    void aMoveCarriesItsProposalUnlessTheApplicationHasChanged() {
        MoveProposals.Offer proposal = new MoveProposals.Offer("room", 31, null, null);
        ComponentScores scores = ComponentScores.withoutOffers(
                        "web", List.of(candidate("room", 0.9, 0), candidate("here", 0.1, 0)), 2, Map.of(), List.of())
                .with(new MoveProposals("here", List.of(proposal), null));
        ClusterSelector selector =
                new ClusterSelector(WEB, scores, room, new FailedPlacementAttempts(Map.of(), Set.of()), 5);

        assertThat(selector.keep(new CurrentPlacement("here", POD, 1, true, false, null))
                        .proposal())
                .isEqualTo(proposal);
        assertThat(selector.keep(new CurrentPlacement("here", POD, 1, true, true, null)))
                .returns("room", SelectionResult::cluster)
                .returns(null, SelectionResult::proposal);
    }
}
