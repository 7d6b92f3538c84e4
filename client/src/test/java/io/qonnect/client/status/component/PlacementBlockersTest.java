package io.qonnect.client.status.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlacementBlockersTest {
    @Test
    void includesFailuresInSingleClusters() {
        PendingComponent front =
                PendingComponent.of("front", Map.of("RepeatedlyFailed", 3), "front failed 3 times and is left alone");
        Map<String, Map<String, String>> failures = Map.of(
                "front", Map.of("a", "no image", "b", "no image", "c", "no image"), "back", Map.of("a", "no image"));

        assertThat(PlacementBlockers.failureMessages(decision(List.of(front), failures)))
                .containsExactly(front.message(), "back in a: no image");
        assertThat(PlacementBlockers.failureMessages(decision(List.of(), Map.of())))
                .isEmpty();
    }

    @Test
    void includesWhatMissedServiceLevelsHoldBack() {
        TrialMove over = new TrialMove(TrialMove.Phase.Over, "a", Map.of(), List.of(), Map.of());
        Decision decision = Decision.change(new Stamp(5, 1), "term", "qonnect", Instant.EPOCH, "lead-1")
                .application(AppKey.parse("shop"))
                .generation(1)
                .trials(Map.of(
                        "armed", over,
                        "back", over.withSlow(Map.of("a", Instant.EPOCH)),
                        "front", over.then(TrialMove.Phase.NoBetter, "no better")))
                .build();

        assertThat(PlacementBlockers.failureMessages(decision))
                .containsExactly(
                        "back in a: it missed its service level there",
                        "front missed its service level, and is not moved for it again");
    }

    private static Decision decision(List<PendingComponent> pending, Map<String, Map<String, String>> failures) {
        return Decision.change(new Stamp(5, 1), "term", "qonnect", Instant.EPOCH, "lead-1")
                .application(AppKey.parse("shop"))
                .generation(1)
                .pending(pending)
                .failures(failures)
                .build();
    }
}
