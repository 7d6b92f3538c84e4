package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.WEB;
import static io.qonnect.agent.loop.Manifests.boundClaim;
import static io.qonnect.agent.loop.Manifests.claim;
import static io.qonnect.agent.loop.Manifests.delete;
import static io.qonnect.agent.loop.Manifests.job;
import static io.qonnect.agent.loop.Manifests.mounting;
import static io.qonnect.agent.loop.Manifests.moveAway;
import static io.qonnect.agent.loop.Manifests.object;
import static io.qonnect.agent.loop.Manifests.run;
import static io.qonnect.agent.loop.Manifests.statefulSet;
import static io.qonnect.agent.loop.Manifests.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the claims that operators make for a component's custom resources. */
class OperatorClaimsTest {
    private static final ObjectNode POSTGRES =
            object("postgresql.cnpg.io/v1", "Cluster", "pg", "spec: {instances: 1, storage: {size: 1Gi}}");

    private WatchedCluster cluster = new WatchedCluster();

    /**
     * Replays CloudNativePG for a Cluster of one instance, after {@code persistentvolumeclaim/build.go} and {@code getOrphanPVCs}
     * in its source. The operator takes back a claim with the Cluster's label and a serial number, but only if the claim has no
     * owner at all. Otherwise the operator creates the claim, fills it with a Job, and then starts a pod that the Cluster controls.
     */
    private void reconcilePostgres() {
        String labels = "labels: {cnpg.io/cluster: pg, cnpg.io/instanceName: pg-1";
        ObjectNode data = boundClaim("pg-1");
        if (cluster.has(data)) {
            ObjectNode orphan = Objects.requireNonNull(cluster.api.objects.get(ObjectRef.of(data)));
            assertThat(orphan.at("/metadata/ownerReferences"))
                    .as("the operator skips a claim with owners")
                    .isEmpty();
            assertThat(orphan.at("/metadata/annotations").has("cnpg.io/nodeSerial"))
                    .isTrue();
            cluster.ownedBy(POSTGRES, orphan);
        } else {
            data.withObject("/metadata")
                    .setAll(
                            yaml(
                                    labels
                                            + ", cnpg.io/pvcRole: PG_DATA}, annotations: {cnpg.io/nodeSerial: '1', cnpg.io/pvcStatus: initializing}"));
            cluster.make(cluster.ownedBy(POSTGRES, data));
            ObjectNode initdb =
                    cluster.ownedBy(POSTGRES, object("batch/v1", "Job", "pg-1-initdb", "metadata: {" + labels + "}}"));
            cluster.make(initdb);
            cluster.make(
                    cluster.ownedBy(initdb, object("v1", "Pod", "pg-1-initdb-x", "spec: {" + mounting("pg-1") + "}")));
            cluster.edit(data, "metadata: {annotations: {cnpg.io/pvcStatus: ready}}");
            cluster.delete(initdb);
        }
        cluster.make(cluster.ownedBy(
                POSTGRES,
                object("v1", "Pod", "pg-1", "metadata: {" + labels + "}}, spec: {" + mounting("pg-1") + "}")));
    }

    private String startPostgres() {
        cluster.send(run(1, POSTGRES));
        reconcilePostgres();
        assertThat(cluster.report().claims()).containsExactly("pg-1");
        return cluster.uid(claim("pg-1"));
    }

    @Test
    void cloudNativePgFindsItsDataAfterAMoveAwayAndBack() {
        String uid = startPostgres();

        cluster.send(moveAway(2));
        cluster.pass(Duration.ofHours(1));
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(cluster.report().kept()).isEqualTo("pg-1");
        cluster.send(run(3, POSTGRES));
        reconcilePostgres();

        assertThat(cluster.uid(claim("pg-1"))).isEqualTo(uid);
        assertThat(cluster.report().claims()).containsExactly("pg-1");
    }

    @Test
    void aKeptClaimIsDeletedWithItsComponentLater() {
        startPostgres();
        cluster.send(moveAway(2));

        cluster.restart(delete(WEB, 3));

        assertThat(cluster.has(claim("pg-1"))).isFalse();
        assertThat(cluster.report().kept()).isNull();
    }

    @Test
    void anOwnedClaimSurvivesACrashAtEveryWriteOfAMove() {
        for (int write = 1; write <= 5; write++) {
            cluster = new WatchedCluster();
            String uid = startPostgres();
            cluster.api.dieAfter(write);
            assertThatThrownBy(() -> cluster.send(moveAway(2))).isInstanceOf(InMemoryMemberApi.Died.class);

            cluster.restart(moveAway(2));

            assertThat(cluster.uid(claim("pg-1"))).isEqualTo(uid);
            assertThat(cluster.live(claim("pg-1")).at("/metadata/ownerReferences"))
                    .isEmpty();
            assertThat(cluster.report().kept()).isEqualTo("pg-1");
        }
    }

