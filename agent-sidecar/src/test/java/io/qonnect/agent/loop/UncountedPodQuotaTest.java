package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.QuotaEnforcement;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the quota of a namespace in which an operator makes pods that no manifest describes. */
class UncountedPodQuotaTest {
    private static final ComponentKey DATABASE = ComponentKey.parse("shop/store/db");
    private static final ObjectNode QUOTA = Manifests.object("v1", "ResourceQuota", QuotaPolicy.OBJECT_NAME, "");
    private static final ObjectNode POSTGRES =
            Manifests.object("postgresql.cnpg.io/v1", "Cluster", "db", "spec: {instances: 3}");
    private static final QuotaPolicy TOTALS = new QuotaPolicy("shop", 25, 4000L, 1L << 30, 10L << 30);
    private static final QuotaPolicy NO_TOTALS = new QuotaPolicy("shop", 25, null, null, null);
    private static final String SUM =
            "pods: '2', requests.cpu: 200m, requests.memory: 128Mi, requests.storage: '0', persistentvolumeclaims: '0'";
    private static final String SUM_AND_TOTALS =
            "requests.cpu: 4200m, requests.memory: 1152Mi, requests.storage: 10240Mi";

    private final WatchedCluster cluster = new WatchedCluster();
    private final ObjectNode web = Manifests.deployment("web", requesting("100m"));

    @BeforeEach
    void runWeb() {
        cluster.loop.quotas().begin();
        cluster.send(Manifests.run(1, web));
        cluster.becomeReady(web);
    }

    private void enforce(QuotaPolicy policy) {
        cluster.loop.quotas().onPolicy("shop", policy);
        cluster.settle();
    }

    private void placeDatabase() {
        cluster.send(Manifests.run(DATABASE, 2, 2, POSTGRES));
    }

    private static String requesting(String cpu) {
        return "containers: [{name: main, resources: {requests: {cpu: '" + cpu + "', memory: 64Mi}}}]";
    }

    private void startOperatorsPods(int count) {
        for (int number = 0; number < count; number++) {
            cluster.make(Manifests.object(
                    "v1",
                    "Pod",
                    "db-" + number,
                    "metadata: {ownerReferences: [{kind: Cluster, name: db, controller: true}]}, spec: {"
                            + requesting("1") + "}"));
        }
    }

    private JsonNode hard() {
        return cluster.live(QUOTA).at("/spec/hard");
    }

    private void updateStatus() {
        ObjectNode patch = Manifests.yaml(
                "status: {hard: {pods: null, persistentvolumeclaims: null, requests.cpu: null, requests.memory: null, requests.storage: null}}");
        hard().properties().forEach(limit -> patch.withObject("/status/hard").set(limit.getKey(), limit.getValue()));
        cluster.api.edit(ObjectRef.of(QUOTA), patch);
    }

    private QuotaEnforcement reported() {
        return Objects.requireNonNull(cluster.report().quota());
    }

    @Test
    void addsTheTotalsBeforeTheObjectIsApplied() {
        enforce(TOTALS);
        cluster.api.writes.clear();
        placeDatabase();
        assertThat(hard()).isEqualTo(Manifests.yaml(SUM_AND_TOTALS));
        assertThat(cluster.api.writes)
                .containsSubsequence("apply ResourceQuota shop/qonnect-tenant", "apply Cluster shop/db");
        assertThat(reported()).isEqualTo(new QuotaEnforcement(null, 0, "Cluster.postgresql.cnpg.io/db"));
    }

    @Test
    void boundsOnlyWhatTheTenantLimits() {
        placeDatabase();
        enforce(new QuotaPolicy("shop", 25, 4000L, null, null));
        assertThat(hard()).isEqualTo(Manifests.yaml("requests.cpu: 4200m"));
        enforce(new QuotaPolicy("shop", 25, null, null, 0L));
        assertThat(hard()).isEqualTo(Manifests.yaml("requests.storage: '0'"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waitsUntilTheStatusHasLostTheLimitsToo(boolean totals) {
        enforce(totals ? new QuotaPolicy("shop", 25, 0L, 0L, 0L) : NO_TOTALS);
        updateStatus();
        cluster.loop.onCommand(Manifests.run(DATABASE, 2, 2, POSTGRES));
        cluster.pass(Duration.ofMillis(500));
        assertThat(cluster.has(POSTGRES)).isFalse();

        updateStatus();
        cluster.pass(Duration.ofMillis(500));
        assertThat(cluster.has(POSTGRES)).isTrue();

        cluster.api.writes.clear();
        cluster.pass(Duration.ofMinutes(5));
        assertThat(cluster.api.writes).noneMatch(write -> write.endsWith("qonnect-tenant"));
        assertThat(reported().problem()).isNull();
    }

    @Test
    void returnsToTheSumWithoutDeletingAPodOrTheQuota() {
        enforce(TOTALS);
        placeDatabase();
        updateStatus();
        startOperatorsPods(3);
        cluster.send(Manifests.delete(DATABASE, 3));
        cluster.pass(Duration.ofSeconds(30));
        assertThat(hard()).isEqualTo(Manifests.yaml(SUM));
        assertThat(reported()).isEqualTo(new QuotaEnforcement(null, 0, null));
        assertThat(cluster.api.writes)
                .noneMatch(write -> write.startsWith("delete Pod") || write.startsWith("delete ResourceQuota"));
    }

    @Test
    void podsAndClaimsThatStayTakeNothingFromPlacedOnes() {
        enforce(NO_TOTALS);
        placeDatabase();
        startOperatorsPods(20);
        cluster.make(Manifests.boundClaim("db-0"));
        cluster.send(Manifests.delete(DATABASE, 3));
        assertThat(hard().path("persistentvolumeclaims").asText()).isEqualTo("1");

        cluster.edit(
                web,
                "status: {conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: 'exceeded quota: qonnect-tenant, requested: pods=1'}]}");
        assertThat(hard().path("pods").asText()).isEqualTo("22");
        cluster.edit(web, "status: {conditions: []}");
        assertThat(hard().path("pods").asText()).isEqualTo("2");
        assertThat(cluster.api.writes).noneMatch(write -> write.startsWith("delete Pod"));
    }

    @ParameterizedTest
    @CsvSource({"3, 4200m", "6, 6200m"})
    void keepsOnlyWhatRanAboveTheTotals(int pods, String cpu) {
        placeDatabase();
        startOperatorsPods(pods);
        cluster.make(Manifests.boundClaim("db-0"));
        enforce(TOTALS);
        assertThat(hard()).isEqualTo(Manifests.yaml(SUM_AND_TOTALS).put("requests.cpu", cpu));
        assertThat(reported().keptPods()).isZero();
    }
}
