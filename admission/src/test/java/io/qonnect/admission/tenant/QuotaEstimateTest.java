package io.qonnect.admission.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what manifests count in a quota. Every pod here requests 100m of CPU, unless a case says otherwise. */
class QuotaEstimateTest {
    private static final String CONTAINER = "{name: c, image: c, resources: {requests: {cpu: 100m, memory: 1Mi}}}";
    private static final String POD = "containers: [" + CONTAINER + "]";
    private static final String CLAIM = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";

    private static String object(String type, String name, @Nullable String annotations, String spec) {
        String[] versionAndKind = type.split(" ", 2);
        return "{apiVersion: %s, kind: %s, metadata: {name: %s, annotations: {%s}}, spec: {%s}}"
                .formatted(versionAndKind[0], versionAndKind[1], name, Objects.toString(annotations, ""), spec)
                .replace("POD", POD)
                .replace("CONTAINER", CONTAINER)
                .replace("CLAIM", CLAIM);
    }

    private static String workload(String kind, String name, String fields, String pod) {
        return object(
                "apps/v1 " + kind,
                name,
                "",
                "%s selector: {matchLabels: {app: %s}}, template: {metadata: {labels: {app: %s}}, spec: {%s}}"
                        .formatted(fields, name, name, pod));
    }

    private static String integration(@Nullable String annotations, @Nullable String fields) {
        return object(
                "camel.apache.org/v1 Integration",
                "flow",
                annotations,
                Objects.toString(fields, "") + " flows: [{from: {uri: 'timer:x', steps: [{to: 'log:x'}]}}]");
    }

    private static String cronJob(String schedule, @Nullable String fields, @Nullable String job) {
        return object(
                "batch/v1 CronJob",
                "run",
                "",
                "schedule: '%s', %s jobTemplate: {spec: {%s template: {spec: {restartPolicy: Never, POD}}}}"
                        .formatted(schedule, Objects.toString(fields, ""), Objects.toString(job, "")));
    }

    private static Application application(String name, String... manifests) {
        return ApplicationReader.read(
                        """
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: %s, namespace: shop},
                 spec: {components: [{name: web, manifests: [%s]}]}}""".formatted(name, String.join(",", manifests)).getBytes(UTF_8))
                .orElseThrow();
    }

    private static QuotaUsage usage(String... manifests) {
        return QuotaUsage.of(application("web", manifests).spec());
    }

