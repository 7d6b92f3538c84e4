package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObservedComponentHealth;
import io.qonnect.kb.report.CopyCondition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the conditions that the agent derives while Camel K 2.10 starts an integration and its pod. */
class CamelStartTest {
    private static final String PLAIN = "containers: [{name: integration}]";
    private static final String PROBED = "containers: [{name: integration, readinessProbe: {httpGet: {port: 8080}}}]";
    private static final String RUNS =
            "phase: Running, containerStatuses: [{name: integration, state: {running: {startedAt: '2026-01-01T10:00:00Z'}}}]";
    private static final String READY =
            RUNS + ", conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T10:00:00Z'}]";

    private final ClusterFixture cluster = new ClusterFixture();

    private ObservedComponentHealth integration(String phase, int replicas, String ready, String reason) {
        return cluster.object(
                        "camel.apache.org/v1",
                        "Integration",
                        "phase: " + phase + ", replicas: " + replicas + ", conditions: [{type: Ready, status: '" + ready
                                + "', reason: " + reason + ", message: '1/1 pods are not ready'}]")
                .verdict();
    }

    /**
     * No watch event marks the moment when a pod becomes stable, so the agent has to schedule a recheck. The agent does
     * that only for components whose pods all count as ready.
     */
    @Test
    void countsAPodWithoutAProbeAsReadyBeforeItIsStable() {
        cluster.camelPod(PLAIN, READY);

        assertThat(integration("Running", 1, "True", "DeploymentReady"))
                .isEqualTo(new ObservedComponentHealth(CopyCondition.Progressing, true, 1, 1, null));
        assertThat(cluster.at(4).verdict().condition()).isEqualTo(CopyCondition.Available);
    }

    @Test
    void waitsWhileTheOperatorsProbeOfAStartingPodFails() {
        cluster.camelPod(PROBED, RUNS);
        assertThat(integration("Running", 1, "False", "DeploymentProgressing").condition())
                .isEqualTo(CopyCondition.Progressing);
        assertThat(integration("Error", 1, "False", "RuntimeNotReady").condition())
                .isEqualTo(CopyCondition.Progressing);

        cluster.camelPod(PROBED, READY);
        assertThat(integration("Running", 1, "True", "DeploymentReady").condition())
                .isEqualTo(CopyCondition.Available);
    }

    @ParameterizedTest
    @CsvSource({"1, 20s, Progressing", "5, 2m40s, Failed"})
    void judgesACrashingPodLikeThatOfADeployment(int restarts, String backOff, CopyCondition condition) {
        cluster.camelPod(
                PROBED,
                "phase: Running, containerStatuses: [{name: integration, restartCount: " + restarts
                        + ", lastState: {terminated: {exitCode: 1, reason: Error}}, state: {waiting: {reason: CrashLoopBackOff, message: 'back-off "
                        + backOff + " restarting failed container'}}}]");

        ObservedComponentHealth verdict = integration("Error", 1, "False", "Error");

        assertThat(verdict.condition()).isEqualTo(condition);
        assertThat(verdict.issue()).extracting(HealthIssue::reason).isEqualTo("CrashLoopBackOff");
    }

    @Test
    void failsAtOnceWithAnUnknownComponent() {
        assertThat(integration("Error", 0, "False", "InitializationFailed").condition())
                .isEqualTo(CopyCondition.Failed);
    }
}
