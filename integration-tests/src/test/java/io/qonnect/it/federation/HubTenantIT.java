package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.backup.Backup;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tenant resources in a real API server. */
@OnFleet
@Tag("slow")
class HubTenantIT {
    @TempDir
    static Path folder;

    private static TestHub hub;

    @BeforeAll
    static void start() throws InterruptedException {
        hub = new TestHub(folder);
        hub.startGateway();
    }

    @AfterAll
    static void stop() {
        hub.close();
    }

    private static void create(String name, String spec) {
        hub.api.create(
                LocalHubCluster.TENANTS,
                null,
                TestHub.yaml("{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: %s}, spec: %s}"
                        .formatted(name, spec)));
    }

    private static void patch(String name, String mergePatch) {
        hub.api.patch(LocalHubCluster.TENANTS, null, name, TestHub.yaml(mergePatch));
    }

    private static JsonNode awaitTenant(String name, Predicate<JsonNode> condition) {
        return await(name)
                .atMost(Fleet.PATIENCE)
                .until(() -> hub.api.get(LocalHubCluster.TENANTS, null, name).orElseThrow(), condition);
    }

    private static JsonNode awaitReason(String name, String reason) {
        return awaitTenant(name, tenant -> TestHub.reason(tenant).equals(reason));
    }

    private static void awaitGone(String name) {
        await(name + " is gone")
                .atMost(Fleet.PATIENCE)
                .until(() -> hub.api.get(LocalHubCluster.TENANTS, null, name).isEmpty());
    }

    private static Optional<Tenant> inKafka(String name) {
        return Backup.parse(hub.operator.run("backup")).tenants().stream()
                .filter(tenant -> tenant.namespace().equals(name))
                .findFirst();
    }

    @Test
    void limitsTheApplicationsOfItsCommitAndOutlivesThem() {
        hub.createNamespace("git-life");
        hub.create(TestHub.resource("git-life", "web", "1"));
        create("git-life", "{quota: {components: 0}}");
        hub.awaitReason("git-life", "web", "Refused");

        patch("git-life", "{spec: {clusters: [edge-energy], quota: {components: 1, cpu: 0.5}}}");
        hub.awaitReason("git-life", "web", "Serving");
        assertThat(Fleet.shared().available("git-life")).containsEntry("web", Set.of("edge-energy"));
        awaitTenant(
                "git-life", tenant -> tenant.at("/status/summary/cpu").asText().equals("1m of 500m"));
        assertThat(inKafka("git-life").orElseThrow().quota().enforced()).isTrue();
        ApiResource dryRun = new ApiResource(ApplicationReader.API_VERSION, "applications?dryRun=All");
        assertThatThrownBy(() -> hub.api.create(dryRun, "git-life", TestHub.resource("git-life", "second", "1")))
                .hasMessageContaining(ErrorCodes.TENANT_QUOTA);

        hub.api.delete(LocalHubCluster.TENANTS, null, "git-life");
        awaitReason("git-life", "InUse");
        assertThat(inKafka("git-life")).isPresent();
        hub.delete("git-life", "web");
        awaitGone("git-life");
        assertThat(inKafka("git-life")).isEmpty();
    }

    @Test
    void ownsItsTenantUntilItIsTakenOver() {
        create("git-owner", "{}");
        awaitReason("git-owner", "InForce");
        assertThat(hub.operator
                        .attempt("set", "tenant", "git-owner", "--cpu", "1")
                        .err())
                .contains("hub/main", "--take-over");
        assertThat(hub.operator.attempt("delete", "tenant", "git-owner").err()).contains("hub/main");

        hub.operator.run("set", "tenant", "git-owner", "--cpu", "1", "--take-over");
        awaitReason("git-owner", "TakenOver");
        patch("git-owner", "{metadata: {annotations: {qonnect.io/take-over: again}}}");
        awaitReason("git-owner", "InForce");
        assertThat(inKafka("git-owner").orElseThrow().quota().cpuMillis()).isNull();

        hub.api.delete(LocalHubCluster.TENANTS, null, "git-owner", "Orphan");
        awaitGone("git-owner");
        hub.operator.run("delete", "tenant", "git-owner");
    }

    @Test
    void saysWhatIsWrongOrProbablyWrong() {
        assertThatThrownBy(() -> create("git-typo", "{quota: {cpus: 1}}"))
                .hasMessageContaining("spec.quota.cpus is not known");

        create("git-typo", "{clusters: [edge-enrgy], hosts: [pay.git.example.org]}");
        assertThat(awaitReason("git-typo", "InForce").at("/status/warnings/0").asText())
                .endsWith("Did you mean \"edge-energy\"?");
        var set = hub.operator.attempt(
                "set", "tenant", "git-other", "--hosts", "*.git.example.org", "--clusters", "fog-cots");
        assertThat(set.err()).contains("The tenant git-typo has pay.git.example.org", "Did you mean \"fog-cost\"?");
        assertThat(set.code()).isZero();
        assertThat(awaitTenant(
                                "git-typo",
                                tenant -> tenant.at("/status/warnings").size() == 2)
                        .toString())
                .doesNotContain("git-other");

        hub.api.delete(LocalHubCluster.TENANTS, null, "git-typo");
        awaitGone("git-typo");
        hub.operator.run("delete", "tenant", "git-other");
    }

    @Test
    void keepsLimitsAndMirrorsApplicationsWithoutTheDefinition() {
        create("git-undefined", "{clusters: [edge-energy]}");
        awaitReason("git-undefined", "InForce");
        hub.api.delete(LocalHubCluster.DEFINITIONS, null, "tenants.qonnect.io");
        await().atMost(Fleet.PATIENCE)
                .until(() -> hub.api
                        .get(LocalHubCluster.DEFINITIONS, null, "tenants.qonnect.io")
                        .isEmpty());

        hub.createReady("git-undefined", 1);
        assertThat(Fleet.shared().available("git-undefined")).containsEntry("app-0", Set.of("edge-energy"));

        hub.local.define("tenant");
        create("git-undefined", "{clusters: [edge-energy], deletionPolicy: Delete}");
        awaitReason("git-undefined", "InForce");
        hub.api.delete(LocalHubCluster.TENANTS, null, "git-undefined");
        awaitGone("git-undefined");
        assertThat(inKafka("git-undefined")).isEmpty();
        hub.end("git-undefined");
    }
}