    private static List<String> refusals(String quota, Application application, Application... running) {
        String tenant =
                "{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: shop}, spec: {kinds: [Service.serving.knative.dev], quota: {%s}}}";
        return ChangeAdmission.decide(
                        ChangeRequest.publishing(application, ChangeHeaders.NONE),
                        NamespaceState.of(Stream.of(running).map(other -> other.wish(1))),
                        Optional.of(TenantDocumentCodec.read(
                                        StrictDocumentParser.inspect(
                                                tenant.formatted(quota).getBytes(UTF_8)),
                                        0)
                                .orElseThrow()),
                        2,
                        null)
                .problems()
                .stream()
                .map(Problem::sentence)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            autoscaling/v2 HorizontalPodAutoscaler | | kind: deployment, | maxReplicas: 3 | 3
            autoscaling/v1 HorizontalPodAutoscaler | | kind: DEPLOYMENT, | maxReplicas: 4 | 4
            autoscaling/v2 HorizontalPodAutoscaler | | kind: StatefulSet, | maxReplicas: 3 | 1
            keda.sh/v1alpha1 ScaledObject | autoscaling.keda.sh/paused-replicas: '50' | | maxReplicaCount: 2 | 50
            keda.sh/v1alpha1 ScaledObject | autoscaling.keda.sh/paused-replicas: '+50' | | maxReplicaCount: 0 | 50
            keda.sh/v1alpha1 ScaledObject | autoscaling.keda.sh/paused-replicas: '0' | | maxReplicaCount: 2 | 2
            keda.sh/v1alpha1 ScaledObject | | | maxReplicaCount: 2, fallback: {failureThreshold: 1, replicas: 40} | 40
            keda.sh/v1alpha1 ScaledObject | | | maxReplicaCount: 2, idleReplicaCount: 30 | 30
            keda.sh/v1alpha1 ScaledObject | | | minReplicaCount: 120 | 120
            keda.sh/v1alpha1 ScaledObject | | kind: '', | maxReplicaCount: null | 100
            """)
    void countsEveryWayOfAnAutoscaler(
            String type, @Nullable String annotation, @Nullable String targetKind, String counts, int pods) {
        String scaler = object(
                type,
                "s",
                annotation,
                "scaleTargetRef: {" + Objects.toString(targetKind, "") + " name: web}, " + counts);

        assertThat(usage(workload("Deployment", "web", "", POD), scaler).cpuMillis())
                .isEqualTo(100L * pods);
    }

    @Test
    void countsAnAutoscalerOfAnotherApplication() {
        Application web = application("web", workload("Deployment", "web", "", POD));
        Application scaler = application(
                "scaler",
                object(
                        "autoscaling/v2 HorizontalPodAutoscaler",
                        "s",
                        "",
                        "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 50"));

        assertThat(refusals("cpu: 1", scaler, web)).singleElement().asString().contains("to 5 CPUs");
        assertThat(refusals("cpu: 1", web, scaler)).singleElement().asString().contains("to 5 CPUs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            | | 125
            | replicas: 2000, | 250000
            | template: {spec: {containers: [{name: side, image: s, resources: {requests: {cpu: '30'}}}]}}, | 30125
            | template: {spec: {containers: [{name: side, image: s, resources: {limits: {cpu: '3'}}}]}}, | 3125
            | template: {spec: {containers: [{name: integration, resources: {requests: {cpu: '2'}}}]}}, | 2000
            | template: {spec: {containers: [], initContainers: [{name: i, image: i, resources: {requests: {cpu: '4'}}}]}}, | 4000
            | traits: {init-containers: {sideCarTasks: ['name=s;image=s;request-cpu=2']}}, | 2125
            trait.camel.apache.org/init-containers.init-tasks: '["name=s;image=s;limit-cpu=3"]' | | 3000
            trait.camel.apache.org/container.request-cpu: '2' | | 2000
            | traits: {keda: {enabled: true, minReplicaCount: 50, maxReplicaCount: 50}}, | 6250
            | traits: {keda: {enabled: true}}, | 12500
            | traits: {keda: {enabled: false, maxReplicaCount: 50}}, | 125
            trait.camel.apache.org/keda.enabled: 'T', trait.camel.apache.org/keda.max-replica-count: '8' | | 1000
            | traits: {knative-service: {enabled: true, maxScale: 8}}, | 1000
            | traits: {knative-service: {minScale: 16, maxScale: 8}}, | 2000
            autoscaling.knative.dev/initial-scale: '8' | | 1000
            | traits: {cron: {schedule: '* * * * *', concurrencyPolicy: Allow, activeDeadlineSeconds: 480}}, | 1000
            """)
    void countsWhatCamelKWouldStart(@Nullable String annotations, @Nullable String fields, long cpuMillis) {
        assertThat(usage(integration(annotations, fields)).cpuMillis()).isEqualTo(cpuMillis);
    }

