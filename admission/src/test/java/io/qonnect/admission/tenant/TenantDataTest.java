package io.qonnect.admission.tenant;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that {@code data} needs no permission of a tenant, and gives it none. */
class TenantDataTest {
    private static final String DATA = "data: {store: keys}";
    private static final String DB = statefulSet("db");
    private static final String LABEL = "labels: {qonnect.io/mover: qonnect-mover-db}";

    private static ApplicationUsage usage(ApplicationSpec spec) {
        return ApplicationUsage.of(new Application(new AppKey("shop", "shop"), spec).wish(1));
    }

    @Test
    void acceptsAComponentWithDataAndCountsItOnce() {
        ApplicationSpec with = spec("", component("db", DATA, DB));

        assertThat(TenantCheck.violations(ShopTenant.DEFAULT_LIMITS, with)).isEmpty();
        assertThat(usage(with)).isEqualTo(usage(spec("", component("db", "", DB))));
    }

    @Test
    void stillChecksItsClaims() {
        ApplicationSpec fast =
                spec("", component("db", DATA, DB.replace("accessModes", "storageClassName: fast, accessModes")));

        assertThat(TenantCheck.violations(ShopTenant.DEFAULT_LIMITS, fast))
                .extracting(violation -> violation.use().name())
                .containsExactly("fast");
    }

    @Test
    void refusesTheMoversLabelOnPods() {
        assertThat(ShopTenant.read(DB.replace(
                                "template: {metadata: {labels: {",
                                "template: {metadata: {labels: {qonnect.io/mover: a, "))
                        .problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.RESERVED_LABEL);
    }

    @Test
    void refusesTheMoversLabelWhereAnOperatorMayReadIt() {
        String cluster =
                ShopTenant.object("postgresql.cnpg.io/v1 Cluster", null, "spec: {inheritedMetadata: {" + LABEL + "}}");

        assertThat(ShopTenant.violations(ShopTenant.with(List.of("Cluster.postgresql.cnpg.io"), Map.of()), cluster))
                .singleElement()
                .matches(violation -> violation.problem().sentence().contains("mentions the label qonnect.io/mover"));
    }
}
