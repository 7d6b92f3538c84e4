package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.SiteChanges;
import io.qonnect.client.changes.dryrun.WavePlan;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how explanations, dry runs and what-if answers show numbered slots and sites. */
class SpreadPreviewFormatterTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final SiteChanges ONE_MORE = new SiteChanges(
            49,
            50,
            List.of(new SiteChanges.Group(SiteChanges.Kind.Starts, List.of("kiel"), "1 site would get a copy: kiel.")));

    private static final AppExplanation EXPLANATION = new AppExplanation(
            SHOP,
            1,
            List.of(
                    new AppExplanation.ComponentExplanation(
                            "web",
                            "a",
                            List.of("web has 2 of 3 clusters: a, b."),
                            ComponentScores.withoutOffers(
                                    "web",
                                    List.of(
                                            TestRecords.candidate("a", 1, 0, List.of()),
                                            TestRecords.candidate("b", 0.5, 0, List.of())),
                                    2,
                                    Map.of(),
                                    List.of()),
                            List.of(),
                            List.of(
                                    new AppExplanation.SlotExplanation("1", "a", List.of("Cheapest.")),
                                    new AppExplanation.SlotExplanation("2", "b", List.of("Next.")),
                                    new AppExplanation.SlotExplanation("3", null, List.of("Fits nowhere."))),
                            null),
                    new AppExplanation.ComponentExplanation(
                            "till",
                            "",
                            List.of("till runs at 50 sites."),
                            ComponentScores.withoutOffers(
                                    "till",
                                    List.of(),
                                    50,
                                    Map.of("TierMismatch", 2),
                                    List.of(new ClusterRejection("a", "TierMismatch", ""))),
                            List.of(),
                            List.of(),
                            50)),
            null,
            List.of());

    @Test
    void explainsEachSlotAndCountsSites() {
        assertThat(PlacementExplanationFormatter.text(EXPLANATION)).isEqualTo("""
                web has 2 of 3 clusters: a, b.
                Slot 1, in a:
                  Cheapest.
                Slot 2, in b:
                  Next.
                Slot 3, without a cluster:
                  Fits nowhere.
                  CLUSTER   TOTAL
                  * a       1.000
                  * b       0.500

                till runs at 50 sites.
                  2 clusters are in another tier: a and 1 more.
                """);
    }

    @Test
    void aDryRunHasARowForEachSlotAndOneForAllSites() {
        List<DryRunResult.Place> places = List.of(
                new DryRunResult.Place("web", "a", "a", "1", null),
                new DryRunResult.Place("web", "c", "b", "2", null),
                new DryRunResult.Place("web", null, null, "3", null),
                new DryRunResult.Place("till", null, null, null, ONE_MORE));
        WavePlan waves = new WavePlan("till", List.of(1, 49), "till would get the version in waves.");

        assertThat(DryRunFormatter.text(
                        new DryRunResult(SHOP, places, EXPLANATION, List.of(), List.of(), List.of(waves))))
                .startsWith("""
                        Of 4 places for 2 components of shop, 1 would move, 1 would change sites, 1 would find no place.

                        COMPONENT      NOW        THEN
                        web (slot 1)   a          a
                        web (slot 2)   c          b
                        web (slot 3)   -          -
                        till           49 sites   50 sites
                        """)
                .endsWith(
                        "till runs at 50 sites.\n  1 site would get a copy: kiel.\n\ntill would get the version in waves.\n");
    }

    @Test
    void whatIfCountsComponentsAndListsSlots() {
        WhatIfAnswer answer = new WhatIfAnswer(
                List.of(
                        new WhatIfAnswer.Move(SHOP, "web", "a", "c", "Lost.", "1"),
                        new WhatIfAnswer.Move(SHOP, "web", "b", "d", "Lost.", "2")),
                List.of(new WhatIfAnswer.Unplaced(SHOP, "web", "e", "No zone is left.", "3", List.of("c", "d"))),
                List.of(),
                List.of(),
                EstimatedConsumption.NONE,
                EstimatedConsumption.NONE,
                EstimatedConsumption.NONE,
                List.of(),
                List.of(),
                null,
                List.of(new WhatIfAnswer.Sites(SHOP, "till", ONE_MORE)));

        assertThat(WhatIfAnswerFormatter.text(answer, false))
                .startsWith(
                        "1 component would move. 1 component would find too few clusters. 1 component would change sites.\n")
                .contains(
                        "shop web (slot 3), from e\n    No zone is left. It would go on in c, d.\n",
                        "shop web (slot 2): b -> d\n",
                        "Sites\n  shop till: 49 -> 50 sites\n    1 site would get a copy: kiel.\n");
    }
}
