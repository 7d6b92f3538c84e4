package io.qonnect.client.analysis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.QuotaEnforcement;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotaEnforcementChecksTest {
    private static final ComponentReport RUNNING = ComponentReport.builder(
                    ComponentKey.parse("shop/shop/web"), new Stamp(1, 1), 1, CopyCondition.Available)
            .podsScheduled(true)
            .readyReplicas(1)
            .wantedReplicas(1)
            .build();

    private static String found(boolean wanted, ComponentReport report) {
        return QuotaEnforcementChecks.check("shop", wanted, report)
                .map(finding ->
                        FindingStandards.checked(List.of(finding)).get(0).found())
                .orElse("");
    }

    @Test
    void findsNothingWhereAgentAndTenantAgree() {
        assertThat(found(false, RUNNING)).isEmpty();
        assertThat(found(true, RUNNING.withQuota(new QuotaEnforcement(null, 0, null))))
                .isEmpty();
        assertThat(found(true, RUNNING.withReadyReplicas(0)))
                .as("nothing runs yet")
                .isEmpty();
    }

    @Test
    void namesAnAgentThatDoesNotEnforce() {
        assertThat(found(true, RUNNING)).contains("is not enforced");
        assertThat(found(true, RUNNING.withQuota(new QuotaEnforcement("no rights", 0, null))))
                .contains("is not enforced: no rights");
    }

    @Test
    void namesAQuotaThatOutlastsItsTenant() {
        assertThat(found(false, RUNNING.withQuota(new QuotaEnforcement(null, 0, null))))
                .contains(" has not ended ");
    }

    @Test
    void namesKeptPods() {
        assertThat(found(true, RUNNING.withQuota(new QuotaEnforcement(null, 3, null))))
                .endsWith(": 3.");
    }

    @Test
    void saysWhyOnlyTheTotalsAreEnforced() {
        String database = "Cluster.postgresql.cnpg.io/db";
        assertThat(found(true, RUNNING.withQuota(new QuotaEnforcement(null, 0, database))))
                .contains("only the tenant's totals", database);
        assertThat(found(true, RUNNING.withQuota(new QuotaEnforcement("no status", 0, database))))
                .contains("is not enforced: no status");
    }
}
