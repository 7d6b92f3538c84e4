package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests entries under waves, a pause, a rollback and a restore. */
class OperatedEntryTest {
    private static final String INGRESS =
            "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}";
    private static final String FOLLOWS = "entry: {policy: Follows, overlap: 1m}";
    private static final String STAYS = "entry: Stays";
    private static final String IN_A = "web a=0.9 b=0.1";
    private static final String IN_B = "web b=0.9 a=0.1";
    private static final String ENTRY = "web-entry a=0.9 b=0.5";

    private final SpreadLead fleet = new SpreadLead();
    private final DocumentLead shop = fleet.shop;

    private void publish(String fields, String image, String... sheet) {
        fleet.publish("", List.of(component("web", fields, image, INGRESS)), sheet);
    }

    private void serveInA(String fields) {
        shop.connect("a", "b");
        publish(fields, "web:1", IN_A, ENTRY);
        shop.lead.settle();
    }

    private void moveToB() {
        shop.lead.sheet(IN_B, ENTRY);
        shop.lead.settle();
    }

    @Test
    void anEntryChangesAtOnceAndDoesNotGoBackWithAWave() {
        String fields = FOLLOWS + ", spread: {clusters: 2}";
        fleet.publish("rollout: {}", List.of(component("web", fields, "web:1", INGRESS)), IN_A, ENTRY);
        shop.lead.settle();

        fleet.publish(
                "rollout: {}",
                List.of(component(
                        "web", fields, "web:2", INGRESS.replace("spec: {", "spec: {ingressClassName: new, "))),
                IN_A,
                ENTRY);
        assertThat(fleet.clustersAt("web", 2)).containsExactly("a");
        shop.lead.says("web", "a", CopyCondition.Failed);

        assertThat(fleet.clustersAt("web", 1)).containsExactly("a", "b");
        assertThat(fleet.clustersAt("web-entry", 2)).containsExactly("a", "b");
    }

    @Test
    void aPauseKeepsTheEntryIfItsPodsHaveNotArrived() {
        serveInA(FOLLOWS);
        shop.lead.sheet(IN_B, ENTRY);

        shop.setPaused(true);
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("web@a:Serving", "web-entry@a:Serving");
        assertThat(shop.command("web-entry", "a").paused()).isTrue();
    }

    @Test
    void aPausedEntryFollowsPodsThatHaveArrived() {
        serveInA(FOLLOWS);
        shop.lead.sheet(IN_B, ENTRY);
        shop.lead.lasts("web", "b");

        shop.setPaused(true);
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("web@b:Serving", "web-entry@a:Draining", "web-entry@b:Serving");
    }

    @Test
    void aRollbackLeavesAnEntryThatStays() {
        serveInA(STAYS);
        publish(STAYS, "web:2", IN_B, ENTRY);
        shop.lead.settle();

        publish(STAYS, "web:1", IN_B, "web-entry b=0.9 a=0.1");
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
        assertThat(fleet.clustersAt("web-entry", 3)).containsExactly("a");
    }

    @Test
    void aRollbackToAVersionWithoutEntryBringsTheIngressToThePods() {
        serveInA(STAYS);
        moveToB();

        publish("", "web:1", IN_B);
        assertThat(shop.states()).contains("web-entry@a:Serving");
        shop.lead.settle();
        shop.lead.pass(Duration.ofSeconds(30));
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("web@b:Serving");
        assertThat(shop.command("web", "b").objects().toString()).contains("Ingress");
    }

    @Test
    void aRestoreLeavesAnEntryThatStaysApartFromItsPods() {
        restore(STAYS, "web@b", "web-entry@a");

        assertThat(shop.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
    }

    @ParameterizedTest
    @CsvSource({"web-entry@a, web-entry@b", "web-entry@b, web-entry@a"})
    void aRestoreDuringTheOverlapKeepsTheEntryBesideThePods(String older, String newer) {
        restore(FOLLOWS, "web@b", older, newer);

        assertThat(shop.lead.log)
                .flatExtracting(decision -> decision.copiesOf("web-entry"))
                .filteredOn(copy -> copy.cluster().equals("b"))
                .allMatch(copy -> copy.state().runs());
        assertThat(shop.states()).containsExactly("web@b:Serving", "web-entry@b:Serving");
    }

    /** Publishes to a lead without decisions, whose agents report copies with rising stamps. */
    private void restore(String fields, String... running) {
        shop.connect("a", "b");
        for (int i = 0; i < running.length; i++) {
            String[] copy = running[i].split("@", 2);
            shop.lead.report(
                    copy[1],
                    ComponentReport.builder(
                                    LeadFixture.APP.component(copy[0]), new Stamp(1, i + 1), 1, CopyCondition.Available)
                            .podsScheduled(true)
                            .readyReplicas(1)
                            .wantedReplicas(1)
                            .build());
        }
        publish(fields, "web:1", "web a=0.9 b=0.9", "web-entry b=0.9 a=0.9");
        shop.lead.settle();
    }
}