    @Test
    void refusesKnativeWithoutAMaximumOnlyUnderAQuotaOfPods() {
        Application flow = application("web", integration("", "traits: {knative-service: {enabled: true}},"));

        assertThat(refusals("cpu: 1", flow)).singleElement().asString().contains("Write maxScale");
        assertThat(refusals("components: 1", flow)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            batch/v1 Job | parallelism: 5000, template: {spec: {restartPolicy: Never, POD}} | 5000
            batch/v1 Job | parallelism: 5000, completions: 3, template: {spec: {restartPolicy: Never, POD}} | 3
            keda.sh/v1alpha1 ScaledJob | maxReplicaCount: 7, jobTargetRef: {parallelism: 2, template: {spec: {POD}}} | 14
            argoproj.io/v1alpha1 Rollout | replicas: 6, template: {spec: {POD}} | 6
            serving.knative.dev/v1 Service | template: {metadata: {annotations: {autoscaling.knative.dev/max-scale: '9'}}, spec: {POD}} | 9
            """)
    void countsThePodsOfOtherKinds(String type, String spec, int pods) {
        assertThat(usage(object(type, "run", "", spec)).cpuMillis()).isEqualTo(100L * pods);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            * * * * * | | | 61
            */15 * * * * | concurrencyPolicy: Allow, | parallelism: 2, | 10
            @hourly | | | 2
            @daily | | | 1
            0 3 * * 1 | | | 1
            0,30 23,0 * * * | | activeDeadlineSeconds: 7200, | 4
            10/20 * * * * | | activeDeadlineSeconds: 86400, | 72
            0 0 * * * | | activeDeadlineSeconds: 259200, | 3
            * * * * * | | activeDeadlineSeconds: 60, | 1
            @every 1m30s | | activeDeadlineSeconds: 900, | 10
            * * * * * | concurrencyPolicy: Forbid, | | 1
            * * * * * | concurrencyPolicy: Replace, | | 1
            * * * * * | suspend: true, | | 1
            """)
    void countsTheRunsThatMayOverlap(String schedule, @Nullable String fields, @Nullable String job, int pods) {
        assertThat(usage(cronJob(schedule, fields, job)).cpuMillis()).isEqualTo(100L * pods);
    }

    @Test
    void saysWhichObjectCountsWithManyPods() {
        assertThat(refusals("cpu: 1", application("web", cronJob("* * * * *", "", ""))))
                .singleElement()
                .asString()
                .contains("to 6100m of CPU", "CronJob run counts with 61 pods", "concurrencyPolicy");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            POD, initContainers: [{name: i, image: i, resources: {requests: {cpu: 2}}}] | 2000
            POD, initContainers: [{name: i, image: i, restartPolicy: Always, resources: {limits: {cpu: 2}}}] | 2100
            POD, resources: {requests: {cpu: 3}} | 3000
            POD, overhead: {cpu: 1} | 1100
            containers: [{name: c, image: c, resources: {limits: {cpu: 4}}}] | 4000
            containers: [{name: c, image: c}], resources: {limits: {cpu: 5}} | 5000
            """)
    void countsAPodAsTheSchedulerDoes(String pod, long cpuMillis) {
        assertThat(usage(workload("Deployment", "web", "", pod)).cpuMillis()).isEqualTo(cpuMillis);
    }

    @ParameterizedTest
    @CsvSource({"Deployment, 'replicas: 200,'", "StatefulSet, ''", "DaemonSet, ''"})
    void refusesPodsWithoutRequestsBesideOthers(String kind, String fields) {
        Application web = application(
                "web",
                workload("Deployment", "web", "", POD),
                workload(kind, "big", fields, "containers: [{name: c, image: c}]"));

        assertThat(refusals("cpu: 1", web)).singleElement().asString().startsWith(kind + " big requests no CPU");
        assertThat(refusals("storage: 1Gi", web)).isEmpty();
    }

    @Test
    void acceptsAHelperContainerWithoutRequests() {
        String pod = "containers: [CONTAINER, {name: metrics, image: m}], initContainers: [{name: chown, image: b}]";

        assertThat(refusals("cpu: 1, memory: 1Gi", application("web", workload("StatefulSet", "db", "", pod))))
                .isEmpty();
    }

    @Test
    void countsClaimsTemplatesAndEphemeralVolumes() {
        String claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: " + CLAIM + "}";
        String templates = workload(
                "StatefulSet", "db", "replicas: 3, volumeClaimTemplates: [{metadata: {name: d}, spec: CLAIM}],", POD);
        String scaler = object(
                "keda.sh/v1alpha1 ScaledObject",
                "s",
                "",
                "scaleTargetRef: {kind: StatefulSet, name: db}, maxReplicaCount: 5");
        String ephemeral = workload(
                "Deployment",
                "web",
                "replicas: 2,",
                "POD, volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: CLAIM}}}]");
        String mounted = integration("", "traits: {mount: {volumes: ['new:/a:4Gi:ReadWriteOnce', 'old:/b']}},");

        assertThat(Stream.of(
                        usage(claim), usage(templates), usage(templates, scaler), usage(ephemeral), usage(mounted)))
                .extracting(usage -> QuotaUsage.memory(usage.storageBytes()))
                .containsExactly("1Gi", "3Gi", "5Gi", "2Gi", "4Gi");
        assertThat(refusals("storage: 3Gi", application("web", templates))).isEmpty();
        assertThat(refusals("storage: 3Gi", application("web", templates, claim)))
                .singleElement()
                .asString()
                .contains("to 4Gi of storage; its quota is 3Gi");
    }

    @Test
    void leavesWhatPlacementCountsAsItIs() {
        Application flow = application(
                "web",
                integration("", "traits: {keda: {enabled: true}}, template: {spec: {POD}},"),
                cronJob("* * * * *", "", ""));

        assertThat(flow.spec().components().get(0).totalRequest().cpuMillis()).isEqualTo(225);
    }
}
