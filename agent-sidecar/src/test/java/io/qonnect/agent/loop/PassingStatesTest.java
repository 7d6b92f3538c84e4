package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.boundClaim;
import static io.qonnect.agent.loop.Manifests.job;
import static io.qonnect.agent.loop.Manifests.pod;
import static io.qonnect.agent.loop.Manifests.run;
import static io.qonnect.agent.loop.Manifests.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that no report and no deletion follows from a state that lasts only for moments. */
class PassingStatesTest {
    private static final String RUNNING =
            "phase: Running, conditions: [{type: Ready, status: 'True'}], containerStatuses: [{name: main, state: {running: {}}}]";
    private static final String EXITED = "containerStatuses: [{name: main, state: {terminated: {exitCode: 0}}}]";
    private static final ObjectNode JOB = job("bill", "completions: 2, completionMode: Indexed", "");

    private final WatchedCluster cluster = new WatchedCluster();

    private void startJob() {
        cluster.send(run(1, JOB));
        cluster.make(part(0, RUNNING));
        cluster.edit(JOB, "status: {active: 1, ready: 1}");
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Available);
        cluster.reports
                .components
                .subList(0, cluster.reports.components.size() - 1)
                .clear();
    }

    private static ObjectNode part(int index, String status) {
        return pod(
                "bill-" + index,
                "bill",
                "",
                "restartPolicy: Never, initContainers: [{name: proxy, restartPolicy: Always}]",
                status);
    }

    private void assertAlwaysRunningOrCompleted() {
        assertThat(cluster.reports.components)
                .allMatch(report ->
                        report.completed() || !report.workOrNone().runs().isEmpty());
    }

    /**
     * The steps are those of the kubelet and the Job controller, which counts a success before it sets the condition.
     */
    @Test
    void aJobOfTwoPartsStaysAvailableAndRunsUntilItIsComplete() {
        startJob();
        for (int index = 0; index < 2; index++) {
            cluster.make(part(index, RUNNING));
            cluster.edit(JOB, "status: {active: 1, ready: 0}");
            cluster.make(part(index, "phase: Running, " + EXITED));
            cluster.make(part(index, "phase: Succeeded, " + EXITED));
            cluster.edit(JOB, "status: {active: 0, ready: 0, succeeded: " + (index + 1) + "}");
            if (index == 0) {
                cluster.make(part(1, "phase: Pending"));
            }
        }
        cluster.edit(JOB, "status: {conditions: [{type: SuccessCriteriaMet, status: 'True'}]}");
        assertThat(cluster.report().completed()).isFalse();
        cluster.edit(JOB, "status: {conditions: [{type: Complete, status: 'True'}]}");

        assertThat(cluster.report().completed()).isTrue();
        assertThat(cluster.report().workOrNone().runs()).isEmpty();
        assertThat(cluster.reports.components).allMatch(report -> report.condition() == CopyCondition.Available);
        assertAlwaysRunningOrCompleted();
    }

    @Test
    void aCompleteJobLeavesNoGapWhenTheNextCommandArrives() {
        startJob();
        cluster.complete(JOB);

        cluster.send(run(2, JOB));

        assertThat(cluster.report().completed()).isTrue();
        assertAlwaysRunningOrCompleted();
    }

    @Test
    void aJobRunsBeforeTheWatchShowsIt() {
        cluster.loop.onCommand(run(1, JOB));

        assertThat(cluster.report().workOrNone().runs()).hasSize(1);
    }

    @Test
    void aSuspendedJobRunsOnlyOnceItHasDoneAPart() {
        ObjectNode queued = job("bill", "completions: 2, suspend: true", "");
        cluster.send(run(1, queued));
        assertThat(cluster.report().workOrNone().runs()).isEmpty();

        cluster.edit(queued, "status: {succeeded: 1}");

        assertThat(cluster.report().workOrNone().runs()).hasSize(1);
    }

    @Test
    void theEndOfANativeSidecarIsNoTrouble() {
        startJob();

        cluster.make(part(
                0,
                "phase: Running, initContainerStatuses: [{name: proxy, state: {terminated: {exitCode: 137}}}], "
                        + EXITED));

        assertThat(cluster.reports.components)
                .allMatch(report -> report.reason() == null && report.condition() == CopyCondition.Available);
    }

    @Test
    void aRestartedAgentReportsNothingUntilItsKindsAreListed() {
        cluster.send(run(1, boundClaim("data")));
        cluster.reports.components.clear();

        cluster.restart(
                observed -> observed.setListing("v1", "PersistentVolumeClaim", true), run(1, boundClaim("data")));
        assertThat(cluster.reports.components).isEmpty();

        cluster.loop.watched().setListing("v1", "PersistentVolumeClaim", false);
        cluster.loop.onKindListed();
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Available);
    }

    @Test
    void aKindThatCannotBeWatchedOnlyDelaysTheFirstReport() {
        cluster.send(run(1, boundClaim("data")));
        cluster.reports.components.clear();

        cluster.restart(observed -> observed.setListing("v1", "PersistentVolumeClaim", true));
        cluster.pass(Duration.ofSeconds(11));

        assertThat(cluster.reports.components).isNotEmpty();
    }

    @Test
    void aReadinessFailureOfTenSecondsDoesNotCostTheLastOldPod() {
        ObjectNode set = statefulSet("db", "");
        String unready = RUNNING.replace("'True'", "'False'");
        cluster.send(run(1, set));
        cluster.edit(set, "status: {updateRevision: db-new}");
        for (int blip = 0; blip < 4; blip++) {
            cluster.make(pod("db-0", "db", "db-old", "", unready));
            cluster.pass(Duration.ofSeconds(10));
            assertThat(cluster.actions()).isEmpty();
            cluster.make(pod("db-0", "db", "db-old", "", RUNNING));
        }

        cluster.make(pod("db-0", "db", "db-old", "", unready));
        cluster.pass(Duration.ofSeconds(31));

        assertThat(cluster.actions()).containsExactly("Deleted Pod/db-0");
    }
}
