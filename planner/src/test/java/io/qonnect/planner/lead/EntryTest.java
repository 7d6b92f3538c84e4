package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.render.CommandRenderer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a component whose Ingress stays in place or follows the pods. In these tests the entry's own scores always
 * prefer cluster c, and the lead must ignore these scores.
 */
class EntryTest {
    private static final String FOLLOWS = "{policy: Follows, overlap: 5m}";
    private static final String IN_A = "web a=0.9 b=0.5 c=0.1";
    private static final String IN_B = "web b=0.9 a=0.5 c=0.1";
    private static final String ENTRY = "web-entry c=0.9 b=0.5 a=0.1";

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void join() {
        Stream.of("a", "b", "c").forEach(lead::cluster);
    }

    @Test
    void staysWhenItsPodsMove() {
        connect("a", "b", "c");
        serveInA("Stays");

        lead.sheet(IN_B, ENTRY);
        settle("b");

        assertThat(lead.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
    }

    @Test
    void followsForTheSameCauseAsItsPodsMove() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);

        lead.sheet(IN_B, ENTRY);
        settle("b");

        assertThat(lead.decision().lastMove("web-entry").cause()).isEqualTo(MoveCause.Gain);
    }

    @Test
    void startsWhereThePodsServeWhenTheFieldComesWithAMove() {
        connect("a", "b", "c");
        publish(1, null, "");
        lead.sheet(IN_A);
        lead.settle();

        publish(2, "Stays", "");
        lead.sheet(IN_B, ENTRY);
        settle("b");

        assertThat(lead.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
    }

    @Test
    void keepsThePodsWhereItHasAWayToThem() {
        connect("a", "c");
        serveInA("Stays");

        lead.sheet("web b=0.9 c=0.5 a=0.1", ENTRY);

        assertThat(lead.states()).containsExactly("web@a:Serving", "web@c:Preparing", "web-entry@a:Serving");
    }

    @Test
    void saysThatThePodsHaveNoWayToLeave() {
        serveInA("Stays");

        lead.sheet("web b=0.9 a=NotInAffinity", ENTRY);

        assertThat(lead.states()).containsExactly("web@a:Serving", "web-entry@a:Serving");
        assertThat(lead.decision().pending())
                .singleElement()
                .matches(pending -> pending.has(PendingComponent.NO_NETWORK_PATH));
    }

    @Test
    void outlastsADrainWithAReason() {
        connect("a", "b", "c");
        serveInA("Stays");

        lead.declare("a", open -> open.withConnectivity(oneNetwork()).asDraining());
        settle("b");

        assertThat(lead.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
        assertThat(lead.decision().pending())
                .extracting(PendingComponent::message)
                .singleElement()
                .asString()
                .startsWith("a is being drained; web-entry has the address that users know there: it stays.");
    }

    @Test
    void waitsForALostClusterAndHoldsUpNoFailover() {
        serveInA("Stays");

        lose("a");
        assertThat(lead.states()).containsExactly("web@a:Retired", "web@b:Serving", "web-entry@a:Stranded");

        lead.heal("a");
        lead.says("web-entry", "a", CopyCondition.Available);
        assertThat(lead.state("web-entry", "a")).isEqualTo(CopyState.Serving);
    }

    @Test
    void isNotFencedWithAnExclusiveApplication() {
        lead.watch(2000, "a", "b", "c");
        publish(1, "Stays", "failover: {fencing: Strict}");
        lead.sheet(IN_A, ENTRY);
        lead.settle();

        lead.silence("a");
        lead.pass(Duration.ofMinutes(2));

        assertThat(lead.states()).containsExactly("web@a:Retired", "web@b:Preparing", "web-entry@a:Stranded");
    }

    @Test
    void startsAnewBesideItsPodsWhenItsClusterIsForgotten() {
        serveInA("Stays");
        lose("a");

        lead.declare("a", ClusterRegistration::asForgotten);
        lead.settle();

        assertThat(lead.states()).containsExactly("web@b:Serving", "web-entry@b:Serving");
    }

    @Test
    void goesToTheClusterThatIsNamedForIt() {
        connect("a", "b", "c");
        serveInA("Stays");

        publish(2, "{policy: Stays, cluster: c}", "");
        lead.sheet(IN_A, "web-entry c=0.9 a=NotInAffinity");
        settle("a");

        assertThat(lead.states()).containsExactly("web@a:Serving", "web-entry@a:Draining", "web-entry@c:Serving");
    }

    @Test
    void followsOnlyWhenThePodsServe() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);

        lead.sheet(IN_B, ENTRY);
        assertThat(lead.states()).containsExactly("web@a:Serving", "web@b:Preparing", "web-entry@a:Serving");

        settle("b");
        assertThat(announced()).containsExactly("b");
    }

    @Test
    void startsWithThePodsWithoutAWayAndGetsTheNameWhenTheyServe() {
        serveInA(FOLLOWS);
        assertThat(announced()).containsExactly("a");

        lead.sheet(IN_B, ENTRY);
        lead.lasts("web-entry", "b");
        assertThat(lead.state("web-entry", "b")).isEqualTo(CopyState.Preparing);
        assertThat(announced()).containsExactly("a");

        settle("b");
        assertThat(announced()).containsExactly("b");
    }

    @Test
    void passesCallsOnUntilItsOverlapIsOver() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);

        lead.sheet(IN_B, ENTRY);
        settle("b");
        lead.pass(Duration.ofMinutes(4));
        assertThat(lead.states()).containsExactly("web@b:Serving", "web-entry@a:Draining", "web-entry@b:Serving");

        lead.pass(Duration.ofMinutes(1));
        assertThat(lead.state("web-entry", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void keepsTheOldPodsForItsOverlapIfItHasNoWayToTheNewOnes() {
        serveInA(FOLLOWS);

        lead.sheet(IN_B, ENTRY);
        lead.settle();
        lead.pass(Duration.ofMinutes(4));
        assertThat(lead.state("web", "a")).isEqualTo(CopyState.Draining);

        lead.pass(Duration.ofMinutes(1));
        lead.settle();
        assertThat(lead.states()).containsExactly("web@b:Serving", "web-entry@b:Serving");
    }

    @Test
    void getsItsNameBackWhenThePodsReturnDuringTheOverlap() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);
        lead.sheet(IN_B, ENTRY);
        settle("b");

        publish(2, FOLLOWS, "");
        lead.sheet(IN_A, ENTRY);
        assertThat(announced()).as("the pods do not serve in a yet").containsExactly("b");
        settle("a");

        assertThat(announced()).containsExactly("a");
    }

    @Test
    void keepsItsNameWhenTheNewCopyFails() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);

        lead.sheet(IN_B, ENTRY);
        lead.lasts("web", "b");
        lead.says("web-entry", "b", CopyCondition.Failed);
        settle("b");

        assertThat(lead.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
        assertThat(announced()).containsExactly("a");
    }

    @Test
    void followsAFailover() {
        serveInA(FOLLOWS);

        lose("a");

        assertThat(lead.states())
                .containsExactly("web@a:Retired", "web@b:Serving", "web-entry@a:Draining", "web-entry@b:Serving");
        assertThat(announced()).containsExactly("b");

        lead.declare("a", ClusterRegistration::asForgotten);
        lead.settle();
        assertThat(lead.states()).containsExactly("web@b:Serving", "web-entry@b:Serving");
    }

    @Test
    void beginsItsOverlapWhenItsLostClusterReturns() {
        serveInA(FOLLOWS);
        lose("a");
        lead.pass(Duration.ofMinutes(6));

        lead.heal("a");
        lead.pass(Duration.ofMinutes(4));
        assertThat(lead.state("web-entry", "a")).isEqualTo(CopyState.Draining);

        lead.pass(Duration.ofMinutes(2));
        assertThat(lead.state("web-entry", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void isNotAnnouncedInAFailoverBeforeItsPodsServe() {
        serveInA(FOLLOWS);

        lead.silence("a");
        lead.pass(lead.lostAfter());
        lead.says("web-entry", "b", CopyCondition.Available);
        assertThat(announced()).doesNotContain("b");

        lead.says("web", "b", CopyCondition.Available);
        assertThat(announced()).contains("b");
    }

    private void serveInA(String entry) {
        publish(1, entry, "");
        lead.sheet(IN_A, ENTRY);
        lead.settle();
        assertThat(lead.states()).containsExactly("web@a:Serving", "web-entry@a:Serving");
    }

    private void lose(String cluster) {
        lead.silence(cluster);
        lead.pass(lead.lostAfter());
        lead.settle();
    }

    /**
     * Lets the clusters carry out their commands. Each cluster then reports a route to the pods in the cluster
     * {@code podsIn}.
     */
    private void settle(String podsIn) {
        lead.settle();
        Stream.of("a", "b", "c").forEach(cluster -> lead.routes(cluster, "web", podsIn));
        lead.settle();
    }

    private void connect(String... clusters) {
        Stream.of(clusters).forEach(cluster -> lead.declare(cluster, open -> open.withConnectivity(oneNetwork())));
    }

    private static Connectivity oneNetwork() {
        return TestRecords.connectivity(null, "one", null, Map.of());
    }

    /** Returns the clusters whose command has an Ingress that external-dns does not ignore. */
    private List<String> announced() {
        ComponentSpec entry = spec(FOLLOWS, "").component("web-entry").orElseThrow();
        return lead.decision().copiesOf("web-entry").stream()
                .filter(copy -> copy.state().runs())
                .filter(copy -> {
                    JsonNode ingress = CommandRenderer.run(LeadFixture.APP, copy, entry, false)
                            .objects()
                            .get(0);
                    return !ingress.at("/metadata/annotations").has("external-dns.alpha.kubernetes.io/controller");
                })
                .map(Copy::cluster)
                .toList();
    }

    private void publish(long generation, @Nullable String entry, String more) {
        lead.wish(new Application(LeadFixture.APP, spec(entry, more)).wish(generation));
    }

    private static ApplicationSpec spec(@Nullable String entry, String more) {
        String document = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: shop}
            spec:
              %s
              components:
              - name: web
                %s
                manifests:
                - apiVersion: networking.k8s.io/v1
                  kind: Ingress
                  metadata: {name: web}
                  spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
                - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
                - apiVersion: apps/v1
                  kind: Deployment
                  metadata: {name: web}
                  spec:
                    selector: {matchLabels: {app: web}}
                    template:
                      metadata: {labels: {app: web}}
                      spec: {containers: [{name: web, image: "web:1"}]}
            """.formatted(more, entry == null ? "" : "entry: " + entry);
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
    }
}
