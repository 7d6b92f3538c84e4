package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.views.KubeObjectViewMapper;
import io.qonnect.agent.kubernetes.views.NonWorkloadViewMapper;
import io.qonnect.agent.observe.ComponentConditionEvaluator;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.observe.ObservedComponentHealth;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the condition that the agent derives for each kind of object. The status documents are written as real API
 * servers and controllers write them.
 */
class HealthTest {
    private static final ComponentKey KEY = new ComponentKey(new AppKey("shop", "shop"), "web");
    private static final ObjectOwner OWNER = OwnershipLabeler.owner(KEY);
    private static final Stamp STAMP = new Stamp(1, 2);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 | Available",
                "replicas: 4, updatedReplicas: 3, readyReplicas: 4, availableReplicas: 4 | Progressing",
                "replicas: 3, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 | Progressing",
                "replicas: 3, updatedReplicas: 3, readyReplicas: 2, availableReplicas: 2, unavailableReplicas: 1 |"
                        + " Progressing",
                "observedGeneration: 1, replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 |"
                        + " Progressing",
                "replicas: 3, updatedReplicas: 3, readyReplicas: 0, conditions: [{type: Progressing, status: 'False',"
                        + " reason: ProgressDeadlineExceeded, message: it has timed out}] | Failed"
            })
    void judgesADeployment(String status, CopyCondition condition) {
        assertThat(judged("apps/v1", "Deployment", "replicas: 3", status)).isEqualTo(condition);
    }

    /**
     * The agent must assign all pods to the adopted workload: pods that existed before the agent knew the workload, and
     * pods that are created later.
     */
    @Test
    void assignsPodsOfAnAdoptedWorkload() {
        String ready = "conditions: [{type: Ready, status: 'True'}]";
        ClusterFixture cluster = new ClusterFixture()
                .adoptedPod("x-7-a", ready)
                .workload(
                        "apps/v1",
                        "Deployment",
                        "replicas: 2",
                        "replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2");
        assertThat(cluster.verdict().podsScheduled()).isFalse();

        cluster.adoptedPod("x-7-b", ready);
        assertThat(cluster.verdict()).isEqualTo(new ObservedComponentHealth(CopyCondition.Available, true, 2, 2, null));

        cluster.observed.workloadGone(new ObjectRef("apps/v1", "Deployment", "shop", "x"));
        cluster.adoptedPod("x-7-b", ready);
        assertThat(cluster.observed.podsOf(OWNER)).as("they end after it").hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicas: 3 | replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 | Available",
                "replicas: 3 | replicas: 3, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 | Progressing",
                "replicas: 3 | replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2 | Progressing",
                "replicas: 3, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2}} | replicas: 3,"
                        + " updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 | Available",
                "replicas: 3, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}} | replicas: 3,"
                        + " updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 | Progressing",
                "replicas: 3, updateStrategy: {type: OnDelete} | replicas: 3, readyReplicas: 3, availableReplicas: 3 |"
                        + " Available",
                "replicas: 0 | replicas: 0 | Available"
            })
    void judgesAStatefulSet(String spec, String status, CopyCondition condition) {
        assertThat(judged("apps/v1", "StatefulSet", spec, status)).isEqualTo(condition);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | desiredNumberScheduled: 2, currentNumberScheduled: 2, updatedNumberScheduled: 2, numberReady: 2,"
                        + " numberAvailable: 2 | Available",
                "{} | desiredNumberScheduled: 2, currentNumberScheduled: 2, updatedNumberScheduled: 1, numberReady: 2,"
                        + " numberAvailable: 2 | Progressing",
                "{} | desiredNumberScheduled: 2, currentNumberScheduled: 2, updatedNumberScheduled: 2, numberReady: 1,"
                        + " numberAvailable: 1 | Progressing",
                "{updateStrategy: {type: OnDelete}} | desiredNumberScheduled: 1, currentNumberScheduled: 1,"
                        + " numberReady: 1, numberAvailable: 1 | Available",
                "{} | desiredNumberScheduled: 0, currentNumberScheduled: 0 | Available"
            })
    void judgesADaemonSet(String spec, String status, CopyCondition condition) {
        assertThat(judged("apps/v1", "DaemonSet", spec.substring(1, spec.length() - 1), status))
                .isEqualTo(condition);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "parallelism: 1, completions: 1 | active: 1, ready: 0 | Progressing",
                "parallelism: 1, completions: 1 | active: 1, ready: 1 | Available",
                "parallelism: 1, completions: 1 | succeeded: 1, conditions: [{type: SuccessCriteriaMet, status:"
                        + " 'True'}, {type: Complete, status: 'True'}] | Available",
                "parallelism: 3, completions: 4 | active: 1, ready: 1, succeeded: 3 | Available",
                "parallelism: 3, completions: 1 | active: 1, ready: 1 | Available",
                "parallelism: 3 | active: 2, ready: 2 | Progressing",
                "parallelism: 3 | active: 2, ready: 2, succeeded: 1 | Available",
                "parallelism: 3 | active: 2, ready: 1, succeeded: 1 | Progressing",
                "parallelism: 1, completions: 1, suspend: true | conditions: [{type: Suspended, status: 'True'}] |"
                        + " Available",
                "parallelism: 1, completions: 1 | failed: 7, conditions: [{type: Failed, status: 'True', reason:"
                        + " BackoffLimitExceeded, message: Job has reached the specified backoff limit}] | Failed"
            })
    void judgesAJob(String spec, String status, CopyCondition condition) {
        assertThat(judged("batch/v1", "Job", spec, status)).isEqualTo(condition);
    }

    @ParameterizedTest
    @CsvSource({"Bound, 1, Available", "Bound, 0, Progressing", "Pending, 0, Progressing", "Lost, 0, Failed"})
    void waitsForAClaimThatPodsNeed(String phase, int available, CopyCondition condition) {
        ObservedComponentHealth verdict = withClaim(phase, 1, available);
        assertThat(verdict.condition()).isEqualTo(condition);
        if (!phase.equals("Bound")) {
            assertThat(verdict.issue())
                    .extracting(HealthIssue::reason, HealthIssue::message)
                    .containsExactly("NotReady", "PersistentVolumeClaim shop/x is " + phase);
        }
    }

    /** K3s binds a claim when its first pod is created, and the pod of a CronJob may be created next week. */
    @ParameterizedTest
    @CsvSource({"Bound, Available", "Pending, Available", "Lost, Failed"})
    void ignoresAPendingClaimWithoutPods(String phase, CopyCondition condition) {
        assertThat(withClaim(phase, 0, 0).condition()).isEqualTo(condition);
        assertThat(withClaim(phase, 1, 1).condition()).isEqualTo(condition);
        assertThat(judged("v1", "PersistentVolumeClaim", "{}", "phase: " + phase))
                .isEqualTo(condition);
    }

    /** A claim that is being deleted exists only until its pod ends. */
    @Test
    void isNotAvailableWhileItsClaimIsInDeletion() {
        ObjectNode claim = object("PersistentVolumeClaim", "", "phase: Bound");
        claim.withObject("/metadata").put("deletionTimestamp", "2026-01-01T00:00:00Z");

        assertThat(withClaim(claim, 1, 1).condition()).isEqualTo(CopyCondition.Progressing);
    }

    private static ObservedComponentHealth withClaim(String phase, int pods, int available) {
        return withClaim(object("PersistentVolumeClaim", "", "phase: " + phase), pods, available);
    }

    private static ObservedComponentHealth withClaim(ObjectNode claim, int pods, int available) {
        ObservedCluster observed = new ObservedCluster(Clock.systemUTC());
        String counts = "replicas: " + pods + ", updatedReplicas: " + pods + ", availableReplicas: " + available;
        observed.workload(KubeObjectViewMapper.workload(
                object("Deployment", "replicas: " + pods, counts), "apps/v1", "Deployment"));
        observed.object(NonWorkloadViewMapper.view(claim, "v1", "PersistentVolumeClaim"));
        return ComponentConditionEvaluator.of(
                observed,
                OWNER,
                STAMP,
                List.of(
                        new ObjectRef("apps/v1", "Deployment", "shop", "x"),
                        new ObjectRef("v1", "PersistentVolumeClaim", "shop", "x")));
    }

    @Test
    void reportsWhyADeploymentCannotCreatePods() {
        ObservedComponentHealth verdict = verdict("apps/v1", "Deployment", "replicas: 1", """
            replicas: 0, unavailableReplicas: 1, conditions: [
              {type: Progressing, status: 'True', reason: NewReplicaSetCreated, message: it was made},
              {type: ReplicaFailure, status: 'True', reason: FailedCreate, message: exceeded quota}]\
            """);

        assertThat(verdict.condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(verdict.issue()).isEqualTo(HealthIssue.temporary("FailedCreate", "x: exceeded quota"));
    }

    @Test
    void reportsTheCauseOfALastingFailure() {
        ObservedComponentHealth verdict = verdict("apps/v1", "Deployment", "replicas: 1", """
            replicas: 0, conditions: [
              {type: ReplicaFailure, status: 'True', reason: FailedCreate, message: exceeded quota},
              {type: Progressing, status: 'False', reason: ProgressDeadlineExceeded, message: timed out}]\
            """);

        assertThat(verdict.condition()).isEqualTo(CopyCondition.Failed);
        assertThat(verdict.issue()).isEqualTo(HealthIssue.lasting("FailedCreate", "x: exceeded quota; x: timed out"));
    }

    @ParameterizedTest
    @CsvSource({
        "CrashLoopBackOff, 2, Progressing",
        "CrashLoopBackOff, 5, Failed",
        "ErrImagePull, 0, Progressing",
        "ImagePullBackOff, 0, Progressing",
        "ErrImageNeverPull, 0, Failed",
        "CreateContainerConfigError, 0, Progressing",
        "CreateContainerError, 0, Progressing",
        "InvalidImageName, 0, Failed"
    })
    void failsOnlyForLastingPodIssues(String reason, int restarts, CopyCondition condition) {
        ObservedComponentHealth verdict = ofAStatefulSetWhosePodSays("containerStatuses: [{name: web, restartCount: "
                + restarts + ", state: {waiting: {reason: " + reason + ", message: it says}}}]");

        assertThat(verdict.condition()).isEqualTo(condition);
        assertThat(verdict.issue())
                .extracting(HealthIssue::reason, HealthIssue::message)
                .containsExactly(reason, "container web of pod x-0: " + reason + " it says");
    }

    /** Only the pod contains the reason; the workload just shows that a pod is not ready. */
    @Test
    void reportsWhyAPodIsUnschedulable() {
        ObservedComponentHealth verdict =
                ofAStatefulSetWhosePodSays("conditions: [{type: PodScheduled, status: 'False',"
                        + " reason: Unschedulable, message: 'a claim is not bound'}]");

        assertThat(verdict.condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(verdict.issue())
                .isEqualTo(HealthIssue.temporary("Unschedulable", "pod x-0 waits for a node: a claim is not bound"));
    }

    private static ObservedComponentHealth ofAStatefulSetWhosePodSays(String status) {
        ObservedCluster observed = new ObservedCluster(Clock.systemUTC());
        observed.workload(KubeObjectViewMapper.workload(
                object("StatefulSet", "replicas: 1", "replicas: 1"), "apps/v1", "StatefulSet"));
        observed.pod(KubeObjectViewMapper.pod(podOfX(status)));
        return ComponentConditionEvaluator.of(
                observed, OWNER, STAMP, List.of(new ObjectRef("apps/v1", "StatefulSet", "shop", "x")));
    }

    /**
     * The pod has many restarts, because the kubelet never resets their number. A short back-off shows that the pod ran
     * for a long time before this crash, so only the longest back-off counts as a failure.
     */
    @ParameterizedTest
    @CsvSource({"10s, Progressing", "40s, Progressing", "5m0s, Failed"})
    void toleratesOldCrashesAfterALongRun(String pause, CopyCondition condition) {
        String message = "back-off " + pause + " restarting failed container=web pod=x-0_shop(1)";

        assertThat(ofAStatefulSetWhosePodSays(crashing(message)).condition()).isEqualTo(condition);
    }

    /** A crashing pod of an old revision must not count as a failure, because the newer revision may fix the crash. */
    @ParameterizedTest
    @CsvSource({"1, Progressing", "2, Failed"})
    void ignoresOldPodsOfADaemonSet(String generation, CopyCondition condition) {
        ObjectNode set = object("DaemonSet", "", "desiredNumberScheduled: 1, currentNumberScheduled: 1");
        set.withObject("/metadata/annotations").put("deprecated.daemonset.template.generation", "2");
        ObjectNode pod = podOfX(crashing("it says"));
        pod.withObject("/metadata/labels")
                .put("controller-revision-hash", "5d4c8f")
                .put("pod-template-generation", generation);
        ObservedCluster observed = new ObservedCluster(Clock.systemUTC());
        observed.workload(KubeObjectViewMapper.workload(set, "apps/v1", "DaemonSet"));
        observed.pod(KubeObjectViewMapper.pod(pod));

        assertThat(ComponentConditionEvaluator.of(
                                observed, OWNER, STAMP, List.of(new ObjectRef("apps/v1", "DaemonSet", "shop", "x")))
                        .condition())
                .isEqualTo(condition);
    }

    /**
     * A StatefulSet does not replace a broken pod of an old revision, even after the wish is corrected. Kubernetes
     * documents this case as "forced rollback".
     */
    @Test
    void reportsAnOldPodThatBlocksItsStatefulSet() {
        assertThat(ofAStatefulSetWithAnOldPod("x-1", ""))
                .isEqualTo(HealthIssue.temporary(
                        "OldPodNotReady",
                        "pod x-0 is of an older revision and not ready, and StatefulSet shop/x does not replace it"
                                + " before it is. The agent deletes it; without the right to do so: kubectl delete pod x-0"
                                + " -n shop"));
    }

    /** The case without a revision is the pod of a Job, which may have the same name as a StatefulSet. */
    @ParameterizedTest
    @CsvSource({
        "x-1, podManagementPolicy: Parallel",
        "x-1, updateStrategy: {type: Recreate}",
        "x-1, 'updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}'",
        "'', ''"
    })
    void ignoresAnOldPodThatBlocksNothing(String revision, String spec) {
        assertThat(ofAStatefulSetWithAnOldPod(revision, spec)).isNull();
    }

    private static @Nullable HealthIssue ofAStatefulSetWithAnOldPod(String revision, String spec) {
        ObjectNode pod = podOfX(crashing("it says"));
        pod.withObject("/metadata/labels").put("controller-revision-hash", revision);
        ObjectNode set = object("StatefulSet", spec, "replicas: 1, updateRevision: x-2");
        ObservedCluster observed = new ObservedCluster(Clock.systemUTC());
        observed.workload(KubeObjectViewMapper.workload(set, "apps/v1", "StatefulSet"));
        observed.pod(KubeObjectViewMapper.pod(pod));
        return ComponentConditionEvaluator.of(
                        observed, OWNER, STAMP, List.of(new ObjectRef("apps/v1", "StatefulSet", "shop", "x")))
                .issue();
    }

    private static String crashing(String message) {
        return "containerStatuses: [{name: web, restartCount: 7, state: {waiting: {reason: CrashLoopBackOff, message: '"
                + message + "'}}}]";
    }

    private static ObjectNode podOfX(String status) {
        ObjectNode pod = object("Pod", "", status);
        pod.withObject("/metadata")
                .put("name", "x-0")
                .withArray("ownerReferences")
                .addObject()
                .put("controller", true)
                .put("name", "x");
        return pod;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "batch/v1 CronJob",
                "autoscaling/v2 HorizontalPodAutoscaler",
                "policy/v1 PodDisruptionBudget",
                "networking.k8s.io/v1 Ingress",
                "networking.k8s.io/v1 NetworkPolicy",
                "v1 Service",
                "v1 ConfigMap",
                "v1 Secret",
                "v1 ServiceAccount"
            })
    void doesNotWatchKindsThatOnlyNeedToExist(String kind) {
        String[] parts = kind.split(" ", -1);
        List<String> asked = new ArrayList<>();
        ObservedCluster observed = new ObservedCluster(Clock.systemUTC());
        observed.onKind((version, name) -> asked.add(name));
        ObjectRef ref = new ObjectRef(parts[0], parts[1], "shop", "x");
        assertThat(ComponentConditionEvaluator.of(observed, OWNER, STAMP, List.of(ref))
                        .condition())
                .isEqualTo(CopyCondition.Available);
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | Available",
                "observedGeneration: 2, conditions: [{type: Ready, status: 'True'}] | Available",
                "observedGeneration: 1, conditions: [{type: Ready, status: 'True'}] | Progressing",
                "conditions: [{type: Ready, status: 'False', reason: Pending, message: waits for its issuer}] |"
                        + " Progressing",
                "conditions: [{type: Ready, status: Unknown}] | Progressing",
                "conditions: [{type: Available, status: 'False'}] | Progressing",
                "conditions: [{type: Reconciling, status: 'True'}] | Progressing",
                "conditions: [{type: Ready, status: 'False'}, {type: Stalled, status: 'True', reason: Bad}] | Failed",
                "conditions: [{type: Failed, status: 'True'}] | Failed",
                "observedGeneration: 1, conditions: [{type: Stalled, status: 'True'}] | Progressing"
            })
    void judgesACustomResourceByItsConditions(String status, CopyCondition condition) {
        String fields = status.equals("{}") ? "" : status;
        assertThat(judged("cert-manager.io/v1", "Certificate", "{}", fields)).isEqualTo(condition);
        assertThat(judged("serving.knative.dev/v1", "Service", "{}", fields)).isEqualTo(condition);
    }

    /**
     * An integration may have no pod for minutes, while the Camel K operator picks up the object and builds its image.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | Progressing | 0 | 0 | false",
                "phase: Building Kit | Progressing | 0 | 0 | false",
                "phase: Running, replicas: 2, conditions: [{type: Ready, status: 'False'}] | Progressing | 0 | 2 |"
                        + " true",
                "phase: Running, replicas: 2, conditions: [{type: Ready, status: 'True'}] | Available | 2 | 2 | true",
                "phase: Error, conditions: [{type: Ready, status: 'False', reason: Kit}] | Failed | 0 | 0 | false",
                "observedGeneration: 1, phase: Error | Progressing | 0 | 0 | false"
            })
    void waitsForTheReadyConditionOfCamelK(
            String status, CopyCondition condition, int ready, int wanted, boolean scheduled) {
        for (String kind : List.of("Integration", "Pipe")) {
            ObservedComponentHealth verdict = verdict("camel.apache.org/v1", kind, "{}", status);
            assertThat(verdict.condition()).isEqualTo(condition);
            assertThat(verdict.ready()).isEqualTo(ready);
            assertThat(verdict.wanted()).isEqualTo(wanted);
            assertThat(verdict.podsScheduled()).isEqualTo(scheduled);
        }
        assertThat(judged("camel.apache.org/v1", "Kamelet", "{}", "")).isEqualTo(CopyCondition.Available);
    }

    @Test
    void reportsTheConditionThatBlocksAnObject() {
        ObservedComponentHealth verdict = verdict("cert-manager.io/v1", "Certificate", "{}", """
            conditions: [
              {type: Stalled, status: 'False', reason: Fine, message: nothing is wrong},
              {type: Ready, status: 'False', reason: Pending, message: waits for its issuer}]\
            """);

        assertThat(verdict.issue())
                .isEqualTo(HealthIssue.temporary("Pending", "Certificate shop/x: waits for its issuer"));
    }

    /** Pod-level requests exist since Kubernetes 1.34. */
    @Test
    void prefersPodLevelRequests() {
        ObjectNode pod = object("Pod", """
            resources: {requests: {cpu: '2'}}, overhead: {cpu: 100m},
            containers: [{resources: {requests: {cpu: 500m, memory: '64'}}}, {}]\
            """, "");

        assertThat(KubeObjectViewMapper.pod(pod).requests()).isEqualTo(new Resources(2_100, 64, 0, 1));
    }

    @Test
    void watchesAKindOnceAndWaitsForItsObject() {
        List<String> asked = new ArrayList<>();
        ObservedCluster observed = new ObservedCluster(Clock.systemUTC());
        observed.onKind((version, name) -> asked.add(version + " " + name));
        ObjectRef ref = new ObjectRef("cert-manager.io/v1", "Certificate", "shop", "x");
        for (int i = 0; i < 2; i++) {
            assertThat(ComponentConditionEvaluator.of(observed, OWNER, STAMP, List.of(ref))
                            .condition())
                    .isEqualTo(CopyCondition.Progressing);
        }
        assertThat(asked).containsExactly("cert-manager.io/v1 Certificate");
        observed.object(NonWorkloadViewMapper.view(object("Certificate", "", ""), ref.apiVersion(), ref.kind()));
        assertThat(ComponentConditionEvaluator.of(observed, OWNER, STAMP, List.of(ref))
                        .condition())
                .isEqualTo(CopyCondition.Available);
        assertThat(ComponentConditionEvaluator.of(observed, OWNER, new Stamp(1, 3), List.of(ref))
                        .condition())
                .isEqualTo(CopyCondition.Progressing);
    }

    private static CopyCondition judged(String apiVersion, String kind, String spec, String status) {
        return verdict(apiVersion, kind, spec, status).condition();
    }

    private static ObservedComponentHealth verdict(String apiVersion, String kind, String spec, String status) {
        ObjectRef ref = new ObjectRef(apiVersion, kind, "shop", "x");
        JsonNode object = object(kind, spec.equals("{}") ? "" : spec, status);
        ObservedCluster observed = new ObservedCluster(Clock.systemUTC());
        if (apiVersion.startsWith("apps/") || apiVersion.startsWith("batch/")) {
            observed.workload(KubeObjectViewMapper.workload(object, apiVersion, kind));
        } else {
            observed.object(NonWorkloadViewMapper.view(object, apiVersion, kind));
        }
        return ComponentConditionEvaluator.of(observed, OWNER, STAMP, List.of(ref));
    }

    private static ObjectNode object(String kind, String spec, String status) {
        String seen = kind.equals("Job") || status.contains("observedGeneration") || kind.equals("Certificate")
                ? ""
                : "observedGeneration: 2, ";
        String yaml = "{metadata: {name: x, namespace: shop, generation: 2}, spec: {" + spec + "}, status: {" + seen
                + status + "}}";
        ObjectNode object = (ObjectNode) StrictDocumentParser.read(yaml.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
        return new OwnershipLabeler("system").mark(object, KEY, STAMP);
    }

    @Test
    void namesThePluginIfPodSecurityRefusesIstiosInitContainer() {
        ObservedComponentHealth verdict = verdict(
                "apps/v1",
                "Deployment",
                "replicas: 1",
                "replicas: 0, conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: 'violates PodSecurity: container istio-init'}]");

        assertThat(String.valueOf(verdict.issue())).contains("CNI plugin");
    }
}
