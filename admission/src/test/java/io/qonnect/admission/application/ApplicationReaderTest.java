package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Fencing;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationReaderTest {
    private static final long MI = 1L << 20;

    private final Application shop = ApplicationReader.read(Texts.shop().getBytes(StandardCharsets.UTF_8))
            .orElseThrow();

    @Test
    void givesAnApplicationWithoutNamespaceTheOneOfItsName() {
        assertThat(shop.key()).isEqualTo(new AppKey("shop", "shop"));
    }

    @Test
    void readsTiersReplicasAndAffinity() {
        assertThat(web().tiers()).containsExactly(Tier.fog, Tier.cloud);
        assertThat(web().replicas()).isEqualTo(2);
        assertThat(web().affinity()).isEqualTo(ClusterAffinity.of(List.of(), Map.of(), List.of("cloud-9")));
        assertThat(store().tiers()).isEmpty();
        assertThat(store().replicas()).isEqualTo(3);
        assertThat(store().affinity())
                .isEqualTo(ClusterAffinity.of(List.of("edge-1", "edge-2"), Map.of("zone", "b"), List.of("edge-2")));
    }

    @Test
    void sumsRequestsAsTheSchedulerDoes() {
        assertThat(web().request()).isEqualTo(new Resources(200, 96 * MI, 0, 1));
        assertThat(store().request()).isEqualTo(new Resources(1000, 1024 * MI, 2048 * MI, 1));
        assertThat(store().totalRequest()).isEqualTo(new Resources(3000, 3072 * MI, 6144 * MI, 3));
    }

    private static final String JOB =
            "%s, template: {spec: {restartPolicy: Never, containers: [{name: job, image: 'job:1',"
                    + " resources: {requests: {cpu: 1}}}]}}";

    /** Returns a component with three replicas without requests, plus a batch/v1 object of the given kind. */
    private static ComponentSpec threeBeside(String kind, String spec) {
        String object = "- {apiVersion: batch/v1, kind: " + kind + ", metadata: {name: job}, spec: {" + spec + "}}";
        String text = Texts.minimal().replace("#manifest", object).replace("#component", "replicas: 3");
        return ApplicationReader.read(Texts.bytes(text))
                .orElseThrow()
                .spec()
                .components()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource({"'', '', false", "adopt: true, '', true", "'', adopt: true, true", "adopt: true, adopt: false, false"})
    void takesOverWhatRunsOnlyWhereThatIsSaid(String application, String component, boolean adopts) {
        String text = Texts.minimal().replace("#spec", application).replace("#component", component);
        ApplicationSpec spec =
                ApplicationReader.read(Texts.bytes(text)).orElseThrow().spec();
        assertThat(spec.components().get(0).adopt()).isEqualTo(adopts);
        assertThat(Json.mapper().valueToTree(spec).at("/components/0").has("adopt"))
                .as("a wish that does not say it is as those of older versions, to its hash")
                .isEqualTo(adopts);
    }

    /** Returns a component with a Job and two Deployments, of one and three replicas, each with its own request. */
    private static ComponentSpec webAndWorkers(String component) {
        String workers = "- {apiVersion: apps/v1, kind: Deployment, metadata: {name: workers}, spec: {replicas: 3,"
                + " selector: {matchLabels: {app: workers}}, template: {metadata: {labels: {app: workers}}, spec:"
                + " {containers: [{name: w, image: 'w:1', resources: {requests: {cpu: 200m, memory: 1Gi}}}]}}}}";
        String text = Texts.minimal()
                .replace(
                        "#manifest",
                        workers + "\n    " + "- {apiVersion: batch/v1, kind: Job, metadata: {name: job}, spec: {"
                                + JOB.formatted("parallelism: 1") + "}}")
                .replace("image: web:1", "image: web:1, resources: {requests: {cpu: 500m}}")
                .replace("#component", component);
        return ApplicationReader.read(Texts.bytes(text))
                .orElseThrow()
                .spec()
                .components()
                .get(0);
    }

    private static List<Integer> replicas(ComponentSpec component) {
        return component.manifests().stream()
                .filter(m -> m.path("kind").asText().equals("Deployment"))
                .map(m -> m.at("/spec/replicas").asInt())
                .toList();
    }

    @Test
    void workloadsOfDifferentReplicasKeepThem() {
        ComponentSpec own = webAndWorkers("");
        assertThat(replicas(own)).containsExactly(1, 3);
        assertThat(own.hasOwnReplicas()).isTrue();
        assertThat(own.replicas()).isEqualTo(4);
        assertThat(own.totalRequest()).isEqualTo(new Resources(500 + 3 * 200 + 1000, 3 * 1024 * MI, 0, 5));
        assertThat(own.onOneNode()).isEqualTo(new Resources(1000, 1024 * MI, 0, 1));
    }

    @Test
    void theReplicasOfAComponentAreThoseOfEachWorkload() {
        ComponentSpec two = webAndWorkers("replicas: 2");
        assertThat(replicas(two)).containsExactly(2, 2);
        assertThat(two.hasOwnReplicas()).isFalse();
        assertThat(two.replicas()).isEqualTo(2);
        assertThat(two.totalRequest()).isEqualTo(new Resources(2 * 700 + 1000, 2 * 1024 * MI, 0, 5));
    }

    @Test
    void jobRunsOnceBesideReplicas() {
        ComponentSpec three = threeBeside("Job", JOB.formatted("parallelism: 2"));
        assertThat(three.totalRequest()).isEqualTo(new Resources(2000, 0, 0, 5));
        assertThat(three.perReplica()).isEqualTo(new Resources(0, 0, 0, 1));
        assertThat(web().requestOnce()).isNull();
    }

    @Test
    void aJobRunsNoMorePodsThanItHasToComplete() {
        ComponentSpec three = threeBeside("Job", JOB.formatted("parallelism: 10, completions: 4"));
        assertThat(three.totalRequest()).isEqualTo(new Resources(4000, 0, 0, 7));
    }

    @Test
    void aCronJobRunsAsManyPodsAsItsJobs() {
        String job = "schedule: '@hourly', jobTemplate: {spec: {" + JOB.formatted("parallelism: 2") + "}}";
        assertThat(threeBeside("CronJob", job).totalRequest()).isEqualTo(new Resources(2000, 0, 0, 5));
    }

    @Test
    void onlyTheLargestPodMustFitOnOneNode() {
        ComponentSpec both = threeBeside("Job", JOB.formatted("parallelism: 10"));
        assertThat(both.request()).isEqualTo(new Resources(10_000, 0, 0, 11));
        assertThat(both.onOneNode()).isEqualTo(new Resources(1000, 0, 0, 1));
        assertThat(web().largestPod()).isNull();
    }

    @Test
    void jobMustFitOnNodeWithoutReplicas() {
        String job = "- {apiVersion: batch/v1, kind: Job, metadata: {name: job}, spec: {"
                + JOB.formatted("parallelism: 1") + "}}";
        String text = Texts.minimal()
                .replace("#manifest", job)
                .replace("#component", "replicas: 0")
                .replace("#pod", "resources: {requests: {cpu: 8}}");
        ComponentSpec none = ApplicationReader.read(Texts.bytes(text))
                .orElseThrow()
                .spec()
                .components()
                .get(0);
        assertThat(none.onOneNode()).isEqualTo(new Resources(1000, 0, 0, 1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "limits: {cpu: 4, memory: 8Gi} | requests: {cpu: 100m} | 100 | 8192",
                "limits: {cpu: 4}, requests: {cpu: 2} | requests: {cpu: 100m, memory: 64Mi} | 2000 | 64",
                "limits: {cpu: 4} | limits: {cpu: 1} | 1000 | 0",
            })
    void podLimitIsFallbackForMissingRequests(String pod, String container, long cpuMillis, long mebibytes) {
        String text = Texts.minimal()
                .replace("#pod", "resources: {" + pod + "}")
                .replace("image: web:1", "resources: {" + container + "}, image: web:1");
        assertThat(ApplicationReader.read(Texts.bytes(text))
                        .orElseThrow()
                        .spec()
                        .components()
                        .get(0)
                        .request())
                .isEqualTo(new Resources(cpuMillis, mebibytes * MI, 0, 1));
    }

    @Test
    void findsTheServiceOfAnEdge() {
        assertThat(web().connectivity()).containsExactly(TestRecords.dependency("store", "store", 6379));
    }

    @Test
    void readsTheWishedQuality() {
        QosSpec qos = shop.spec().qos();
        assertThat(qos.weights())
                .isEqualTo(Map.of(Objective.energy, 0.75, Objective.cost, 0.25, Objective.performance, 0.0));
        assertThat(qos.algorithm()).isEqualTo(RankingAlgorithm.WeightedSum);
        assertThat(qos.whenUnknown()).isEqualTo(UnknownValuePolicy.Exclude);
        assertThat(qos.constraints())
                .containsExactly(
                        new Constraint("power.node", Constraint.Op.lte, 3, "0.003 kWh/h", false, null),
                        new Constraint("memory.allocatable", Constraint.Op.gte, 4096 * MI, "4Gi", false, null));
        assertThat(shop.spec().tolerationSeconds()).isEqualTo(30);
        assertThat(shop.spec().minImprovementPercent()).isEqualTo(7.5);
        assertThat(shop.spec().cooldownSeconds()).isEqualTo(600);
    }

    @Test
    void readsHowLongAComponentMayTakeToStart() {
        assertThat(web().startDeadlineSeconds()).isEqualTo(5400);
        assertThat(store().startDeadlineSeconds())
                .as("the application's, as it has none of its own")
                .isEqualTo(90);
    }

    @Test
    void keepsObjectsInApplyFormAndInOrderOfApplication() {
        assertThat(web().manifests()).extracting(o -> o.path("kind").asText()).containsExactly("Service", "Deployment");
        JsonNode deployment = web().manifests().get(1);
        assertThat(deployment.has("status")).isFalse();
        assertThat(deployment.path("metadata").toString())
                .isEqualTo("{\"name\":\"web\",\"labels\":{\"app.kubernetes.io/name\":\"web\"},\"namespace\":\"shop\"}");
        assertThat(deployment.path("spec").path("replicas").asInt()).isEqualTo(2);
    }

    @Test
    void fillsInDefaults() {
        Application plain = ApplicationReader.read(Texts.bytes(Texts.minimal())).orElseThrow();
        assertThat(plain.spec().qos().weight(Objective.cost)).isEqualTo(1.0 / 3);
        assertThat(plain.spec().qos().algorithm()).isEqualTo(RankingAlgorithm.Borda);
        assertThat(plain.spec().minImprovementPercent()).isEqualTo(5);
        assertThat(plain.spec().cooldownSeconds()).isZero();
        assertThat(plain.spec().fencing()).isEqualTo(Fencing.None);
        assertThat(plain.spec().components().get(0).replicas()).isEqualTo(1);
        assertThat(plain.spec().components().get(0).startDeadlineSeconds()).isNull();
    }

    @Test
    void readsThatNothingMayRunTwice() {
        String text = Texts.minimal().replace("#spec", "failover: {fencing: Strict, cluster: {tolerationSeconds: 5}}");
        ApplicationSpec spec =
                ApplicationReader.read(Texts.bytes(text)).orElseThrow().spec();
        assertThat(spec.isExclusive()).isTrue();
        assertThat(spec.tolerationSeconds()).isEqualTo(5);
    }

    @Test
    void readsTheSameFromJson() {
        byte[] json = Json.bytes(StrictDocumentParser.read(Texts.bytes(Texts.shop()))
                .orElseThrow()
                .value());
        assertThat(ApplicationReader.read(json).orElseThrow().wish(3)).isEqualTo(shop.wish(3));
    }

    @Test
    void isTheSameAfterItWasWrittenAndRead() throws UnreadableRecordException {
        Wish wish = shop.wish(12);
        assertThat(Json.read(Json.bytes(wish), Wish.class)).isEqualTo(wish);
    }

    @Test
    void knowsTheKeyOfARefusedApplication() {
        assertThat(ApplicationReader.keyOf(
                        StrictDocumentParser.inspect(Texts.bytes("metadata: {name: a, namespace: b}\nspec: !x 3"))))
                .contains(new AppKey("b", "a"));
        assertThat(ApplicationReader.keyOf(StrictDocumentParser.inspect(Texts.bytes("garbage"))))
                .isEmpty();
        assertThat(ApplicationReader.keyOf(StrictDocumentParser.inspect(Texts.bytes("metadata: {name: A_B}"))))
                .isEmpty();
    }

    private ComponentSpec web() {
        return shop.spec().component("web").orElseThrow();
    }

    private ComponentSpec store() {
        return shop.spec().component("store").orElseThrow();
    }
}
