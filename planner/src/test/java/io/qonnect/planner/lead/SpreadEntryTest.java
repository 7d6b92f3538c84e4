package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.status.SlotState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the entries of a component in two clusters. */
class SpreadEntryTest {
    private static final String TARGET = "external-dns.alpha.kubernetes.io/target";
    private static final String INGRESS =
            "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}";
    private static final String FOLLOWS = "entry: {policy: Follows, overlap: 10s}";

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void join() {
        fleet.join("c");
    }

    @Test
    void anEntryThatFollowsPublishesTheAddressesOfAllCopies() {
        serve(FOLLOWS + ", spread: {clusters: 2}", "web a=0.9 b=0.8 c=0.1");

        hasAddress("a", "192.0.2.1");
        hasAddress("b", "192.0.2.2");

        assertThat(List.of(target("a"), target("b"))).containsOnly("192.0.2.1,192.0.2.2");
    }

    @Test
    void theSurvivorWithdrawsTheAddressOfALostCluster() {
        serve(FOLLOWS + ", spread: {clusters: 2}", "web a=0.9 b=0.8 c=0.1");
        hasAddress("a", "192.0.2.1");
        hasAddress("b", "192.0.2.2");

        fleet.lose("a");

        assertThat(target("b")).isEqualTo("192.0.2.2");
        assertThat(fleet.lead().states()).contains("web@c:Preparing", "web-entry@c:Preparing");
    }

    @Test
    void hostNamesAreNotMerged() {
        serve(FOLLOWS + ", spread: {clusters: 2}", "web a=0.9 b=0.8 c=0.1");

        hasAddress("a", "a.example.org");
        hasAddress("b", "b.example.org");

        assertThat(List.of(target("a"), target("b"))).containsOnly("a.example.org");
    }

    @Test
    void theEntryThatRemainsIsBesideThePodsThatRemain() {
        serve(FOLLOWS + ", spread: {clusters: 2}", "web a=0.9 b=0.8 c=0.1");
        hasAddress("a", "192.0.2.1");
        hasAddress("b", "192.0.2.2");

        serve(FOLLOWS, "web b=0.9 a=0.8 c=0.1");
        fleet.lead().pass(Duration.ofSeconds(10));
        fleet.lead().settle();

        assertThat(fleet.lead().states()).containsExactly("web@b:Serving", "web-entry@b:Serving");
        assertThat(target("b")).isEmpty();
    }

    @Test
    void anAddressThatOneReportLacksIsWithdrawnOnlyAfterABlip() {
        serve(FOLLOWS + ", spread: {clusters: 2}", "web a=0.9 b=0.8 c=0.1");
        hasAddress("a", "192.0.2.1");
        hasAddress("b", "192.0.2.2");

        fleet.lead().says("web-entry", "a", CopyCondition.Available);
        assertThat(target("b")).isEqualTo("192.0.2.1,192.0.2.2");

        fleet.lead().pass(fleet.lead().blip().plusSeconds(1));
        assertThat(target("b")).isEqualTo("192.0.2.2");
    }

    @Test
    void aNewAddressTakesNoSecretToAClusterThatIsRuledOut() {
        serve(FOLLOWS + ", spread: {clusters: 2}", "web a=0.9 b=0.8 c=0.1");
        String fields = FOLLOWS + ", spread: {clusters: 2}, placement: {clusterAffinity: {clusterNames: [a, c]}}";
        String ingress = INGRESS.replace("spec: {", "spec: {tls: [{secretName: tls}], ");
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: tls}, stringData: {tls.key: example}}";
        fleet.publish(
                "",
                List.of(component("web", fields, "web:1", ingress, secret)),
                "web a=0.9 c=0.1 b=NotInAffinity",
                "web-entry c=0.9");

        hasAddress("a", "192.0.2.1");

        assertThat(fleet.clustersAt("web-entry", 1)).containsExactly("b");
        assertThat(fleet.lead().the("web-entry", "a").dnsTargets()).containsValue("192.0.2.1");
    }

    private void serve(String fields, String sheet) {
        fleet.publish("", List.of(component("web", fields, "web:1", INGRESS)), sheet, "web-entry c=0.9");
        fleet.lead().settle();
    }

    private void hasAddress(String cluster, String address) {
        fleet.shop.reports("web-entry", cluster, report -> report.withEntries(Map.of("Ingress/web", List.of(address))));
    }

    private String target(String cluster) {
        return fleet.shop
                .command("web-entry", cluster)
                .objects()
                .get(0)
                .at("/metadata/annotations")
                .path(TARGET)
                .asText();
    }

    @Test
    void anEntryThatFollowsIsAsWishedInAllItsSlots() {
        serve(FOLLOWS + ", spread: {clusters: 2}", "web a=0.9 b=0.8 c=0.1");

        assertThat(fleet.lead().core.view().spread(LeadFixture.APP))
                .hasSize(2)
                .allSatisfy((component, spread) ->
                        assertThat(spread.count(SlotState.Serving)).isEqualTo(2));
    }
}
