package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.allow.BuiltInLists;
import io.qonnect.admission.allow.Need;
import io.qonnect.demand.UncountedPodFinder;
import io.qonnect.kb.record.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a tenant can neither bring its own quota or defaults, nor get the right to change those of the agent. */
class TenantQuotaObjectsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{apiVersion: v1, kind: ResourceQuota, metadata: {name: qonnect-tenant}, spec: {hard: {pods: '99'}}}",
                "{apiVersion: v1, kind: LimitRange, metadata: {name: mine}, spec: {limits: []}}",
                "{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: LimitRange, metadata: {name: mine}}]}"
            })
    void refusesTheKinds(String manifest) {
        assertThat(ShopTenant.read(manifest).sentences())
                .anyMatch(sentence -> sentence.contains("ResourceQuota") || sentence.contains("LimitRange"));
    }

    @ParameterizedTest
    @CsvSource({"resourcequotas, patch", "resourcequotas/status, update", "limitranges, delete", "*, create"})
    void refusesRolesThatChangeThem(String resource, String verb) {
        String rule = "rules: [{apiGroups: [''], resources: ['%s'], resourceNames: [qonnect-tenant], verbs: [%s]}]"
                .formatted(resource, verb);
        assertThat(ShopTenant.violations(
                        ShopTenant.DEFAULT_LIMITS, ShopTenant.object("rbac.authorization.k8s.io/v1 Role", null, rule)))
                .isNotEmpty();
    }

    @Test
    void noKindThatEveryTenantMayUseLoosensTheQuota() {
        List<JsonNode> objects = BuiltInLists.entries(Need.KINDS).stream()
                .map(kind -> kind.split("\\.", 2))
                .<JsonNode>map(parts ->
                        Json.mapper().createObjectNode().put("kind", parts[0]).put("apiVersion", parts[1] + "/v1"))
                .toList();
        assertThat(objects).isNotEmpty();
        assertThat(UncountedPodFinder.objectsAmong(objects)).isEmpty();
    }
}
