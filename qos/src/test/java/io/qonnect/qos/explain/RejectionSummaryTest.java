package io.qonnect.qos.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.qos.filter.RejectionCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RejectionSummaryTest {
    @Test
    void whatAnOperatorCanChangeComesFirstHoweverFewClustersItConcerns() {
        assertThat(RejectionSummary.of(Map.of("TierMismatch", 68, "NotReady", 3, "Cordoned", 1))
                        .text())
                .isEqualTo("1 cluster is cordoned, 3 are not ready, 68 are in another tier");
    }

    @Test
    void codesOfANewerVersionAreCountedTogetherAndNotShown() {
        assertThat(RejectionSummary.of(Map.of("TooHot", 1, "TooCold", 2, "NotReady", 0))
                        .text())
                .isEqualTo("3 clusters are ruled out for other reasons");
    }

    @Test
    void everyCodeOfAFilterHasWords() {
        assertThat(RejectionCode.values()).noneMatch(code -> RejectionKind.of(code.text()) == RejectionKind.OTHER);
    }

    @Test
    void aPendingComponentIsExplainedByItsCodesOnlyIfTheyCountClusters() {
        var nowhere = PendingComponent.of("web", Map.of("TierMismatch", 6), "web fits nowhere now: 6 TierMismatch.");
        var failed =
                PendingComponent.of("web", Map.of(PendingReason.REPEATEDLY_FAILED.code(), 3), "web failed 3 times.");

        assertThat(RejectionSummary.whyPending(nowhere)).isEqualTo("6 clusters are in another tier");
        assertThat(RejectionSummary.whyPending(failed)).isEqualTo("web failed 3 times");
    }
}
