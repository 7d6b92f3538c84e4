package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the Jobs and claims of a move with data fit into the quotas, limits and taints of a namespace. */
class DataMoveQuotaTest {
    private static final ComponentKey DATABASE = ComponentKey.parse("shop/store/db");
    private static final ObjectNode QUOTA = Manifests.object("v1", "ResourceQuota", QuotaPolicy.OBJECT_NAME, "");
    private static final String TOLERATION = "key: databases, operator: Exists";

    private final WatchedCluster cluster = new WatchedCluster();
    private final JsonNode db = database();
    private long seq = 1;

    private static JsonNode database() {
        ObjectNode set = Manifests.statefulSet("db", requesting("2", "2Gi") + ", tolerations: [{" + TOLERATION + "}]");
        set.withObject("/spec/volumeClaimTemplates/0/spec/resources/requests").put("storage", "1Gi");
        return DataPermit.addTo(set, DATABASE);
    }

    private static String requesting(String cpu, String memory) {
        return "containers: [{name: main, image: main, resources: {requests: {cpu: '" + cpu + "', memory: " + memory
                + "}}}]";
    }

    /** Runs another component of the tenant, whose quota is two pods, 200m and 128Mi. */
    @BeforeEach
    void runWeb() {
        ObjectNode web = Manifests.deployment("web", requesting("100m", "64Mi"));
        cluster.loop.quotas().begin();
        cluster.send(Manifests.run(1, web));
        cluster.becomeReady(web);
        cluster.loop.quotas().onPolicy("shop", new QuotaPolicy("shop", 25, null, null, null));
        cluster.settle();
    }

    private Command stop(DataTask task) {
        return Command.builder(DATABASE, new Stamp(7, ++seq), 1, Command.Action.Stop)
                .data(task)
                .dataObjects(List.of(db))
                .build();
    }

    private Command prefill(String... claims) {
        List<Snapshot> snapshots = Stream.of(claims)
                .map(claim -> new Snapshot("0123abcd", Map.of(claim, ""), 1000))
                .toList();
        return stop(DataTask.builder(DataTask.Kind.Prefill, 2)
                .store("keys")
                .transfer("move")
                .round(1)
                .snapshots(snapshots)
                .build());
    }

    private void runDatabase(DataTask task) {
        cluster.send(Manifests.run(DATABASE, ++seq, 1, db).withData(task));
        cluster.becomeReady(db);
    }

    private void assertHard(int pods, String cpu, String memory, String storage, int claims) {
        assertThat(cluster.live(QUOTA).at("/spec/hard"))
                .isEqualTo(Manifests.yaml(
                        "pods: '%d', requests.cpu: %s, requests.memory: %s, requests.storage: '%s', persistentvolumeclaims: '%d'"
                                .formatted(pods, cpu, memory, storage, claims)));
    }

    /** Returns the spec of the pod of the only Job. */
    private JsonNode moverPod() {
        List<JsonNode> jobs = cluster.api.objects.values().stream()
                .filter(object -> object.path("kind").asText().equals("Job"))
                .map(job -> job.at("/spec/template/spec"))
                .toList();
        assertThat(jobs).hasSize(1);
        return jobs.get(0);
    }

    @Test
    void admitsTheClaimsAndJobsOfADestinationBeforeTheyAreCreated() {
        cluster.api.writes.clear();
        cluster.send(prefill("data-db-0", "data-db-3"));

        assertHard(4, "4204m", "4228Mi", "2048Mi", 2);
        assertThat(cluster.api.writes)
                .containsSubsequence(
                        "apply ResourceQuota shop/qonnect-tenant", "apply PersistentVolumeClaim shop/data-db-0");
    }

    @Test
    void createsNoClaimWhileAdmissionHasTheOldLimits() {
        cluster.edit(QUOTA, "status: {hard: " + cluster.live(QUOTA).at("/spec/hard") + "}");
        cluster.loop.onCommand(prefill("data-db-0"));
        cluster.pass(Duration.ofSeconds(2));
        assertThat(cluster.has(Manifests.claim("data-db-0"))).isFalse();

        cluster.edit(QUOTA, "status: {hard: " + cluster.live(QUOTA).at("/spec/hard") + "}");
        assertThat(cluster.has(Manifests.claim("data-db-0"))).isTrue();
    }

    @Test
    void givesNoRoomToClaimsOfOthers() {
        cluster.send(prefill("data-other-0"));
        assertHard(3, "201m", "129Mi", "0", 0);
    }

