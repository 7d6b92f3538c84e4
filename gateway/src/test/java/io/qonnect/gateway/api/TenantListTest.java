package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TenantListTest {
    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    @BeforeEach
    void declareTenants() {
        for (String name : List.of("bank", Tenant.DEFAULT)) {
            Tenant.Quota quota = new Tenant.Quota(null, null, null, name.equals("bank") ? 1L : 2L << 30, false, null);
            gateway.add(
                    Topics.TENANTS, name, Tenant.builder(name, 1).quota(quota).build());
        }
        gateway.accept("""
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: door, namespace: hello}, spec: {components: [{name: web, manifests: [
                 {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}},
                 {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {rules: [{host: old.example.org}]}}]}]}}""");
    }

    @Test
    void teamSeesItsOwnLimitsUseAndKeptUses() {
        JsonNode page = gateway.as("team").get("/tenants").is(200).json();

        assertThat(page.findValuesAsText("namespace")).containsExactly(RecordedGateway.OWN);
        assertThat(page.path("total").asInt()).isOne();
        JsonNode own = page.at("/items/0");
        assertThat(own.at("/tenant/inherited").asBoolean()).isTrue();
        assertThat(own.at("/tenant/quota/storageBytes").asLong()).isEqualTo(2L << 30);
        assertThat(own.at("/used/storageBytes").asLong()).isEqualTo(1L << 30);
        assertThat(own.path("kept").toString()).contains("hello/door", "old.example.org");
    }

    @Test
    void filtersDoNotRevealOtherTenants() {
        for (String query : List.of("namespace=bank", "namespace=unknown", "namespace=default.tenant", "q=ban")) {
            assertThat(names("team", "?" + query)).as(query).isEmpty();
        }
        gateway.as("guest").get("/tenants").is(403);
    }

    @Test
    void viewerOfAllSeesTheDefaultAndTheNamespacesUnderIt() {
        assertThat(names("viewer", ""))
                .contains("bank", "bookinfo", Tenant.DEFAULT, "hello")
                .isSorted();
        assertThat(names("viewer", "?namespace=planned")).containsExactly("planned");
    }

    private List<String> names(String user, String query) {
        return gateway.as(user).get("/tenants" + query).is(200).json().findValuesAsText("namespace");
    }
}
