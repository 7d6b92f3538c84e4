package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a component goes to the claim that an agent retains, although another cluster scores better. */
class RetainedClaimTest {
    private static final String STORE = component("store", "", claim("data"), deployment("store", "data"));
    private static final String B_IS_BETTER = "store b=0.9 a=0.1";

    private final DocumentLead shop = new DocumentLead();

    private void aRetains(AppKey application, String... claims) {
        List<ExpiringClaim> expiring = Stream.of(claims)
                .map(name -> new ExpiringClaim(application, name, Instant.MAX))
                .toList();
        shop.lead.report(
                "a",
                Report.of(
                        shop.lead.incarnation("a"),
                        shop.lead.next("a"),
                        Heartbeat.builder(250).build(),
                        expiring));
        shop.lead.drain();
    }

    @ParameterizedTest
    @CsvSource({"shop/shop, a", "shop/former, a", "other/shop, b"})
    void listedClaimIsFoundInItsNamespace(String application, String cluster) {
        aRetains(AppKey.parse(application), "data");

        shop.publish(spec("", STORE), B_IS_BETTER);

        assertThat(shop.states()).containsExactly("store@" + cluster + ":Preparing");
    }

    @Test
    void claimOfAStatefulSetIsFound() {
        aRetains(LeadFixture.APP, "data-store-0");

        shop.publish(spec("", component("store", "", statefulSet("store"))), B_IS_BETTER);

        assertThat(shop.states()).containsExactly("store@a:Preparing");
    }

    @Test
    void claimOfAnOperatorIsFound() {
        aRetains(LeadFixture.APP, "pg-1");

        shop.publish(
                spec(
                        "",
                        component(
                                "store",
                                "",
                                "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {}}")),
                B_IS_BETTER);

        assertThat(shop.states()).containsExactly("store@a:Preparing");
    }

    @Test
    void rollbackRightAfterTheDeletionFindsTheClaim() {
        aRetains(LeadFixture.APP);
        shop.publish(spec("", STORE), "store a=0.9 b=0.1");
        shop.lead.settle();
        shop.publish(SpecBuilder.deleted(LeadFixture.APP, 2));
        shop.lead.drain();

        shop.publish(spec("", STORE), B_IS_BETTER);

        assertThat(shop.states()).containsExactly("store@a:Preparing");
    }

    @Test
    void startIsRedirectedWhenTheClaimIsReportedLate() {
        shop.publish(spec("", STORE), B_IS_BETTER);

        aRetains(LeadFixture.APP, "data");

        assertThat(shop.states()).containsExactly("store@a:Preparing", "store@b:Retired");
    }

    @Test
    void wishForAnotherTierStartsThere() {
        aRetains(LeadFixture.APP, "data");

        shop.publish(spec("", STORE), "store b=0.9 a=TierMismatch");

        assertThat(shop.states()).containsExactly("store@b:Preparing");
    }
}
