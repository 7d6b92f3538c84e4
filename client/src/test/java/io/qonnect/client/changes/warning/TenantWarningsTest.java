package io.qonnect.client.changes.warning;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantWarningsTest {
    private static Tenant serving(String name, String host, boolean deleted) {
        return Tenant.builder(name, 1).deleted(deleted).hosts(List.of(host)).build();
    }

    private static List<Warning> warnings(Tenant tenant, Tenant stored) {
        return TenantWarnings.of(tenant, List.of(), Map.of(stored.namespace(), stored), true);
    }

    @ParameterizedTest
    @CsvSource({
        "a.example.org, a.example.org, 1",
        "*.example.org, a.b.example.org, 1",
        "*.example.org, *.b.example.org, 1",
        "*.example.org, *.example.org, 1",
        "*.example.org, example.org, 0",
        "*.shop.org, *.myshop.org, 0",
        "a.example.org, b.a.example.org, 0"
    })
    void findsOverlappingHostsInBothDirections(String one, String other, int expected) {
        assertThat(warnings(serving("shop", one, false), serving("bank", other, false)))
                .hasSize(expected)
                .allMatch(WarningCode.HOST_OVERLAPS.of(one, "bank", other)::equals);
        assertThat(warnings(serving("shop", other, false), serving("bank", one, false)))
                .hasSize(expected);
    }

    @Test
    void ignoresTheTenantItselfAndDeletedOnes() {
        Tenant shop = serving("shop", "a.org", false);
        assertThat(warnings(shop, shop)).isEmpty();
        assertThat(warnings(shop, serving("bank", "a.org", true))).isEmpty();
    }

    @Test
    void saysThatNamespacesShareTheHostsOfTheDefault() {
        Tenant fallback = serving(Tenant.DEFAULT, "a.org", false);
        assertThat(warnings(fallback, fallback)).containsExactly(WarningCode.HOST_OF_DEFAULT_TENANT.of("a.org"));
    }

    @Test
    void hidesTheOtherTenantFromATeam() {
        Map<String, Tenant> tenants = Map.of("bank", serving("bank", "pay.a.org", false));

        assertThat(Warning.texts(TenantWarnings.of(serving("shop", "*.a.org", false), List.of(), tenants, false)))
                .singleElement()
                .asString()
                .doesNotContain("bank", "pay");
    }
}
