package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DryRunResultTest {
    private static final AppKey SHOP = AppKey.parse("shop");

    @Test
    void countsMovesStartsEndsAndUnplaced() {
        Decision before = decision(
                List.of(copy("db", "edge-1"), copy("old", "edge-1"), copy("web", "fog-1")),
                List.of(choice("db", "edge-1"), choice("old", "edge-1"), choice("web", "fog-1")),
                List.of());
        Decision after = decision(
                List.of(copy("db", "edge-1"), copy("web", "fog-1"), copy("web", "fog-2")),
                List.of(choice("db", "edge-1"), choice("new", "fog-2"), choice("web", "fog-2")),
                List.of(PendingComponent.of("db", Map.of("Cordoned", 1), "db fits nowhere now.")));

        DryRunResult dryRun = DryRunResult.of(Optional.of(before), after, sheet("web", "new", "db"));
        assertThat(dryRun.places())
                .containsExactly(
                        new DryRunResult.Place("web", "fog-1", "fog-2", null, null),
                        new DryRunResult.Place("new", null, "fog-2", null, null),
                        new DryRunResult.Place("db", "edge-1", "edge-1", null, null),
                        new DryRunResult.Place("old", "edge-1", null, null, null));
        assertThat(DryRunFormatter.text(dryRun))
                .startsWith("Of 4 components of shop, 1 would move, 1 would start, 1 would end.\n")
                .contains("web         fog-1    fog-2\n", "new         -        fog-2\n", "\nweb goes to fog-2.\n")
                .endsWith("db goes to edge-1.\ndb fits nowhere now.\n");
    }

    @Test
    void leavesOutComponentThatEndedBefore() {
        Copy old = copy("old", "edge-1");
        Copy ended = Copy.builder("old", "edge-1", CopyState.Retired, old.stamp())
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .wasAvailable(true)
                .reason("no wish names it")
                .build();
        Decision before = decision(List.of(ended, copy("web", "fog-1")), List.of(choice("web", "fog-1")), List.of());

        assertThat(DryRunResult.of(Optional.of(before), before, sheet("web")).places())
                .containsExactly(new DryRunResult.Place("web", "fog-1", "fog-1", null, null));
    }

    @Test
    void describesNewApplication() {
        Decision after = decision(
                List.of(copy("web", "fog-1")),
                List.of(choice("web", "fog-1")),
                List.of(PendingComponent.of("db", Map.of("InsufficientCapacity", 1), "db fits nowhere now.")));

        ComponentScores web = ComponentScores.withoutOffers("web", List.of(), 0, Map.of(), List.of());
        ComponentScores db = ComponentScores.withoutOffers(
                "db",
                List.of(),
                0,
                Map.of("InsufficientCapacity", 1),
                List.of(new ClusterRejection("fog-1", "InsufficientCapacity", "fog-1 has no room for db.")));
        ScoreSheet sheet = TestRecords.sheet(SHOP, 2, 0, RankingAlgorithm.Borda, false, List.of(web, db));
        assertThat(DryRunFormatter.text(DryRunResult.of(Optional.empty(), after, sheet)))
                .startsWith("Of 2 components of shop, 1 would start, 1 would find no place.\n")
                .endsWith("db fits nowhere now.\n  1 cluster has no room: fog-1.\n    fog-1 has no room for db.\n");
        assertThat(DryRunFormatter.text(DryRunResult.of(Optional.of(after), after, sheet("web"))))
                .startsWith("Of 1 component of shop, none would move.\n");
    }

    @Test
    void showsNumberOfBrokenPreferredLimits() {
        ComponentScores scores = ComponentScores.withoutOffers(
                "web",
                List.of(
                        TestRecords.candidate("fog-1", 0.5, 0, List.of()),
                        new CandidateCluster("fog-2", 1, 0, List.of(), 2)),
                2,
                Map.of(),
                List.of());
        ScoreSheet sheet = TestRecords.sheet(SHOP, 2, 0, RankingAlgorithm.Borda, false, List.of(scores));
        Decision decision = decision(List.of(copy("web", "fog-1")), List.of(choice("web", "fog-1")), List.of());

        assertThat(PlacementExplanationFormatter.text(
                        DryRunResult.of(Optional.empty(), decision, sheet).explanation()))
                .contains("CLUSTER   TOTAL   LIMITS BROKEN\n", "* fog-1   0.500   0\n", "fog-2   1.000   2\n");
    }

    private static Decision decision(List<Copy> copies, List<ClusterChoice> choices, List<PendingComponent> pending) {
        return Decision.change(new Stamp(1, 1), "t", "qonnect", Instant.EPOCH, "lead")
                .application(SHOP)
                .generation(1)
                .copies(copies)
                .pending(pending)
                .choices(choices)
                .build();
    }

    private static ClusterChoice choice(String component, String cluster) {
        return TestRecords.choice(component, cluster, null, 1, List.of(component + " goes to " + cluster + "."));
    }

    private static ScoreSheet sheet(String... components) {
        return TestRecords.sheet(
                SHOP,
                2,
                0,
                RankingAlgorithm.Borda,
                false,
                Stream.of(components)
                        .map(c -> ComponentScores.withoutOffers(c, List.of(), 0, Map.of(), List.of()))
                        .toList());
    }

    private static Copy copy(String component, String cluster) {
        return Copy.builder(component, cluster, CopyState.Serving, new Stamp(1, 1))
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .wasAvailable(true)
                .build();
    }
}
