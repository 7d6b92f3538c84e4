package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.cronJob;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.kb.tenant.ClusterLimit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rule that a move takes along what is in force, or waits and says why. */
class MoveHoldTest {
    private static final ApplicationSpec WEB = spec("", component("web", "", deployment("web")));
    private static final ApplicationSpec BILL = spec("", component("bill", "", cronJob("bill", "schedule: '@hourly'")));
    private static final Pause PAUSE = new Pause(Instant.EPOCH, "ops");

    private final DocumentLead shop = new DocumentLead();

    private void webServes() {
        shop.publish(WEB, "web a=0.9 b=0.5");
        shop.lead.settle();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PartialRollout", "FieldChanged"})
    void moveWaitsForWhatANewCopyWouldLack(ObjectNote.Kind kind) {
        webServes();
        shop.reports(
                "web",
                "a",
                report -> report.withNotes(List.of(new ObjectNote(kind, "Deployment/web", "Deployment web differs"))));

        shop.lead.declare("a", ClusterRegistration::asDraining);
        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.pending("web")).contains("InForce", "a is being drained", "Deployment web differs");
        assertThat(shop.lead.eventCodes()).contains("MoveWaits").doesNotContain("Unschedulable");

        shop.reports("web", "a", report -> report);
        shop.lead.pass(shop.lead.blip().plusSeconds(1));
        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Preparing");
    }