    @Test
    void countsTheClaimsOnceWhenTheComponentStarts() {
        cluster.send(prefill("data-db-0", "data-db-3"));
        cluster.send(Manifests.run(DATABASE, ++seq, 1, db).withData(DataTask.keep(2, "keys", List.of())));

        // the claim of the scaled-down ordinal is kept, and each claim may be measured by a Job
        assertHard(6, "4202m", "4226Mi", "2048Mi", 2);
    }

    @Test
    void letsEachOldClaimBeCheckedBeforeItsDeletion() {
        Stream.of("data-db-0", "data-db-1").map(Manifests::boundClaim).forEach(cluster::make);
        cluster.send(stop(DataTask.cleanUp(DataTask.Kind.Discard)).withDataObjects(List.of()));

        assertThat(cluster.live(QUOTA).at("/spec/hard/pods").asInt()).isEqualTo(4);
    }

    @Test
    void keepsOnlyTheClaimsAndAJobForAStoppedSource() {
        runDatabase(DataTask.keep(0, "keys", List.of()));
        cluster.make(Manifests.boundClaim("data-db-0"));
        assertHard(5, "4201m", "4225Mi", "1024Mi", 1);

        cluster.send(stop(DataTask.builder(DataTask.Kind.Save, 1)
                .store("keys")
                .transfer("move")
                .round(2)
                .build()));
        assertHard(3, "2201m", "2177Mi", "1024Mi", 1);

        cluster.send(stop(DataTask.cleanUp(DataTask.Kind.Release)));
        assertHard(2, "200m", "128Mi", "1024Mi", 1);
    }

    @Test
    void keepsTheJobsOffNodesThatAreReservedForOthers() {
        runDatabase(DataTask.keep(0, "keys", List.of()));
        cluster.make(Manifests.boundClaim("data-db-0"));
        runDatabase(DataTask.builder(DataTask.Kind.Seed, 1)
                .store("keys")
                .transfer("move")
                .round(1)
                .build());

        assertThat(moverPod().path("tolerations"))
                .contains(
                        Manifests.yaml(TOLERATION),
                        Manifests.yaml("key: node.kubernetes.io/unschedulable, operator: Exists"))
                .allMatch(toleration -> toleration.has("key"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        defaultRequest: {cpu: 50m}                                                     | requests: {cpu: 2000m}                  | requests: {cpu: '0'}
        min: {cpu: 50m}                                                                | requests: {cpu: 2000m}                  | requests: {cpu: 50m}
        default: {cpu: 500m}                                                           | requests: {cpu: 2000m}, limits: {cpu: 2000m} | requests: {cpu: '0'}, limits: {cpu: 10m}
        default: {cpu: 500m}, max: {cpu: 1500m}                                        | requests: {cpu: 1500m}, limits: {cpu: 1500m} | requests: {cpu: '0'}, limits: {cpu: 10m}
        default: {cpu: 4m}, defaultRequest: {cpu: 2m}, maxLimitRequestRatio: {cpu: '2'} | requests: {cpu: 2000m}, limits: {cpu: 2000m} | requests: {cpu: 2m}, limits: {cpu: 4m}
        """)
    void followsTheLimitRangeOfTheNamespace(String range, String mover, String puller) {
        cluster.make(
                Manifests.object("v1", "LimitRange", "house", "spec: {limits: [{type: Container, " + range + "}]}"));
        cluster.send(prefill("data-db-0"));

        List<JsonNode> resources = moverPod().path("containers").findValues("resources");
        resources.forEach(own -> own.withObject("/requests").remove("memory"));
        assertThat(resources).containsExactly(Manifests.yaml(mover), Manifests.yaml(puller));
    }

    @Test
    void setsTheLimitsThatAnotherQuotaRequires() {
        cluster.make(Manifests.object("v1", "ResourceQuota", "house", "spec: {hard: {limits.memory: 8Gi}}"));
        runDatabase(DataTask.keep(0, "keys", List.of()));
        cluster.make(Manifests.boundClaim("data-db-0"));
        runDatabase(DataTask.builder(DataTask.Kind.Seed, 1)
                .store("keys")
                .transfer("move")
                .round(1)
                .build());

        assertThat(moverPod().at("/containers/0/resources"))
                .isEqualTo(Manifests.yaml("requests: {cpu: '0', memory: '0'}, limits: {memory: '1073741824'}"));
    }
}
