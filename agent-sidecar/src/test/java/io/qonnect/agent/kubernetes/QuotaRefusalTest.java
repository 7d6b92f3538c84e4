package io.qonnect.agent.kubernetes;

import static io.qonnect.agent.kubernetes.ClusterFixture.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObservedComponentHealth;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a component's report says when the quota of its tenant refuses a pod. */
class QuotaRefusalTest {
    private static final String AMOUNTS = "requested: pods=1, used: pods=2, limited: pods=2";
    private static final String REFUSAL = "pods \\\"x-1\\\" is forbidden: exceeded quota: qonnect-tenant, " + AMOUNTS;

    private final ClusterFixture cluster = new ClusterFixture();

    private void assertRefused(String kind) {
        ObservedComponentHealth verdict = cluster.verdict();
        assertThat(verdict.condition()).isEqualTo(CopyCondition.Progressing);
        HealthIssue issue = Objects.requireNonNull(verdict.issue());
        assertThat(issue.reason()).isEqualTo(ComponentReport.TENANT_QUOTA);
        assertThat(issue.message()).startsWith(kind + " shop/x").contains("(" + AMOUNTS + ")");
    }

    private static String replicaFailure(String message) {
        return "{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: \"" + message + "\"}";
    }

    @Test
    void deploymentIsNotFailedByItsProgressDeadline() {
        cluster.workload(
                "apps/v1",
                "Deployment",
                "replicas: 3",
                "conditions: [" + replicaFailure(REFUSAL)
                        + ", {type: Progressing, status: 'False', reason: ProgressDeadlineExceeded, message: timed out}]");
        assertRefused("Deployment");
    }

    @ParameterizedTest
    @ValueSource(strings = {"StatefulSet", "DaemonSet", "Job"})
    void otherKindsAreExplainedByTheirEvents(String kind) {
        cluster.workload("apps/v1", kind, "replicas: 1", "desiredNumberScheduled: 1")
                .said(kind, "x", warning("FailedCreate", REFUSAL));
        assertRefused(kind);
    }

    @Test
    void jobIsNotAtWorkWhileItsNextPodIsRefused() {
        cluster.workload("apps/v1", "Job", "completions: 3", "succeeded: 1")
                .said("Job", "x", warning("FailedCreate", REFUSAL));
        assertRefused("Job");
    }

    @Test
    void customResourceIsExplainedIfItsOperatorQuotesTheRefusal() {
        cluster.object(
                "example.org/v1",
                "Database",
                "conditions: [{type: Ready, status: 'False', reason: Waiting, message: \"" + REFUSAL + "\"}]");
        assertRefused("Database");
    }

    @Test
    void quotaOfAnOperatorKeepsItsReason() {
        cluster.workload(
                "apps/v1",
                "Deployment",
                "replicas: 3",
                "conditions: [" + replicaFailure(REFUSAL.replace("tenant", "tenant-2")) + "]");
        assertThat(cluster.verdict().issue()).extracting(HealthIssue::reason).isEqualTo("FailedCreate");
    }
}
