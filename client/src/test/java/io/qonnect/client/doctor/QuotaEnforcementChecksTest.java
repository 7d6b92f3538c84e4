package io.qonnect.client.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.QuotaEnforcement;
import org.junit.jupiter.api.Test;

class QuotaEnforcementChecksTest {
    private static final ComponentReport RUNNING = new ComponentReport(
            ComponentKey.parse("shop/shop/web"), new Stamp(1, 1), 1, CopyCondition.Available, true, 1, 1, null, null);

    private static String found(boolean wanted, ComponentReport report) {
        return QuotaEnforcementChecks.check("shop", wanted, report)
                .map(Finding::found)
                .orElse("");
    }

    @Test
    void findsNothingWhereAgentAndTenantAgree() {
        assertThat(found(false, RUNNING)).isEmpty();
        assertThat(found(true, RUNNING.withQuota(new QuotaEnforcement(null, 0))))
                .isEmpty();
        assertThat(found(true, RUNNING.withReadyReplicas(0)))
                .as("nothing runs yet")
                .isEmpty();
    }

    @Test
    void namesAnAgentThatDoesNotEnforce() {
        assertThat(found(true, RUNNING)).contains("is not enforced");
        assertThat(found(true, RUNNING.withQuota(new QuotaEnforcement("no rights", 0))))
                .contains("is not enforced: no rights");
    }

    @Test
    void namesAQuotaThatOutlastsItsTenant() {
        assertThat(found(false, RUNNING.withQuota(new QuotaEnforcement(null, 0))))
                .contains(" has not ended ");
    }

    @Test
    void namesKeptPods() {
        assertThat(found(true, RUNNING.withQuota(new QuotaEnforcement(null, 3))))
                .endsWith(": 3.");
    }
}
