package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests an application with one object of every allowed kind, plus an object of a custom kind that only one cluster
 * serves.
 */
@OnFleet
class ManifestsIT {
    private static final String NAME = "every-kind";
    private static final String CLUSTER = "fog-cost";
    private static final ApiResource VOLUMES = new ApiResource("v1", "persistentvolumes");
    private static final ApiResource CLAIMS = new ApiResource("v1", "persistentvolumeclaims");
    private static final ApiResource DEFINITIONS =
            new ApiResource("apiextensions.k8s.io/v1", "customresourcedefinitions");
    private static final ApiResource GADGETS = new ApiResource("tests.example.org/v1", "gadgets");

    private static final Map<ApiResource, String> OBJECTS = Map.ofEntries(
            Map.entry(ApiResource.SERVICE_ACCOUNTS, "web"),
            Map.entry(new ApiResource("rbac.authorization.k8s.io/v1", "roles"), "web"),
            Map.entry(new ApiResource("rbac.authorization.k8s.io/v1", "rolebindings"), "web"),
            Map.entry(new ApiResource("v1", "secrets"), "web"),
            Map.entry(ApiResource.CONFIG_MAPS, "web"),
            Map.entry(CLAIMS, "web"),
            Map.entry(ApiResource.SERVICES, "web"),
            Map.entry(new ApiResource("networking.k8s.io/v1", "networkpolicies"), "web"),
            Map.entry(new ApiResource("policy/v1", "poddisruptionbudgets"), "web"),
            Map.entry(new ApiResource("autoscaling/v2", "horizontalpodautoscalers"), "web"),
            Map.entry(new ApiResource("networking.k8s.io/v1", "ingresses"), "web"),
            Map.entry(GADGETS, "web"),
            Map.entry(ApiResource.DEPLOYMENTS, "web"),
            Map.entry(ApiResource.STATEFUL_SETS, "store"),
            Map.entry(new ApiResource("apps/v1", "daemonsets"), "probe"),
            Map.entry(new ApiResource("batch/v1", "jobs"), "load"),
            Map.entry(new ApiResource("batch/v1", "cronjobs"), "nightly"));

    private final Fleet fleet = Fleet.shared();
    private final ClusterApiClient view = fleet.view(CLUSTER);

    @Test
    void placesEveryKindAndWaitsUntilReady() throws IOException {
        view.create(DEFINITIONS, null, Yaml.tree(DEFINITION));
        fleet.send(Topics.SPECS, NAME, resource("/federation/every-kind.yaml"));

        await("everything but the claim and the gadget")
                .atMost(Fleet.PATIENCE)
                .untilAsserted(() -> assertThat(conditions()).isEqualTo(conditions(CopyCondition.Progressing)));
        view.patchStatus(GADGETS, NAME, "web", Yaml.tree(READY.replace("True", "False")));
        view.create(VOLUMES, null, Yaml.tree(VOLUME));
        await("the claim is bound")
                .atMost(Fleet.PATIENCE)
                .until(() -> view.get(CLAIMS, NAME, "web")
                        .filter(claim -> claim.at("/status/phase").asText().equals("Bound"))
                        .isPresent());
        awaitPodOfClaim();
        assertThat(conditions()).containsEntry("web", CopyCondition.Progressing);
        view.patchStatus(GADGETS, NAME, "web", Yaml.tree(READY));

        await("everything")
                .atMost(Fleet.PATIENCE)
                .untilAsserted(() -> assertThat(conditions()).isEqualTo(conditions(CopyCondition.Available)));
        OBJECTS.forEach((kind, name) ->
                assertThat(view.get(kind, NAME, name)).as(kind + " " + name).isPresent());
        fleet.delete(NAME);
        fleet.awaitNothingLeft(NAME);
        view.delete(VOLUMES, null, NAME);
        view.delete(DEFINITIONS, null, "gadgets.tests.example.org");
    }

    /**
     * Waits until the pod with the claim is scheduled. The scheduler may check the pod before its cache knows that the
     * claim is bound, and then not again for five minutes (kubernetes/kubernetes#73216). Any change of the claim
     * triggers another check.
     */
    private void awaitPodOfClaim() {
        AtomicInteger asked = new AtomicInteger();
        await("the pod that wants the claim has a node")
                .atMost(Fleet.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    boolean scheduled = view.list(ApiResource.PODS, NAME, "app=web").stream()
                            .anyMatch(pod -> pod.at("/spec").has("nodeName"));
                    if (!scheduled) {
                        view.patch(CLAIMS, NAME, "web", Yaml.tree(ASK.formatted(asked.incrementAndGet())));
                    }
                    return scheduled;
                });
    }

    private static Map<String, CopyCondition> conditions(CopyCondition web) {
        Map<String, CopyCondition> all = new TreeMap<>();
        List.of("load", "nightly", "probe", "store").forEach(c -> all.put(c, CopyCondition.Available));
        all.put("web", web);
        return all;
    }

    /** Returns the last reported condition of each component. */
    private Map<String, CopyCondition> conditions() {
        Map<String, CopyCondition> last = new TreeMap<>();
        for (byte[] value : fleet.read(Topics.reports(CLUSTER), 0)) {
            ComponentReport report =
                    Json.tryRead(value, Report.class).map(Report::component).orElse(null);
            if (report != null && report.component().application().name().equals(NAME)) {
                last.put(report.component().component(), report.condition());
            }
        }
        return last;
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = ManifestsIT.class.getResourceAsStream(name)) {
            assertThat(in).as(name).isNotNull();
            return in.readAllBytes();
        }
    }

    private static final String VOLUME = """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: every-kind}
        spec:
          storageClassName: by-hand
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          persistentVolumeReclaimPolicy: Retain
          hostPath: {path: /tmp/every-kind}
        """;

    private static final String ASK = "{metadata: {annotations: {tests.example.org/asked: \"%d\"}}}";

    private static final String DEFINITION = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gadgets.tests.example.org}
        spec:
          group: tests.example.org
          scope: Namespaced
          names: {plural: gadgets, singular: gadget, kind: Gadget}
          versions:
          - name: v1
            served: true
            storage: true
            subresources: {status: {}}
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """;

    private static final String READY =
            "{status: {observedGeneration: 1, conditions: [{type: Ready, status: \"True\", reason: Made}]}}";
}
