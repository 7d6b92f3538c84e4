package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.DataClusterFixture.CLAIM;
import static io.qonnect.agent.loop.DataClusterFixture.SAVED;
import static io.qonnect.agent.loop.DataClusterFixture.task;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.DestinationNeeds;
import io.qonnect.kb.report.ComponentReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the source of a move proves about its claims before it stops a pod. */
class MoveObstacleTest {
    private final DataClusterFixture cluster = new DataClusterFixture();
    private final ObjectNode claim = Manifests.boundClaim(CLAIM);

    @BeforeEach
    void start() {
        cluster.run(DataTask.keep(0, "store", List.of()));
        cluster.add(claim);
    }

    private void deleteClaimInUse() {
        cluster.ownPod();
        claim.withObject("/metadata").put("deletionTimestamp", "2026-01-01T00:00:00Z");
    }

    private void assertKeepsRunning() {
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.hasPermit()).isTrue();
        assertThat(cluster.api.writes).noneMatch(write -> write.matches("delete (StatefulSet|Pod).*"));
    }

    @Test
    void reportsAClaimThatIsBeingDeletedAndDoesNotSeed() {
        deleteClaimInUse();
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.data().obstacle()).contains(CLAIM);
        assertThat(cluster.data().bytes()).isNull();

        cluster.run(task(DataTask.Kind.Seed, 1));

        assertThat(cluster.result().claimLost()).isTrue();
        assertThat(cluster.all("Job")).isEmpty();
    }

    @Test
    void refusesToStopForAClaimThatIsDeletedAfterTheLastRound() {
        cluster.seed();
        deleteClaimInUse();

        cluster.stop(task(DataTask.Kind.Save, 1));

        assertThat(cluster.report().reason()).isEqualTo(ComponentReport.STOP_REFUSED);
        assertThat(cluster.result().claimLost()).isTrue();
        assertKeepsRunning();
        cluster.restart();
        assertKeepsRunning();
        cluster.stop(null);
        assertKeepsRunning();
        cluster.run(DataTask.keep(1, "store", List.of()));
        assertKeepsRunning();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherSavesNorStartsWithoutAClaimThatGoesDuringThePause(boolean replaced) {
        cluster.seed();
        cluster.stop(task(DataTask.Kind.Save, 1));
        cluster.api.objects.remove(ObjectRef.of(claim));
        if (replaced) {
            cluster.add(Manifests.boundClaim(CLAIM));
        }
        cluster.pass(Duration.ofSeconds(3));
        assertThat(cluster.result().claimLost()).isTrue();

        cluster.run(DataTask.keep(1, "store", List.of()));

        assertThat(cluster.hasPermit()).isFalse();
    }

    @Test
    void missesAClaimThatIsReplacedBetweenRoundsButNotBetweenMoves() {
        cluster.seed();
        cluster.add(Manifests.boundClaim(CLAIM));

        cluster.run(task(DataTask.Kind.Seed, 1).withRound(2));
        assertThat(cluster.result().claimLost()).isTrue();

        cluster.run(task(DataTask.Kind.Seed, 1).withTransfer("next"));
        assertThat(cluster.variable("ACTION")).isEqualTo("Open");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        batch/v1 | CronJob    | jobTemplate: {spec: {template: {spec: {%s}}}}
        batch/v1 | Job        | suspend: true, template: {spec: {%s}}
        apps/v1  | Deployment | replicas: 0, template: {spec: {%s}}
        """)
    void countsAnIdleWorkloadAsAUser(String apiVersion, String kind, String spec) {
        cluster.seed();
        cluster.add(Manifests.object(
                apiVersion, kind, "backup", "spec: {" + spec.formatted(Manifests.mounting(CLAIM)) + "}"));

        cluster.stop(task(DataTask.Kind.Save, 1));
        assertKeepsRunning();
        cluster.run(task(DataTask.Kind.Seed, 1).withTransfer("next"));

        assertThat(cluster.result().failure())
                .contains(kind + " backup")
                .isEqualTo(cluster.data().obstacle());
    }

    @ParameterizedTest
    @CsvSource({"0, obstacle=unreadable", "1, unreadable"})
    void reportsWhatAMeasurementMeetsUntilTheNextOne(int exitCode, String result) {
        cluster.pass(Duration.ofSeconds(20));
        cluster.endJob("Measure", exitCode, result);
        assertThat(cluster.data().obstacle()).endsWith("unreadable");

        cluster.pass(Duration.ofSeconds(30));
        cluster.endJob("Measure", 0, "bytes=1");
        assertThat(cluster.data().obstacle()).isNull();
    }

    @Test
    void needsNoJobWithoutABoundClaim() {
        claim.withObject("/spec").remove("volumeName");

        cluster.run(task(DataTask.Kind.Seed, 1));

        assertThat(cluster.result().failure()).isNull();
    }

    @Test
    void tellsTheDestinationWhatThePodsNeedFromTheCluster() {
        JsonNode set = DataPermit.addTo(Manifests.statefulSet("db", """
            serviceAccountName: robot, volumes: [{name: v, configMap: {name: settings, items: [{key: a, path: a}]}}],
             containers: [{name: db, image: db, env: [{name: P, valueFrom: {secretKeyRef: {name: by-hand, key: p}}}],
             envFrom: [{secretRef: {name: store}}, {secretRef: {name: maybe, optional: true}}, {secretRef: {name: tls}}, {secretRef: {name: made}}]}]"""), Manifests.WEB);
        cluster.add(Manifests.object("v1", "Secret", "made", "data: {}"))
                .withArray("/metadata/ownerReferences")
                .add(Manifests.yaml("apiVersion: cert-manager.io/v1, kind: Certificate, name: db"));
        claim.withObject("/spec/resources/requests").put("storage", "5Gi");

        cluster.runObjects(
                task(DataTask.Kind.Seed, 1),
                DataClusterFixture.STORE,
                set,
                Manifests.object("cert-manager.io/v1", "Certificate", "db", "spec: {secretName: tls}"));
        cluster.endJob("Open", 0, "");
        cluster.endJob("Backup", 0, SAVED);

        assertThat(cluster.result().needs())
                .isEqualTo(new DestinationNeeds(
                        Map.of(
                                "ServiceAccount/robot",
                                List.of(),
                                "ConfigMap/settings",
                                List.of("a"),
                                "Secret/by-hand",
                                List.of("p")),
                        Map.of(CLAIM, 5L << 30)));
    }

    @ParameterizedTest
    @EnumSource(names = {"Release", "Discard", "Prefill"})
    void stopsForATaskThatOnlyOtherClustersThanTheHomeGet(DataTask.Kind kind) {
        deleteClaimInUse();
        cluster.stop(null);
        assertKeepsRunning();

        cluster.stop(kind.cleansUp() ? DataTask.cleanUp(kind) : task(kind, 2));

        assertThat(cluster.hasPermit()).isFalse();
        assertThat(cluster.api.writes).anyMatch(write -> write.startsWith("delete StatefulSet"));
    }
}
