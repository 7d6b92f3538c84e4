package io.qonnect.testbed.simulation.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.lead.LeadInput;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Job of 20 minutes has two hours. Two clusters have room for one such Job each, and {@code c1} is clean from minute 40 to 80. */
class WaitingJobsTest {
    private static final AppKey NIGHT = AppKey.parse("night");
    private static final String JOB = JobFederation.document("night", 2, 20, 120);

    private final JobFederation federation = new JobFederation(2, 2);

    @BeforeEach
    void announce() {
        federation.announce("c0", 20, 300, 300, 300, 300, 200, 300);
        federation.announce("c1", 20, 400, 400, 30, 60, 400, 400);
    }

    @Test
    void choosesClusterAndStartTogetherAndCountsTheSaving() {
        publish(JOB);
        assertThat(run().explainWait("job"))
                .contains(
                        "waits to start in c1 at 2026-05-04T00:40:00Z",
                        "Waiting saves 90",
                        "at once in c0",
                        "Choosing the cluster saves 14");
        assertThat(startsUntil(120)).containsExactly("c1 40");
        SavingsAggregator report = new SavingsAggregator(Instant.EPOCH, any -> true);
        federation.plane.history().forEach(report::accept);
        Savings.Line total = report.savings().total();
        assertThat(total.savedBy(SavingPart.waiting).grams())
                .isCloseTo(9 * Objects.requireNonNull(total.used().grams()), withinPercentage(2));
        assertThat(total.savedBy(SavingPart.gain).hasAmount()).isFalse();
        assertThat(federation.counts)
                .doesNotContainKey(EventReasons.UNSCHEDULABLE)
                .containsEntry(EventReasons.START_PLANNED, 1L);
    }

    @Test
    void startsAtOnceWithoutEnoughGain() {
        publish(JOB + "  rescheduling: {minImprovementPercent: 95}\n");
        assertThat(startsUntil(60)).containsExactly("c0 0");
    }

    @Test
    void startsWhenTheForecastIsTakenBack() {
        publish(JOB);
        federation.runUntil(10);
        federation.announce("c0", 200, 300);
        federation.announce("c1", 200, 400);
        assertThat(startsUntil(12)).singleElement().asString().startsWith("c0");
    }

    @Test
    void looksAsFarAheadAsTheDeadline() {
        federation.announce(
                "c0",
                15,
                IntStream.range(0, 4 * 72)
                        .map(quarter -> quarter / 8 == 30 ? 10 : 300)
                        .toArray());
        publish(JobFederation.document("night", 2, 20, 72 * 60));
        assertThat(JobFederation.minuteOf(Objects.requireNonNull(run().plan()).start()))
                .isBetween(60 * 60, 61 * 60);
    }

    @Test
    void jobsShareTheHoursThatHaveRoom() {
        Stream.of("a", "b", "c", "d")
                .forEach(name -> federation.publish(name, JobFederation.document(name, 2, 20, 120)));
        assertThat(startsUntil(120)).containsExactly("c0 0", "c1 40", "c1 60", "c0 80");
    }

    @Test
    void aNewLeadKeepsThePlanWithoutStreams() {
        publish(JOB);
        federation.plane.loseStreams();
        federation.runUntil(10);
        federation.plane.replaceLead(2);
        assertThat(startsUntil(70)).containsExactly("c1 40");
    }

    @Test
    void plansAgainWhenItsClusterIsLost() {
        publish(JOB);
        federation.silent.add("c1");
        assertThat(startsUntil(100)).containsExactly("c0 80");
    }

    @Test
    void resumeEndsTheWait() {
        publish(JOB);
        federation
                .plane
                .lead()
                .handle(new LeadInput.ResumeRequested(NIGHT, decision().stamp(), null));
        assertThat(startsUntil(60)).containsExactly("c0 1");
    }

    @Test
    void aDeletedRunFreesItsHour() {
        publish(JOB);
        federation.publish("b", JobFederation.document("b", 2, 20, 120));
        federation.plane.delete(NIGHT);
        assertThat(startsUntil(90)).containsExactly("c1 40");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "    - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
            })
    void theSameDocumentRunsAgainOnlyAfterItsRunHasEnded(String claim) {
        for (int minute : List.of(0, 10, 50)) {
            federation.runUntil(minute);
            publish(JOB + claim);
            assertThat(JobFederation.minuteOf(run().finishBy())).isEqualTo(120);
        }
        federation.runUntil(100);
        federation.announce("c0", 20, 300, 10, 300);
        federation.announce("c1", 20, 400, 400, 30);
        publish(JOB + claim);
        assertThat(startsUntil(170)).containsExactly("c1 40", claim.isEmpty() ? "c0 120" : "c1 140");
        assertThat(decision().outages()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"finishBy: 2026-05-04T04:00:00+02:00", "finishBy: 120m, countedFrom: 2026-05-04T00:00:00Z"})
    void aVersionWithTheSameDeadlineIsNoNewRun(String deadline) {
        String fixed = JOB.replace("finishBy: 120m", deadline);
        publish(fixed);
        federation.runUntil(70);
        publish(fixed.replace("carbon: 1", "carbon: 1, cost: 1"));
        assertThat(startsUntil(120)).containsExactly("c1 40");
    }

    @Test
    void theNextRunWaitsForOneThatOverruns() {
        String slow = JOB.replace("Seconds: 1200", "Seconds: 6000");
        publish(slow);
        federation.runUntil(125);
        publish(slow);
        assertThat(startsUntil(139)).hasSize(1);
        assertThat(startsUntil(145)).hasSize(2);
    }

    private void publish(String document) {
        federation.publish("night", document);
    }

    private Decision decision() {
        return Objects.requireNonNull(federation.decisions.get(NIGHT));
    }

    private JobRun run() {
        return Objects.requireNonNull(decision().runs().get("job"));
    }

    private List<String> startsUntil(int minute) {
        federation.runUntil(minute);
        return federation.runs.stream()
                .map(run -> run.cluster() + " " + JobFederation.minuteOf(run.start()))
                .toList();
    }
}
