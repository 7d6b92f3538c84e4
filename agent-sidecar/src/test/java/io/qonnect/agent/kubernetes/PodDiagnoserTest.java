package io.qonnect.agent.kubernetes;

import static io.qonnect.agent.kubernetes.ClusterFixture.normal;
import static io.qonnect.agent.kubernetes.ClusterFixture.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.EventMessage;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObservedComponentHealth;
import io.qonnect.kb.report.CopyCondition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the reasons that the agent reports for components that are not Available. The status documents and Events are
 * written as real kubelets and controllers write them.
 */
class PodDiagnoserTest {
    private static final String SPEC = "containers: [{name: web, resources: {limits: {memory: 24Mi}}}]";
    private static final String RUNS =
            "phase: Running, containerStatuses: [{name: web, state: {running: {startedAt: '2026-01-01T10:00:00Z'}}}]";
    private static final String CREATING =
            "phase: Pending, containerStatuses: [{name: web, state: {waiting: {reason: ContainerCreating}}}]";
    private static final String HOMELESS = "phase: Pending, conditions: [{type: PodScheduled, status: 'False',"
            + " reason: Unschedulable, message: '%s'}]";

    private final ClusterFixture cluster = new ClusterFixture().at(60);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "exitCode: 3, reason: Error, message: 'no database' | CrashLoopBackOff | ended with exit code 3 after 2 s: no database",
                "exitCode: 0, reason: Completed | CrashLoopBackOff | ended with exit code 0 after 2 s",
                "exitCode: 139, reason: Error | CrashLoopBackOff | ended with exit code 139 (SIGSEGV) after 2 s",
                "exitCode: 137, reason: OOMKilled | OOMKilled | was killed: it used more memory than its limit of 24Mi (OOMKilled)",
                "exitCode: 128, reason: StartError, message: 'a device is busy' | StartError | cannot be started: a device is busy"
            })
    void reportsHowAProgramEnded(String end, String reason, String message) {
        String last =
                "terminated: {" + end + ", startedAt: '2026-01-01T10:00:50Z', finishedAt: '2026-01-01T10:00:52Z'}";
        String again = "running: {startedAt: '2026-01-01T10:00:59Z'}";
        String waits = "waiting: {reason: CrashLoopBackOff, message: 'back-off 10s restarting failed container'}";
        for (String status : new String[] {
            "state: {" + last + "}",
            "lastState: {" + last + "}, state: {" + waits + "}",
            "lastState: {" + last + "}, state: {" + again + "}"
        }) {
            cluster.deployment(0)
                    .pod(
                            SPEC,
                            "containerStatuses: [{name: web, restartCount: " + (status.contains(again) ? 1 : 0) + ", "
                                    + status + "}]");

            ObservedComponentHealth verdict = cluster.verdict();
            assertThat(verdict.condition()).isEqualTo(CopyCondition.Progressing);
            assertThat(verdict.issue())
                    .isEqualTo(HealthIssue.temporary(reason, "container web of pod x-1-a " + message));
        }
    }

    @Test
    void countsHowOftenAProgramEnded() {
        cluster.deployment(0)
                .pod(
                        SPEC,
                        "containerStatuses: [{name: web, restartCount: 4, lastState: {terminated: {exitCode: 3}}, state: {waiting: {reason: CrashLoopBackOff}}}]");

        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .isEqualTo("container web of pod x-1-a ended with exit code 3 after 0 s, 5 times");
    }

    /** The failure is permanent, because a command that is missing from the image will not appear later. */
    @Test
    void failsAtOnceIfTheCommandIsMissing() {
        String words =
                "runc create failed: exec: \"/no/such/program\": stat /no/such/program: no such file or directory";
        for (String state : new String[] {
            "waiting: {reason: RunContainerError, message: '" + words + "'}",
            "terminated: {exitCode: 128, reason: StartError, message: '" + words + "'}"
        }) {
            cluster.deployment(0).pod(SPEC, "containerStatuses: [{name: web, state: {" + state + "}}]");

            assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Failed);
            assertThat(cluster.verdict().issue())
                    .extracting(HealthIssue::message)
                    .asString()
                    .endsWith(words);
        }
    }

    @Test
    void namesInitContainersAndSidecars() {
        String spec =
                "initContainers: [{name: first}, {name: proxy, restartPolicy: Always}], containers: [{name: web}]";
        String died = "state: {terminated: {exitCode: 1, reason: Error}}";
        cluster.deployment(0).pod(spec, "initContainerStatuses: [{name: first, " + died + "}]");
        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .isEqualTo("init container first of pod x-1-a ended with exit code 1 after 0 s");

        String done = "{name: first, state: {terminated: {exitCode: 0, reason: Completed}}}";
        cluster.pod(spec, "initContainerStatuses: [" + done + ", {name: proxy, " + died + "}]");
        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .isEqualTo("container proxy of pod x-1-a ended with exit code 1 after 0 s");
    }

    /**
     * The agent must report waiting reasons that it does not know: Kubernetes has many, and newer versions add more.
     */
    @ParameterizedTest
    @ValueSource(strings = {"CreateContainerError", "SignatureValidationFailed", "PostStartHookError"})
    void reportsAnyWaitingReason(String reason) {
        cluster.deployment(0)
                .pod(SPEC, "containerStatuses: [{name: web, state: {waiting: {reason: " + reason + ", message: so}}}]");

        assertThat(cluster.verdict().issue())
                .isEqualTo(HealthIssue.temporary(reason, "container web of pod x-1-a: " + reason + " so"));
    }

    /** The init container has failed and is running again, so only its last state shows the failure. */
    @Test
    void reportsTheLastFailureOfAnInitContainer() {
        cluster.deployment(0).pod("initContainers: [{name: first}], containers: [{name: web}]", """
                        initContainerStatuses: [{name: first, state: {running: {}},
                          lastState: {terminated: {exitCode: 9, reason: Error}}}]""");

        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .isEqualTo("init container first of pod x-1-a ended with exit code 9 after 0 s");
    }

    /**
     * The pod's status contains the registry's error only during a pull attempt, so the agent must take the error from
     * the Events.
     */
    @Test
    void reportsTheErrorOfTheRegistry() {
        cluster.deployment(0)
                .pod(
                        SPEC,
                        "containerStatuses: [{name: web, state: {waiting: {reason: ImagePullBackOff, message: Back-off}}}]")
                .said(
                        "Pod",
                        "x-1-a",
                        warning("Failed", "Error: ErrImagePull"),
                        warning("Failed", "Failed to pull image \"none:1\": not found"),
                        normal("Pulling", "Pulling image \"none:1\""));

        assertThat(cluster.verdict().issue())
                .isEqualTo(
                        HealthIssue.temporary(
                                "ImagePullBackOff",
                                "container web of pod x-1-a: ImagePullBackOff Back-off; Failed to pull image \"none:1\": not found"));
        assertThat(cluster.verdict().deadlinePaused()).isFalse();
    }

    /** The Events about a failed pull arrive some seconds before the pod's status shows the failure. */
    @ParameterizedTest
    @CsvSource({
        "Error: ErrImagePull, ErrImagePull, 'Failed to pull image \"none:1\": not found'",
        "Error: ErrImageNeverPull, ErrImageNeverPull, Error: ErrImageNeverPull"
    })
    void reportsTheErrorCodeOfAFailedEvent(String last, String reason, String message) {
        cluster.deployment(0).pod(SPEC, CREATING).said("Pod", "x-1-a", warning("Failed", last));
        if (!message.equals(last)) {
            cluster.said("Pod", "x-1-a", warning("Failed", last), warning("Failed", message));
        }

        assertThat(cluster.verdict().issue()).isEqualTo(HealthIssue.temporary(reason, "pod x-1-a: " + message));
    }

    @Test
    void pausesTheDeadlineDuringAnImagePull() {
        cluster.deployment(0).pod(SPEC, CREATING).said("Pod", "x-1-a", normal("Pulling", "Pulling image \"big:1\""));

        ObservedComponentHealth verdict = cluster.verdict();
        assertThat(verdict.issue()).isEqualTo(HealthIssue.pausing("Pulling", "pod x-1-a: Pulling image \"big:1\""));
        assertThat(verdict.deadlinePaused()).isTrue();

        cluster.said("Pod", "x-1-a", normal("Pulled", "Successfully pulled"), normal("Pulling", "Pulling"));
        assertThat(cluster.verdict().deadlinePaused()).isFalse();
        assertThat(cluster.verdict().issue()).isNull();
    }

    /**
     * The progress deadline of a Deployment expires during a slow image pull, but the pull continues and may still
     * succeed.
     */
    @Test
    void toleratesASlowPullAfterTheRolloutDeadline() {
        cluster.workload("apps/v1", "Deployment", "replicas: 1", """
                        replicas: 1, updatedReplicas: 1, conditions: [
                          {type: Progressing, status: 'False', reason: ProgressDeadlineExceeded, message: timed out}]""").pod(SPEC, CREATING);
        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Failed);

        cluster.said("Pod", "x-1-a", normal("Pulling", "Pulling image \"big:1\""));
        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Progressing);

        cluster.said("Pod", "x-1-a", warning("FailedMount", "configmap \"x\" not found"));
        assertThat(cluster.verdict().issue())
                .isEqualTo(HealthIssue.lasting("FailedMount", "pod x-1-a: configmap \"x\" not found; x: timed out"));
    }

    @Test
    void reportsTheOutputOfAProbe() {
        EventMessage readiness = warning("Unhealthy", "Readiness probe failed: connection refused");
        cluster.deployment(0).pod(SPEC, RUNS).said("Pod", "x-1-a", readiness, normal("Started", "Started container"));
        assertThat(cluster.verdict().issue())
                .isEqualTo(HealthIssue.temporary("Unhealthy", "pod x-1-a: Readiness probe failed: connection refused"));

        String killed = "terminated: {exitCode: 137, reason: Error}";
        cluster.pod(SPEC, "containerStatuses: [{name: web, state: {" + killed + "}}]")
                .said("Pod", "x-1-a", warning("Unhealthy", "Liveness probe failed: timeout"), readiness);
        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .isEqualTo("container web of pod x-1-a ended with exit code 137 (SIGKILL) after 0 s;"
                        + " Liveness probe failed: timeout");
    }

    @Test
    void dropsAResolvedReason() {
        cluster.deployment(1)
                .pod(
                        SPEC,
                        "phase: Running, conditions: [{type: Ready, status: 'True'}], containerStatuses: [{name: web,"
                                + " state: {running: {startedAt: '2026-01-01T10:00:00Z'}}}]")
                .said("Pod", "x-1-a", warning("Unhealthy", "Readiness probe failed"));

        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Available);
        assertThat(cluster.verdict().issue()).isNull();
    }

    /** For these kinds, only Events show why pods cannot be created. A Deployment has the reason in its own status. */
    @ParameterizedTest
    @CsvSource({
        "apps/v1, StatefulSet, 'replicas: 1', ''",
        "apps/v1, DaemonSet, '', 'desiredNumberScheduled: 1'",
        "batch/v1, Job, 'parallelism: 1', ''"
    })
    void reportsWhyAWorkloadCannotCreatePods(String apiVersion, String kind, String spec, String status) {
        cluster.workload(apiVersion, kind, spec, status);
        cluster.observed.eventsFor(
                new ObjectRef(apiVersion, kind, "shop", "x"), List.of(warning("FailedCreate", "exceeded quota")));

        assertThat(cluster.verdict().issue())
                .isEqualTo(HealthIssue.temporary("FailedCreate", kind + " shop/x: exceeded quota"));
    }

    /**
     * The reason must be reported although {@code observedGeneration} is old: the Deployment controller fails before it
     * updates that field.
     */
    @Test
    void reportsARefusedReplicaSet() {
        cluster.workload("apps/v1", "Deployment", "replicas: 1", """
                observedGeneration: 1, conditions: [
                  {type: Progressing, status: 'False', reason: ReplicaSetCreateError, message: a webhook is away}]""");

        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(cluster.verdict().issue())
                .isEqualTo(HealthIssue.temporary("ReplicaSetCreateError", "x: a webhook is away"));
    }

    /**
     * A paused Deployment must not count as failed, whatever its conditions and pods show, because it makes no progress
     * until a person resumes it.
     */
    @Test
    void pausesTheDeadlineOfAPausedDeployment() {
        cluster.workload("apps/v1", "Deployment", "replicas: 1, paused: true", """
                replicas: 0, conditions: [
                  {type: Progressing, status: 'False', reason: ProgressDeadlineExceeded, message: timed out}]""");

        ObservedComponentHealth verdict = cluster.verdict();
        assertThat(verdict.condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(verdict.issue()).extracting(HealthIssue::reason).isEqualTo("DeploymentPaused");
        assertThat(verdict.deadlinePaused()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "TriggeredScaleUp, 2026-01-01T10:00:00Z, true",
        "Nominated, 2026-01-01T10:00:00Z, true",
        "TriggeredScaleUp, 2026-01-01T09:00:00Z, false",
        "NotTriggerScaleUp, 2026-01-01T10:00:00Z, false"
    })
    void pausesTheDeadlineWhileANodeIsAdded(String reason, Instant at, boolean paused) {
        cluster.deployment(0)
                .pod("x-1-a", "x-1", "pod-template-hash: '1'", SPEC, HOMELESS.formatted("Insufficient cpu"))
                .said("Pod", "x-1-a", new EventMessage(reason, "it says", false, at));

        assertThat(cluster.verdict().issue())
                .isEqualTo(new HealthIssue(
                        "Unschedulable", "pod x-1-a waits for a node: Insufficient cpu; it says", false, paused));
        assertThat(cluster.verdict().deadlinePaused()).isEqualTo(paused);
    }

    /**
     * The scheduler's message does not name the claim, and no manifest contains the claim, because the StatefulSet
     * created it.
     */
    @Test
    void namesAnUnboundClaim() {
        cluster.workload("apps/v1", "StatefulSet", "replicas: 1", "replicas: 1")
                .pod(
                        "x-0",
                        "x",
                        "",
                        "volumes: [{name: data, persistentVolumeClaim: {claimName: data-x-0}}]",
                        HOMELESS.formatted("pod has unbound immediate PersistentVolumeClaims"));
        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .isEqualTo("pod x-0 waits for a node: pod has unbound immediate PersistentVolumeClaims; PVC data-x-0");

        cluster.said(
                "PersistentVolumeClaim", "data-x-0", warning("ProvisioningFailed", "storageclass \"hand\" not found"));
        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .asString()
                .endsWith("; PVC data-x-0: storageclass \"hand\" not found");
    }

    @ParameterizedTest
    @CsvSource({
        "Initialization, true",
        "Waiting For Platform, false",
        "Building Kit, true",
        "Build Complete, true",
        "Deploying, true",
        "Running, false",
        "Error, false",
        "'', false"
    })
    void pausesTheDeadlineWhileCamelKBuilds(String phase, boolean paused) {
        cluster.object("camel.apache.org/v1", "Integration", "phase: '" + phase + "'");

        assertThat(cluster.verdict().deadlinePaused()).isEqualTo(paused);
    }

    @Test
    void reportsIssuesOfAnIntegrationAndItsPods() {
        cluster.object("camel.apache.org/v1", "Integration", """
                        phase: Running, replicas: 1, conditions: [{type: Ready, status: 'False', reason: NotYet, message: wait}]""").camelPod(SPEC, "phase: Pending");
        assertThat(cluster.verdict().issue()).isEqualTo(HealthIssue.temporary("NotYet", "Integration shop/x: wait"));

        cluster.camelPod(SPEC, "containerStatuses: [{name: web, state: {waiting: {reason: InvalidImageName}}}]");
        assertThat(cluster.verdict().issue()).extracting(HealthIssue::reason).isEqualTo("InvalidImageName");
    }

    @Test
    void reportsFaultsBeforeWaits() {
        cluster.deployment(0)
                .pod(SPEC, CREATING)
                .said("Pod", "x-1-a", normal("Pulling", "Pulling"))
                .pod("x-1-b", "x-1", "pod-template-hash: '1'", "nodeName: n", """
                        containerStatuses: [{name: web, state: {waiting: {reason: InvalidImageName, message: it}}}]""");

        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Failed);
        assertThat(cluster.verdict().deadlinePaused()).isFalse();
    }
}
