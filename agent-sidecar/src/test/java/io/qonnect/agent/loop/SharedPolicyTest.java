package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.delete;
import static io.qonnect.agent.loop.Manifests.deployment;
import static io.qonnect.agent.loop.Manifests.moveAway;
import static io.qonnect.agent.loop.Manifests.object;
import static io.qonnect.agent.loop.Manifests.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests policies and autoscalers that one component lists and another one's pods need. */
class SharedPolicyTest {
    private static final ComponentKey LISTER = ComponentKey.parse("shop/shop/policies");
    private static final ObjectNode POLICY = object("networking.k8s.io/v1", "NetworkPolicy", "deny", "");
    private static final ObjectNode SCALER = object(
            "keda.sh/v1alpha1", "ScaledObject", "web", "spec: {minReplicaCount: 1, scaleTargetRef: {name: web}}");
    private static final ObjectNode DEPLOYMENT = deployment("web", "");
    private static final Command SHARING = run(1).withObjects(List.of(DEPLOYMENT), List.of(POLICY, SCALER), List.of());

    private final WatchedCluster cluster = new WatchedCluster();

    @Test
    void appliesAPolicyBeforeThePodsAndAnAutoscalerAfterThem() {
        cluster.send(SHARING);

        assertThat(cluster.api.writes())
                .containsSubsequence(
                        "apply NetworkPolicy shop/deny", "apply Deployment shop/web", "apply ScaledObject shop/web");
    }

    @Test
    void bothComponentsStayAvailableAndTheLastOneRemovesThePolicy() {
        cluster.send(SHARING);
        cluster.becomeReady(DEPLOYMENT);

        cluster.send(run(LISTER, 2, 1, POLICY, SCALER));
        assertThat(List.of(cluster.report(), cluster.report(LISTER)))
                .allMatch(report -> report.condition() == CopyCondition.Available);

        cluster.send(delete(LISTER, 3));
        assertThat(cluster.has(POLICY)).isTrue();
        cluster.send(moveAway(4));
        assertThat(cluster.has(POLICY)).isFalse();
    }

    @Test
    void aCommandWithoutObjectsIsAvailable() {
        cluster.send(run(1));

        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Available);
    }
}
