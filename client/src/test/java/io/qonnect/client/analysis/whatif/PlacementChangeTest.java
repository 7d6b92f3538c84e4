package io.qonnect.client.analysis.whatif;

import static io.qonnect.client.analysis.whatif.SettledFederation.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class PlacementChangeTest {
    private static final AppKey SHOP = AppKey.parse("team/shop");

    private final SettledFederation federation = new SettledFederation()
            .cluster("fog-1", Tier.fog, 10, "price=1 EUR/h", "carbon=100 g/kWh", "power=100 W")
            .cluster("edge-1", Tier.edge, 10, "price=2 EUR/h")
            .application("team/shop", 2, "")
            .settle();

    private void assertRefused(WhatIfQuestion question, String words) {
        assertThatThrownBy(() -> WhatIfEvaluator.answer(federation.state(), question, NOW))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining(words);
    }

    private void assertRefused(PlacementChange change, String words) {
        assertRefused(WhatIfQuestion.NONE.withPlacements(List.of(change)), words);
    }

    @Test
    void aWrongChangeIsRefusedWithWhatIsAllowed() {
        assertRefused(PlacementChange.ofTiers(SHOP, List.of("wep"), List.of("any")), "Did you mean web?");
        assertRefused(PlacementChange.ofTiers(SHOP, List.of(), List.of("any", "fog")), "they must be any, or some of");
        assertRefused(PlacementChange.ofTiers(SHOP, List.of(), List.of("fog", "fog")), "each once");
        assertRefused(PlacementChange.ofTiers(SHOP, List.of(), List.of()), "changes nothing");
        assertRefused(PlacementChange.withoutConstraint(SHOP, "latency"), "has no constraint on");
        assertRefused(PlacementChange.withoutAffinity(AppKey.parse("team/none"), List.of()), "There is no application");
        assertRefused(WhatIfQuestion.draining("fog-1").withUncordoned(List.of("fog-1")), "both opens and closes");
    }

    @Test
    void weightsAndTiersOfOneApplicationChangeTogether() {
        WhatIfQuestion question = WhatIfQuestion.of(new WhatIfQuestion.Weights("team/shop", Map.of("carbon", 1.0)))
                .withPlacements(List.of(PlacementChange.ofTiers(SHOP, List.of(), List.of("edge"))));

        WhatIfAnswer answer = WhatIfEvaluator.answer(federation.state(), question, NOW);

        assertThat(answer.moves()).extracting(WhatIfAnswer.Move::to).containsExactly("edge-1");
        assertThat(answer.commands()).hasSize(2);
    }

    @Test
    void thePreviewOfAVersionLeavesOutWhatIsKnownOnOneSideOnly() {
        DryRunSnapshot state = federation.state();

        ConsumptionEstimator.Comparison perHour = ConsumptionEstimator.compare(
                state,
                Objects.requireNonNull(state.situation().wishes().get(SHOP)),
                List.of(new DryRunResult.Place("web", "fog-1", "edge-1", null, null)),
                NOW);

        assertThat(perHour.after().money().get("EUR"))
                .isPositive()
                .isCloseTo(2 * Objects.requireNonNull(perHour.before().money().get("EUR")), within(1e-9));
        assertThat(perHour.before().grams()).isNull();
    }
}