    @Test
    void wishWithACanaryAndOtherWeightsRollsOutInPlace() {
        String set = deployment("web").replace("Deployment", "StatefulSet");
        shop.publish(spec("", component("web", "", set)), "web a=0.9 b=0.5");
        shop.lead.settle();

        String canary = set.replace("selector:", "updateStrategy: {rollingUpdate: {partition: 1}}, selector:");
        shop.publish(spec("", component("web", "replicas: 2", canary)), "web b=0.9 a=0.1");

        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.lead.the("web", "a").generation()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"Stays, a", "Follows, b"})
    void entryOfATenantStartsBesideItsPodsAndKeepsItsPolicy(String policy, String cluster) {
        String service =
                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}}";
        ApplicationSpec spec = new ClusterLimit(List.of("a", "b"))
                .applyTo(spec("", component("web", "entry: " + policy, service, deployment("web"))));
        List.of("a", "b")
                .forEach(name -> shop.lead.declare(
                        name,
                        open -> open.withConnectivity(TestRecords.connectivity(
                                ConnectivityDriverType.SERVICE, null, ServiceExposureMode.LOAD_BALANCER, Map.of()))));
        shop.publish(spec, "web a=0.9 b=0.5", "web-entry b=0.9 a=0.5");
        shop.lead.settle();
        assertThat(shop.states()).containsExactly("web@a:Serving", "web-entry@a:Serving");

        shop.publish(spec, "web b=0.9 a=0.1", "web-entry a=0.9 b=0.5");
        shop.lead.settle();

        assertThat(shop.states()).contains("web@b:Serving", "web-entry@" + cluster + ":Serving");
    }

    private void cronJobIs(String cluster, boolean byHand) {
        boolean suspended =
                byHand || !shop.lead.the("bill", cluster).suspended().isEmpty();
        var schedule = new BatchJobStatus.Schedule("bill", suspended, null, Instant.EPOCH, byHand);
        shop.reports("bill", cluster, report -> report.withWork(new BatchJobStatus(List.of(schedule), List.of())));
    }

    private String holdInB() {
        JsonNode cronJob = shop.command("bill", "b").objects().get(0);
        return cronJob.at("/spec/suspend").asBoolean()
                ? cronJob.at("/metadata/annotations/qonnect.io~1held").asText()
                : "none";
    }

    private void moveCronJob(boolean suspendedAtFirst, boolean suspendedAtLast) {
        shop.publish(BILL, "bill a=0.9 b=0.5");
        cronJobIs("a", suspendedAtFirst);
        shop.lead.sheet("bill b=0.9 a=0.1");
        cronJobIs("b", false);
        cronJobIs("a", suspendedAtLast);
        shop.lead.pass(shop.lead.steadyFor().plus(shop.lead.drainGrace()).multipliedBy(2));
        cronJobIs("a", suspendedAtLast);
    }

    @ParameterizedTest
    @CsvSource({"true, true, by-hand", "false, true, by-hand", "true, false, none"})
    void cronJobArrivesAsItWasWhenItLeft(boolean suspendedAtFirst, boolean suspendedAtLast, String hold) {
        moveCronJob(suspendedAtFirst, suspendedAtLast);

        assertThat(holdInB()).isEqualTo(hold);
    }

    @Test
    void cronJobStaysSuspendedUntilSomebodyResumesIt() {
        moveCronJob(true, true);
        cronJobIs("b", true);
        shop.replaceLead();
        shop.publish(BILL, "bill b=0.9 a=0.1");
        assertThat(holdInB()).isEqualTo("by-hand");

        cronJobIs("b", false);

        assertThat(holdInB()).isEqualTo("none");
    }

    @Test
    void failoverTakesASuspensionAlong() {
        shop.publish(BILL, "bill a=0.9 b=0.5");
        cronJobIs("a", true);

        shop.loseCluster("a");

        assertThat(holdInB()).isEqualTo("by-hand");
    }

    private LeadInput order(@Nullable Pause pause) {
        LeadInput order = new LeadInput.PauseRequested(
                LeadFixture.APP, shop.lead.decision().stamp(), pause);
        shop.lead.give(order);
        shop.lead.drain();
        return order;
    }

    @Test
    void pauseReachesTheAgentAndStopsMovesUntilItEnds() {
        webServes();
        order(PAUSE);
        shop.lead.settle();
        shop.replaceLead();

        shop.lead.sheet("web b=0.9 a=0.1");
        shop.lead.declare("a", ClusterRegistration::asDraining);
        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.pending("web")).contains("Paused");
        assertThat(shop.command("web", "a").paused()).isTrue();

        order(null);
        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Preparing");
        assertThat(shop.command("web", "a").paused()).isFalse();
        assertThat(shop.lead.eventCodes()).contains("Unpaused");
    }

    @Test
    void pauseWithdrawsAMoveAndKeepsABrokenCopy() {
        webServes();
        shop.lead.sheet("web b=0.9 a=0.1");

        order(PAUSE);
        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Retired");
        shop.lead.says("web", "b", CopyCondition.Gone);
        shop.lead.says("web", "a", CopyCondition.Failed);
        shop.lead.pass(shop.lead.progressDeadline().multipliedBy(2));

        assertThat(shop.states()).containsExactly("web@a:Serving");
    }

    @Test
    void pausedApplicationFailsOver() {
        webServes();
        order(PAUSE);

        shop.loseCluster("a");

        assertThat(shop.states()).containsExactly("web@a:Stranded", "web@b:Preparing");
        assertThat(shop.lead.decision().pause()).isEqualTo(PAUSE);
    }

    @Test
    void orderThatIsReadAgainHasNoEffect() {
        webServes();
        LeadInput pause = order(PAUSE);
        order(null);

        shop.replaceLead();
        shop.lead.give(pause);
        shop.lead.drain();

        assertThat(shop.lead.decision().pause()).isNull();
    }

    @Test
    void orderCountsAlthoughTheLeadHasDecidedSince() {
        webServes();
        Stamp seen = shop.lead.decision().stamp();
        shop.publish(WEB, "web a=0.9 b=0.5");

        shop.lead.give(new LeadInput.PauseRequested(LeadFixture.APP, seen, PAUSE));
        shop.lead.drain();

        assertThat(shop.lead.decision().pause()).isEqualTo(PAUSE);
    }

    /** Lets web wait in a draining cluster, and publishes a wish whose scores do not arrive. */
    private void webWaitsWithoutScores(String reason) {
        shop.lead.declare("a", ClusterRegistration::asDraining);
        shop.publish(new Application(LeadFixture.APP, WEB).wish(2));
        assertThat(shop.pending("web")).contains(reason);
    }

    @Test
    void reasonEndsWithThePauseWhileScoresAreAwaited() {
        webServes();
        order(PAUSE);
        shop.lead.settle();
        webWaitsWithoutScores("Paused");

        order(null);

        assertThat(shop.lead.decision().pending("web")).isNull();
    }

    @Test
    void reasonEndsWithAForcedDrainWhileScoresAreAwaited() {
        webServes();
        order(PAUSE);
        shop.lead.settle();
        webWaitsWithoutScores("Paused");

        shop.lead.declare("a", ClusterRegistration::asForced);

        assertThat(shop.lead.decision().pending("web")).isNull();
    }

    @Test
    void reasonEndsWithTheRollOutWhileScoresAreAwaited() {
        webServes();
        ObjectNote canary = new ObjectNote(ObjectNote.Kind.PartialRollout, "Deployment/web", "Deployment web differs");
        shop.reports("web", "a", report -> report.withNotes(List.of(canary)));
        webWaitsWithoutScores("InForce");

        shop.reports("web", "a", report -> report);
        shop.lead.pass(shop.lead.blip().plusSeconds(1));

        assertThat(shop.lead.decision().pending("web")).isNull();
    }
}
