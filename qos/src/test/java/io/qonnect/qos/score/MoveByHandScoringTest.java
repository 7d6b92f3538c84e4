package io.qonnect.qos.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MoveByHandScoringTest {
    private final ScoreCore core = new ScoreCore();

    /** Returns the best cluster of the sheet that Score publishes next, without being asked for one. */
    private String best() {
        return core.scoreNext()
                .orElseThrow()
                .component("details")
                .orElseThrow()
                .candidates()
                .get(0)
                .cluster();
    }

    @Test
    void theChosenClusterRanksFirstWheneverItIsReady() {
        PaperTestbed.profiles().forEach(core::putProfile);
        ClusterProfile chosen = core.profileOf("fog-performance").orElseThrow();
        ApplicationSpec spec = new SpecBuilder()
                .component(Bookinfo.component("details", Tier.fog))
                .only(Objective.energy)
                .build();
        core.putWish(new Application(Bookinfo.KEY, spec.withMovesByHand(Map.of("details", chosen.cluster()))).wish(1));
        core.place(Bookinfo.KEY.component("details"), Set.of(chosen.cluster()), null);
        assertThat(best()).isEqualTo(chosen.cluster());

        core.putProfile(chosen.withReady(false));
        core.place(Bookinfo.KEY.component("details"), Set.of("fog-energy"), null);
        assertThat(best()).isEqualTo("fog-energy");

        core.putProfile(chosen);
        assertThat(best()).isEqualTo(chosen.cluster());
    }
}
