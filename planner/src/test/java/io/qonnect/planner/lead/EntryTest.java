package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.reading.ApplicationReader;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Pending;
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

/** A component whose Ingress stays or follows. The entry's own scores always prefer c, and never count. */
class EntryTest {
    private static final String FOLLOWS = "{policy: Follows, overlap: 5m}";
    private static final String IN_A = "web a=0.9 b=0.5 c=0.1";
    private static final String IN_B = "web b=0.9 a=0.5 c=0.1";
    private static final String ENTRY = "web-entry c=0.9 b=0.5 a=0.1";

    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void join() {
        Stream.of("a", "b", "c").forEach(stage::cluster);
    }

    @Test
    void staysWhenItsPodsMove() {
        connect("a", "b", "c");
        serveInA("Stays");

        stage.sheet(IN_B, ENTRY);
        settle("b");

        assertThat(stage.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
    }

    @Test
    void startsWhereThePodsServeWhenTheFieldComesWithAMove() {
        connect("a", "b", "c");
        publish(1, null, "");
        stage.sheet(IN_A);
        stage.settle();

        publish(2, "Stays", "");
        stage.sheet(IN_B, ENTRY);
        settle("b");

        assertThat(stage.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
    }

    @Test
    void keepsThePodsWhereItHasAWayToThem() {
        connect("a", "c");
        serveInA("Stays");

        stage.sheet("web b=0.9 c=0.5 a=0.1", ENTRY);

        assertThat(stage.states()).containsExactly("web@a:Serving", "web@c:Preparing", "web-entry@a:Serving");
    }

    @Test
    void saysThatThePodsHaveNoWayToLeave() {
        serveInA("Stays");

        stage.sheet("web b=0.9 a=NotInAffinity", ENTRY);

        assertThat(stage.states()).containsExactly("web@a:Serving", "web-entry@a:Serving");
        assertThat(stage.decision().pending()).singleElement().matches(pending -> pending.has(Pending.NO_WAY));
    }

    @Test
    void outlastsADrainWithAReason() {
        connect("a", "b", "c");
        serveInA("Stays");

        stage.declare("a", open -> open.withConnectivity(oneNetwork()).asDraining());
        settle("b");

        assertThat(stage.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
        assertThat(stage.decision().pending())
                .extracting(Pending::message)
                .singleElement()
                .asString()
                .startsWith("a is being drained; web-entry has the address that users know there: it stays.");
    }

    @Test
    void waitsForALostClusterAndHoldsUpNoFailover() {
        serveInA("Stays");

        lose("a");
        assertThat(stage.states()).containsExactly("web@a:Retired", "web@b:Serving", "web-entry@a:Stranded");

        stage.heal("a");
        stage.says("web-entry", "a", CopyCondition.Available);
        assertThat(stage.state("web-entry", "a")).isEqualTo(CopyState.Serving);
    }

    @Test
    void isNotFencedWithAnExclusiveApplication() {
        stage.watch(2000, "a", "b", "c");
        publish(1, "Stays", "failover: {fencing: Strict}");
        stage.sheet(IN_A, ENTRY);
        stage.settle();

        stage.silence("a");
        stage.pass(Duration.ofMinutes(2));

        assertThat(stage.states()).containsExactly("web@a:Retired", "web@b:Preparing", "web-entry@a:Stranded");
    }

    @Test
    void startsAnewBesideItsPodsWhenItsClusterIsForgotten() {
        serveInA("Stays");
        lose("a");

        stage.declare("a", ClusterRegistration::asForgotten);
        stage.settle();

        assertThat(stage.states()).containsExactly("web@b:Serving", "web-entry@b:Serving");
    }

    @Test
    void goesToTheClusterThatIsNamedForIt() {
        connect("a", "b", "c");
        serveInA("Stays");

        publish(2, "{policy: Stays, cluster: c}", "");
        stage.sheet(IN_A, "web-entry c=0.9 a=NotInAffinity");
        settle("a");

        assertThat(stage.states()).containsExactly("web@a:Serving", "web-entry@a:Draining", "web-entry@c:Serving");
    }

    @Test
    void followsOnlyWhenThePodsServe() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);

        stage.sheet(IN_B, ENTRY);
        assertThat(stage.states()).containsExactly("web@a:Serving", "web@b:Preparing", "web-entry@a:Serving");

        settle("b");
        assertThat(announced()).containsExactly("b");
    }

    @Test
    void startsWithThePodsWithoutAWayAndGetsTheNameWhenTheyServe() {
        serveInA(FOLLOWS);
        assertThat(announced()).containsExactly("a");

        stage.sheet(IN_B, ENTRY);
        stage.lasts("web-entry", "b");
        assertThat(stage.state("web-entry", "b")).isEqualTo(CopyState.Preparing);
        assertThat(announced()).containsExactly("a");

        settle("b");
        assertThat(announced()).containsExactly("b");
    }

    @Test
    void passesCallsOnUntilItsOverlapIsOver() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);

