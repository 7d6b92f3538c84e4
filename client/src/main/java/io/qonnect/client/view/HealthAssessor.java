package io.qonnect.client.view;

import io.qonnect.client.health.Health;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.planner.status.ComponentHealth;
import io.qonnect.planner.status.ComponentProgress;
import java.util.List;

/** Adds the time and the words to the health of a component, and sums up the health of an application. */
final class HealthAssessor {
    private HealthAssessor() {}

    static Health ofComponent(FederationView view, ComponentKey key, ComponentProgress progress) {
        Decision decision = view.decisionState().decision(key.application()).orElse(null);
        ComponentHealth health = ComponentHealth.of(
                progress,
                decision,
                key.component(),
                cluster -> view.report(cluster, key).orElse(null),
                cluster -> view.silences().of(cluster).isPresent());
        return Health.of(health.cause(), null, null);
    }

    static Health ofApplication(List<ComponentStatus> components, List<String> failingCalls) {
        return components.stream()
                .map(ComponentStatus::health)
                .min(Health.WORST_FIRST)
                .orElse(Health.UP);
    }
}