    @Test
    void aDeletionTakesOwnedClaimsUnlessAMarkKeepsThem() {
        startPostgres();
        ObjectNode marked = cluster.ownedBy(POSTGRES, boundClaim("pg-1-wal"));
        marked.withObject("/metadata/annotations").put("argocd.argoproj.io/sync-options", "Delete=false");
        cluster.make(marked);
        cluster.pass(Duration.ofMinutes(1));

        cluster.send(delete(WEB, 2));

        assertThat(cluster.has(marked)).isTrue();
        assertThat(cluster.has(claim("pg-1"))).isFalse();
        assertThat(cluster.actions())
                .containsExactly("Deleted Cluster.postgresql.cnpg.io/pg", "Deleted PersistentVolumeClaim/pg-1");
    }

    @Test
    void aRetainedClaimGoesBackToTheResourceThatOwnedIt() {
        cluster = new WatchedCluster(Duration.ofDays(1));
        String uid = startPostgres();
        cluster.send(delete(WEB, 2));
        assertThat(cluster.expiring).hasSize(1);

        cluster.send(run(3, POSTGRES));
        reconcilePostgres();
        cluster.pass(Duration.ofDays(2));

        assertThat(cluster.uid(claim("pg-1"))).isEqualTo(uid);
        assertThat(cluster.expiring).isEmpty();
    }

    @Test
    void findsTheClaimsOfAnOperatorsStatefulSetWithoutItsPods() {
        ObjectNode prometheus = object("monitoring.coreos.com/v1", "Prometheus", "main", "");
        cluster.send(run(1, prometheus));
        cluster.make(cluster.ownedBy(prometheus, statefulSet("prometheus-main", "")));
        cluster.make(boundClaim("data-prometheus-main-0"));
        cluster.make(boundClaim("data-prometheus-other-0"));

        cluster.pass(Duration.ofMinutes(1));

        assertThat(cluster.report().claims()).containsExactly("data-prometheus-main-0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void remembersStrimzisUnownedClaimsWhileItsPodsAreGone(boolean mayReadPodSets) {
        if (!mayReadPodSets) {
            cluster.api.unreadable.add("StrimziPodSet");
        }
        ObjectNode kafka = object("kafka.strimzi.io/v1beta2", "Kafka", "bus", "");
        ObjectNode neighbour = object("kafka.strimzi.io/v1beta2", "Kafka", "bus-2", "");
        cluster.send(run(1, kafka));
        cluster.make(neighbour);
        ObjectNode broker = startBroker(kafka);
        startBroker(neighbour);
        assertThat(cluster.report().claims()).containsExactly("data-bus-kafka-0");
        cluster.reports.components.clear();

        cluster.delete(broker);
        cluster.restart(run(1, kafka));
        cluster.pass(Duration.ofHours(1));
        assertThat(cluster.reports.components)
                .isNotEmpty()
                .allMatch(report -> report.claims().equals(List.of("data-bus-kafka-0")));

        cluster.send(delete(WEB, 2));
        assertThat(cluster.has(claim("data-bus-kafka-0")))
                .as("the operator would not delete it either")
                .isTrue();
    }

    private ObjectNode startBroker(ObjectNode kafka) {
        String name = ObjectRef.of(kafka).name();
        ObjectNode set =
                cluster.ownedBy(kafka, object("core.strimzi.io/v1beta2", "StrimziPodSet", name + "-kafka", ""));
        cluster.make(set);
        cluster.make(boundClaim("data-" + name + "-kafka-0"));
        ObjectNode pod = cluster.ownedBy(
                set,
                object(
                        "v1",
                        "Pod",
                        name + "-kafka-0",
                        "metadata: {labels: {strimzi.io/cluster: " + name + "}}, spec: {"
                                + mounting("data-" + name + "-kafka-0") + "}"));
        cluster.make(pod);
        return pod;
    }

    @Test
    void ignoresTheClaimsOfEphemeralVolumes() {
        startPostgres();

        cluster.make(cluster.ownedBy(object("v1", "Pod", "pg-1", ""), boundClaim("pg-1-scratch")));
        cluster.pass(Duration.ofMinutes(2));

        assertThat(cluster.report().claims()).containsExactly("pg-1");
    }

    @Test
    void keepsAClaimWhoseOwnerIsReplaced() {
        ObjectNode job = job("import", "", "image: a");
        cluster.send(run(1, job));
        cluster.make(cluster.ownedBy(job, boundClaim("results")));

        cluster.send(run(2, job("import", "", "image: b")));

        assertThat(cluster.has(claim("results"))).isTrue();
        assertThat(cluster.actions()).containsExactly("Deleted Job/import", "Retained PersistentVolumeClaim/results");
        assertThat(cluster.report().claims()).containsExactly("results");
    }

    @Test
    void findsAClaimThatAServingDeploymentOwnsWithoutMountingIt() {
        ObjectNode web = Manifests.deployment("web", "");
        cluster.send(run(1, web));

        cluster.make(cluster.ownedBy(web, boundClaim("cache")));

        assertThat(cluster.report().claims()).containsExactly("cache");
    }
}