        stage.sheet(IN_B, ENTRY);
        settle("b");
        stage.pass(Duration.ofMinutes(4));
        assertThat(stage.states()).containsExactly("web@b:Serving", "web-entry@a:Draining", "web-entry@b:Serving");

        stage.pass(Duration.ofMinutes(1));
        assertThat(stage.state("web-entry", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void keepsTheOldPodsForItsOverlapIfItHasNoWayToTheNewOnes() {
        serveInA(FOLLOWS);

        stage.sheet(IN_B, ENTRY);
        stage.settle();
        stage.pass(Duration.ofMinutes(4));
        assertThat(stage.state("web", "a")).isEqualTo(CopyState.Draining);

        stage.pass(Duration.ofMinutes(1));
        stage.settle();
        assertThat(stage.states()).containsExactly("web@b:Serving", "web-entry@b:Serving");
    }

    @Test
    void getsItsNameBackWhenThePodsReturnDuringTheOverlap() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);
        stage.sheet(IN_B, ENTRY);
        settle("b");

        publish(2, FOLLOWS, "");
        stage.sheet(IN_A, ENTRY);
        assertThat(announced()).as("the pods do not serve in a yet").containsExactly("b");
        settle("a");

        assertThat(announced()).containsExactly("a");
    }

    @Test
    void keepsItsNameWhenTheNewCopyFails() {
        connect("a", "b", "c");
        serveInA(FOLLOWS);

        stage.sheet(IN_B, ENTRY);
        stage.lasts("web", "b");
        stage.says("web-entry", "b", CopyCondition.Failed);
        settle("b");

        assertThat(stage.states()).containsExactly("web@b:Serving", "web-entry@a:Serving");
        assertThat(announced()).containsExactly("a");
    }

    @Test
    void followsAFailover() {
        serveInA(FOLLOWS);

        lose("a");

        assertThat(stage.states())
                .containsExactly("web@a:Retired", "web@b:Serving", "web-entry@a:Draining", "web-entry@b:Serving");
        assertThat(announced()).containsExactly("b");

        stage.declare("a", ClusterRegistration::asForgotten);
        stage.settle();
        assertThat(stage.states()).containsExactly("web@b:Serving", "web-entry@b:Serving");
    }

    @Test
    void beginsItsOverlapWhenItsLostClusterReturns() {
        serveInA(FOLLOWS);
        lose("a");
        stage.pass(Duration.ofMinutes(6));

        stage.heal("a");
        stage.pass(Duration.ofMinutes(4));
        assertThat(stage.state("web-entry", "a")).isEqualTo(CopyState.Draining);

        stage.pass(Duration.ofMinutes(2));
        assertThat(stage.state("web-entry", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void isNotAnnouncedInAFailoverBeforeItsPodsServe() {
        serveInA(FOLLOWS);

        stage.silence("a");
        stage.pass(stage.lostAfter());
        stage.says("web-entry", "b", CopyCondition.Available);
        assertThat(announced()).doesNotContain("b");

        stage.says("web", "b", CopyCondition.Available);
        assertThat(announced()).contains("b");
    }

    private void serveInA(String entry) {
        publish(1, entry, "");
        stage.sheet(IN_A, ENTRY);
        stage.settle();
        assertThat(stage.states()).containsExactly("web@a:Serving", "web-entry@a:Serving");
    }

    private void lose(String cluster) {
        stage.silence(cluster);
        stage.pass(stage.lostAfter());
        stage.settle();
    }

    /** Lets the clusters carry out their commands, and report that they lead calls to the pods in one of them. */
    private void settle(String podsIn) {
        stage.settle();
        Stream.of("a", "b", "c").forEach(cluster -> stage.routes(cluster, "web", podsIn));
        stage.settle();
    }

    private void connect(String... clusters) {
        Stream.of(clusters).forEach(cluster -> stage.declare(cluster, open -> open.withConnectivity(oneNetwork())));
    }

    private static Connectivity oneNetwork() {
        return new Connectivity(null, "one", null, Map.of());
    }

    /** Returns the clusters whose command has an Ingress that external-dns does not ignore. */
    private List<String> announced() {
        ComponentSpec entry = spec(FOLLOWS, "").component("web-entry").orElseThrow();
        return stage.decision().copiesOf("web-entry").stream()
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
        stage.wish(new Application(LeadFixture.APP, spec(entry, more)).wish(generation));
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
