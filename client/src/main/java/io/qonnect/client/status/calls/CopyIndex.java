package io.qonnect.client.status.calls;

import io.qonnect.client.status.component.HealthAssessor;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Answers questions about an application's copies without searching them again for each of many callers. Not thread safe. */
final class CopyIndex {
    private final FederationView view;
    private final AppKey application;
    private final Map<String, Map<String, Copy>> byComponentAndCluster = new HashMap<>();
    private final Map<String, Boolean> down = new HashMap<>();

    CopyIndex(FederationView view, AppKey application, Decision decision) {
        this.view = view;
        this.application = application;
        decision.copies()
                .forEach(copy -> byComponentAndCluster
                        .computeIfAbsent(copy.component(), any -> new TreeMap<>())
                        .put(copy.cluster(), copy));
    }

    /** Returns the copies of a component by their clusters. */
    Map<String, Copy> of(String component) {
        return byComponentAndCluster.getOrDefault(component, Map.of());
    }

    /** Whether a component has a copy in a cluster that is meant to run. */
    boolean runsIn(String component, String cluster) {
        Copy copy = of(component).get(cluster);
        return copy != null && copy.state().runs();
    }

    /** Whether no pod of a component answers, for another reason than its first start. */
    boolean isDown(String component) {
        return down.computeIfAbsent(component, name -> HealthAssessor.isDown(view, application.component(name)));
    }
}
