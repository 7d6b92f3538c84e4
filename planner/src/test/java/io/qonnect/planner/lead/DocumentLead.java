package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.spec;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.output.OutputReconciler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A lead with the clusters a and b, whose application {@code shop} is written as a document. */
final class DocumentLead {
    LeadFixture lead = new LeadFixture();

    /** The CronJobs and runs that the reports of each cluster have. */
    final Map<String, BatchJobStatus> work = new HashMap<>();

    private final List<Wish> wishes = new ArrayList<>();

    DocumentLead() {
        lead.cluster("a");
        lead.cluster("b");
    }

    /** Publishes the next wish, and its score sheet in the form of {@link LeadFixture#sheet}. */
    void publish(ApplicationSpec spec, String... sheet) {
        publish(new Application(LeadFixture.APP, spec).wish(wishes.size() + 1L));
        lead.sheet(sheet);
    }

    void publish(Wish wish) {
        wishes.add(wish);
        lead.wish(wish);
    }

    /** Reports a copy as Available at its present stamp, with changes. */
    void reports(String component, String cluster, UnaryOperator<ComponentReport> change) {
        reports(component, cluster, CopyCondition.Available, change);
    }

    void reports(String component, String cluster, CopyCondition condition, UnaryOperator<ComponentReport> change) {
        Copy copy = lead.the(component, cluster);
        int ready = condition == CopyCondition.Available ? 1 : 0;
        lead.report(
                cluster,
                change.apply(ComponentReport.builder(
                                LeadFixture.APP.component(component), copy.stamp(), copy.generation(), condition)
                        .podsScheduled(true)
                        .readyReplicas(ready)
                        .wantedReplicas(1)
                        .work(work.getOrDefault(cluster, BatchJobStatus.NONE))
                        .build()));
    }

    /** Returns the command that a cluster gets for a component by the newest decision. */
    Command command(String component, String cluster) {
        OutputReconciler output = new OutputReconciler();
        output.onBaseline(LeadFixture.APP, lead.baseline());
        return command(output, wishes.getLast(), lead.decision(), component, cluster);
    }

    static Command command(Wish wish, Decision decision, String component, String cluster) {
        return command(new OutputReconciler(), wish, decision, component, cluster);
    }

    private static Command command(
            OutputReconciler output, Wish wish, Decision decision, String component, String cluster) {
        output.onDecision(decision, null);
        output.onWish(wish);
        return output.next(Integer.MAX_VALUE).stream()
                .filter(record -> cluster.equals(record.cluster())
                        && record.key().component().equals(component))
                .flatMap(record -> Json.tryRead(Objects.requireNonNull(record.value()), Command.class).stream())
                .findFirst()
                .orElseThrow();
    }

    List<String> states() {
        return lead.states();
    }

    /** Returns the reason codes and the message of a Pending component. */
    String pending(String component) {
        return String.valueOf(lead.decision().pending(component));
    }

    void loseCluster(String cluster) {
        lead.silence(cluster);
        lead.pass(Duration.ofSeconds(10));
    }

    void replaceLead() {
        lead = new LeadFixture(lead);
        lead.pass(Duration.ofSeconds(2));
    }

    /** Pauses the application, or ends its pause. */
    void setPaused(boolean paused) {
        lead.give(new LeadInput.PauseRequested(
                LeadFixture.APP, lead.decision().stamp(), paused ? new Pause(Instant.EPOCH, "ops") : null));
        lead.drain();
    }

    /** Registers clusters as reaching each other. */
    void connect(String... clusters) {
        Stream.of(clusters).forEach(cluster -> lead.declare(cluster, DocumentLead::connected));
    }

    static ClusterRegistration connected(ClusterRegistration open) {
        return open.withConnectivity(TestRecords.connectivity(
                ConnectivityDriverType.SERVICE, null, ServiceExposureMode.LOAD_BALANCER, Map.of()));
    }

    /** Lets the agents carry out the commands for one component, without letting time pass. */
    void obey(String component) {
        for (Copy copy : lead.decision().copiesOf(component)) {
            lead.says(component, copy.cluster(), copy.state().runs() ? CopyCondition.Available : CopyCondition.Gone);
        }
    }
}
