package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import io.qonnect.planner.render.CommandRenderer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the move of a component with a CronJob from cluster a to cluster b. */
class CronJobMoveTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T10:00:30Z");
    private static final Instant LAST_RUN = Instant.parse("2026-01-01T10:05:00Z");
    private static final BatchJobStatus.Run RUN = new BatchJobStatus.Run("bill-29454365", "bill", null, false);

    private LeadFixture lead = new LeadFixture();

    private void begin(String policy) {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(JobWishes.wish(1, JobWishes.cronJob("bill", policy)));
        lead.sheet("front a=0.9 b=0.5");
        assertThat(active()).containsExactly("a");
        reports("a", LAST_RUN);
        lead.wish(JobWishes.wish(2, JobWishes.cronJob("bill", policy)));
        lead.sheet("front b=0.9 a=0.1");
    }

    /** Reports a copy whose CronJob is in the state that its command specifies. */
    private void reports(String cluster, @Nullable Instant lastRun, BatchJobStatus.Run... runs) {
        Copy copy = lead.the("front", cluster);
        boolean suspended = copy.suspended().contains("bill") || !copy.state().runs();
        JobWishes.reports(
                lead,
                cluster,
                new BatchJobStatus(List.of(TestRecords.schedule("bill", suspended, lastRun, CREATED)), List.of(runs)));
    }

    private void passGrace() {
        lead.pass(lead.drainGrace().plus(lead.steadyFor()).plusMillis(300));
    }

    private void suspendInA(String policy) {
        begin(policy);
        reports("b", null);
        passGrace();
        assertThat(lead.states()).containsExactly("front@a:Draining", "front@b:Serving");
        assertThat(active()).isEmpty();
    }

    private List<String> active() {
        return lead.decision().copies().stream()
                .filter(c -> c.state().runs() && c.suspended().isEmpty())
                .map(Copy::cluster)
                .toList();
    }

    private Map<String, Instant> lastRuns(String cluster) {
        return Objects.requireNonNull(lead.the("front", cluster).schedules()).lastRuns();
    }

    @Test
    void continuesAfterTheLastRunOfTheOldCopy() {
        suspendInA("Allow");

        reports("a", LAST_RUN);
        assertThat(active()).containsExactly("b");
        assertThat(lastRuns("b")).containsExactly(Map.entry("bill", LAST_RUN));

        reports("b", LAST_RUN);
        passGrace();
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Serving");
        assertThat(lead.log)
                .allMatch(d ->
                        d.copies().stream().filter(c -> c.suspended().isEmpty()).count() <= 1);
    }

    @Test
    void keepsTheOldCopyUntilTheNewOneHasContinuedFromItsLastRun() {
        suspendInA("Allow");
        lead.cluster("c");
        lead.wish(JobWishes.wish(3, JobWishes.cronJob("bill", "Allow")));
        lead.sheet("front c=0.9 b=0.1 a=0.05");
        lead.says("front", "c", CopyCondition.Failed);
        reports("b", null);
        reports("a", LAST_RUN);
        passGrace();
        assertThat(active()).isEmpty();
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Draining);

        lead.says("front", "c", CopyCondition.Gone);

        assertThat(lastRuns("b")).containsExactly(Map.entry("bill", LAST_RUN));
    }

    @Test
    void continuesFromTheCreationOfACronJobThatNeverRan() {
        suspendInA("Allow");
        reports("a", null);
        assertThat(lastRuns("b")).containsExactly(Map.entry("bill", CREATED));
    }

    @Test
    void startsNoRunInACopyThatNeverBecomesAvailable() {
        begin("Allow");
        lead.says("front", "b", CopyCondition.Progressing);
        assertThat(active()).containsExactly("a");

        lead.says("front", "b", CopyCondition.Failed);
        assertThat(lead.state("front", "b")).isEqualTo(CopyState.Retired);
        assertThat(lead.log)
                .noneMatch(d -> d.copiesOf("front").stream()
                        .anyMatch(c -> c.cluster().equals("a") && !c.suspended().isEmpty()));
    }

    @Test
    void waitsUntilTheSuspensionIsCertain() {
        suspendInA("Allow");
        JobWishes.reports(
                lead,
                "a",
                new BatchJobStatus(List.of(TestRecords.schedule("bill", false, LAST_RUN, CREATED)), List.of()));
        passGrace();
        assertThat(active()).isEmpty();
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Draining);
    }

    @Test
    void letsARunEndWhileTheNextOnesStartInTheNewCopy() {
        suspendInA("Allow");
        reports("a", LAST_RUN, RUN);
        assertThat(active()).containsExactly("b");
        reports("b", LAST_RUN.plusSeconds(60));
        lead.pass(lead.startDeadline().multipliedBy(2));
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Draining);

        reports("a", LAST_RUN);
        lead.pass(lead.gap());
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void forbidsARunBesideOneInTheOldCopy() {
        suspendInA("Forbid");
        reports("a", LAST_RUN, RUN);
        passGrace();
        assertThat(active()).isEmpty();

        reports("a", LAST_RUN);
        lead.pass(lead.gap());
        assertThat(active()).containsExactly("b");
    }

    @Test
    void replacesARunByTheNextOneInTheNewCopy() {
        suspendInA("Replace");
        reports("a", LAST_RUN, RUN);
        reports("b", LAST_RUN);
        passGrace();
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Draining);

        reports("b", LAST_RUN.plusSeconds(60));
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void passesEachCronJobOnByItself() {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(JobWishes.wish(1, JobWishes.cronJob("bill", "Forbid"), JobWishes.cronJob("poll", "Forbid")));
        lead.sheet("front a=0.9 b=0.5");
        reports("a", LAST_RUN, RUN);
        lead.declare("a", ClusterRegistration::asDraining);
        reports("b", null);
        passGrace();

        JobWishes.reports(
                lead,
                "a",
                new BatchJobStatus(
                        List.of(
                                TestRecords.schedule("bill", true, LAST_RUN, CREATED),
                                TestRecords.schedule("poll", true, LAST_RUN, CREATED)),
                        List.of(RUN)));

        assertThat(lead.the("front", "b").suspended()).containsExactly("bill");
    }

    @Test
    void waitsForARunThatCannotStartOnlyUntilTheStartDeadline() {
        suspendInA("Forbid");
        reports("a", LAST_RUN, new BatchJobStatus.Run(RUN.name(), "bill", null, true));
        assertThat(active()).isEmpty();

        lead.pass(lead.startDeadline());
        assertThat(active()).containsExactly("b");
    }

    @Test
    void endsARunBeforeTheNextOneWhenTheDrainIsForced() {
        suspendInA("Forbid");
        reports("a", LAST_RUN, RUN);
        lead.declare("a", ClusterRegistration::asForced);
        assertThat(active()).isEmpty();

        passGrace();
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Retired);
        assertThat(active()).isEmpty();

        reports("a", LAST_RUN);
        assertThat(active()).containsExactly("b");
        assertThat(lastRuns("b")).containsExactly(Map.entry("bill", LAST_RUN));
    }

    @Test
    void doesNotWaitForAForcedDrainWhoseClusterIsLost() {
        suspendInA("Forbid");
        reports("a", LAST_RUN, RUN);
        lead.declare("a", ClusterRegistration::asForced);
        lead.silence("a");
        lead.pass(lead.lostAfter());
        assertThat(lead.the("front", "b").suspended()).isEmpty();
    }

    @Test
    void returnsToTheOldCopyWithTheLastRunOfTheNewOne() {
        suspendInA("Allow");
        reports("a", LAST_RUN, RUN);
        reports("b", LAST_RUN.plusSeconds(60));

        lead.says("front", "b", CopyCondition.Failed);
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Retired");
        assertThat(active()).isEmpty();

        reports("b", LAST_RUN.plusSeconds(120));
        assertThat(active()).containsExactly("a");
        assertThat(lastRuns("a")).containsExactly(Map.entry("bill", LAST_RUN.plusSeconds(120)));
    }

    @Test
    void isFinishedByAnotherLead() {
        suspendInA("Forbid");
        reports("a", LAST_RUN, RUN);

        lead = new LeadFixture(lead);
        passGrace();
        assertThat(active()).isEmpty();
        reports("a", LAST_RUN);
        lead.pass(lead.gap());
        assertThat(active()).containsExactly("b");
        assertThat(lastRuns("b")).containsExactly(Map.entry("bill", LAST_RUN));
    }

    @Test
    void trustsAnOlderAgentThatHasAppliedTheSuspension() {
        suspendInA("Forbid");
        lead.says("front", "a", CopyCondition.Available);
        assertThat(active()).containsExactly("b");
        assertThat(lastRuns("b")).isEmpty();
    }

    @Test
    void doesNotWaitForAClusterThatIsLostInMidMove() {
        suspendInA("Forbid");
        lead.silence("a");
        lead.pass(lead.lostAfter());
        assertThat(lead.the("front", "b").suspended()).isEmpty();
    }

    @Test
    void failsOverWithoutWaiting() {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(JobWishes.wish(1, JobWishes.cronJob("bill", "Forbid")));
        lead.sheet("front a=0.9 b=0.5");
        reports("a", LAST_RUN, RUN);

        lead.silence("a");
        lead.pass(lead.lostAfter());

        assertThat(lead.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
        assertThat(lead.the("front", "b").schedules()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void passesToAnotherComponentInAnotherCluster(boolean frontStays) {
        lead.cluster("a");
        lead.cluster("b");
        JsonNode bill = JobWishes.cronJob("bill", "Forbid");
        lead.wish(JobWishes.wish(1, bill));
        lead.sheet("front a=0.9 b=0.5");
        reports("a", LAST_RUN, RUN);
        SpecBuilder split = new SpecBuilder()
                .component(Bookinfo.component("back", Tier.edge).withManifests(List.of(bill)));
        lead.wish(ShopWishes.wish(
                (frontStays ? split.component(Bookinfo.component("front", Tier.edge)) : split).only(Objective.energy),
                2));
        lead.sheet("back b=0.9 a=NotInAffinity", "front a=0.9");
        assertThat(active()).containsExactly("a");

        reports("a", LAST_RUN, RUN);
        JobWishes.reports(
                lead,
                "back",
                "b",
                new BatchJobStatus(List.of(TestRecords.schedule("bill", true, null, CREATED)), List.of()));
        reports("a", LAST_RUN, RUN);
        passGrace();
        assertThat(active()).isEmpty();
        assertThat(lead.the("front", "a").generation()).isEqualTo(frontStays ? 2 : 1);
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Serving);
        assertThat(lead.decision().objectsOf("front", "a").all()).contains("CronJob/bill");

        reports("a", LAST_RUN);
        lead.pass(lead.gap());
        assertThat(active()).containsExactly("b");
        assertThat(Objects.requireNonNull(lead.the("back", "b").schedules()).lastRuns())
                .containsExactly(Map.entry("bill", LAST_RUN));
    }

    /**
     * The old component must keep the CronJob until the new component has continued the schedule, because a copy
     * reports the last run only while it has the CronJob.
     */
    @Test
    void staysWithItsFormerComponentUntilItContinuesInTheNewOne() {
        lead.cluster("a");
        lead.cluster("b");
        JsonNode bill = JobWishes.cronJob("bill", "Allow");
        lead.wish(JobWishes.wish(1, bill));
        lead.sheet("front a=0.9 b=0.5");
        reports("a", LAST_RUN);
        lead.wish(ShopWishes.wish(
                ShopWishes.one().component(Bookinfo.component("back", Tier.edge).withManifests(List.of(bill))), 2));
        lead.sheet("back b=0.9 a=NotInAffinity", "front a=0.9");
        reports("a", LAST_RUN);
        JobWishes.reports(
                lead,
                "back",
                "b",
                new BatchJobStatus(List.of(TestRecords.schedule("bill", true, null, CREATED)), List.of()));
        passGrace();

        assertThat(lead.the("back", "b").suspended()).containsExactly("bill");
        assertThat(lead.decision().objectsOf("front", "a").all()).contains("CronJob/bill");
    }

    /**
     * A new wish moves the CronJob to another component, which gets a cluster only after the old component has received
     * that wish. The old component's command must still suspend the CronJob.
     */
    @Test
    void isSuspendedByTheCommandOfACopyThatOnlyHoldsIt() throws UnreadableRecordException {
        lead.cluster("a");
        lead.cluster("b");
        JsonNode bill = JobWishes.cronJob("bill", "Allow");
        OutputReconciler output = new OutputReconciler();
        publish(JobWishes.wish(1, bill), output);
        lead.sheet("front a=0.9 b=0.5");
        reports("a", LAST_RUN);
        commandOfA(output);
        publish(
                ShopWishes.wish(
                        ShopWishes.one()
                                .component(Bookinfo.component("back", Tier.edge).withManifests(List.of(bill))),
                        2),
                output);
        lead.sheet("back b=NotReady a=NotInAffinity", "front a=0.9");
        reports("a", LAST_RUN);
        assertThat(commandOfA(output).objects()).contains(bill);

        lead.sheet("back b=0.9 a=NotInAffinity", "front a=0.9");
        assertThat(active()).containsExactly("a");
        JobWishes.reports(
                lead,
                "back",
                "b",
                new BatchJobStatus(List.of(TestRecords.schedule("bill", true, null, CREATED)), List.of()));

        Command command = commandOfA(output);
        assertThat(command.keep()).containsExactly("CronJob/bill");
        assertThat(command.objects())
                .anyMatch(object -> object.at("/spec/suspend").asBoolean());
        reports("a", LAST_RUN);
        assertThat(active()).containsExactly("b");
    }

    private void publish(Wish wish, OutputReconciler output) {
        lead.wish(wish);
        output.onWish(wish);
    }

    private Command commandOfA(OutputReconciler output) throws UnreadableRecordException {
        output.onDecision(lead.decision(), null);
        ComponentOutputRecord sent = output.next(10).stream()
                .filter(record -> "a".equals(record.cluster()))
                .findFirst()
                .orElseThrow();
        return Json.read(Objects.requireNonNull(sent.value()), Command.class);
    }

    /**
     * The CronJob passes to another component in the same cluster, and then moves to another cluster. The schedule must
     * continue from the last run that the other component reports.
     */
    @Test
    void continuesFromTheLastRunThatAnyComponentOfAClusterReports() {
        lead.cluster("a");
        lead.cluster("b");
        JsonNode bill = JobWishes.cronJob("bill", "Allow");
        ComponentSpec back = Bookinfo.component("back", Tier.edge).withManifests(List.of(bill));
        BatchJobStatus active =
                new BatchJobStatus(List.of(TestRecords.schedule("bill", false, LAST_RUN, CREATED)), List.of());
        lead.wish(JobWishes.wish(1, bill));
        lead.sheet("front a=0.9 b=0.5");
        reports("a", LAST_RUN);
        lead.wish(ShopWishes.wish(new SpecBuilder().component(back).only(Objective.energy), 2));
        lead.sheet("back a=0.9");
        lead.wish(JobWishes.wish(3, bill));
        lead.sheet("front b=0.9 a=NotInAffinity");
        JobWishes.reports(lead, "back", "a", active);
        lead.says("front", "a", CopyCondition.Available);

        reports("b", null);
        passGrace();
        passGrace();
        lead.says("front", "a", CopyCondition.Available);
        JobWishes.reports(
                lead,
                "back",
                "a",
                new BatchJobStatus(List.of(TestRecords.schedule("bill", true, LAST_RUN, CREATED)), List.of()));
        lead.says("front", "a", CopyCondition.Gone);

        assertThat(lastRuns("b")).containsExactly(Map.entry("bill", LAST_RUN));
    }

    @Test
    void isPassedOnByAStartingCopyThatTookItOverAndIsNoLongerWanted() {
        lead.cluster("a");
        lead.cluster("b");
        JsonNode bill = JobWishes.cronJob("bill", "Allow");
        ComponentSpec back = Bookinfo.component("back", Tier.edge).withManifests(List.of(bill));
        lead.wish(ShopWishes.wish(ShopWishes.one().component(back), 1));
        lead.sheet("front b=0.9", "back a=0.9");
        lead.settle();
        ComponentSpec front = Bookinfo.component("front", Tier.edge);
        List<JsonNode> both = new ArrayList<>(front.manifests());
        both.add(bill);
        SpecBuilder merged =
                new SpecBuilder().component(front.withManifests(both)).only(Objective.energy);
        lead.wish(ShopWishes.wish(merged, 2));
        lead.sheet("front a=0.9 b=NotInAffinity");
        reports("a", LAST_RUN, RUN);
        lead.says("back", "a", CopyCondition.Gone);

        lead.wish(ShopWishes.wish(merged, 3));
        lead.sheet("front b=0.9 a=NotInAffinity");
        assertThat(active()).isEmpty();
        reports("a", LAST_RUN, RUN);
        reports("b", LAST_RUN);
        assertThat(lastRuns("b")).containsExactly(Map.entry("bill", LAST_RUN));
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Preparing);

        reports("a", LAST_RUN);
        lead.pass(lead.gap());
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Retired);
    }

    /**
     * The Gone report of an earlier copy must be ignored. Whether a lead still has that report depends on the order in
     * which the lead read its topics.
     */
    @Test
    void ignoresWhatAnEarlierCopyInTheSameClusterReported() {
        lead.cluster("a");
        lead.cluster("b");
        BatchJobStatus ended =
                new BatchJobStatus(List.of(TestRecords.schedule("bill", true, LAST_RUN, CREATED)), List.of());
        lead.wish(ShopWishes.wish(
                ShopWishes.one()
                        .component(Bookinfo.component("back", Tier.edge)
                                .withManifests(List.of(JobWishes.cronJob("bill", "Allow")))),
                1));
        lead.report(
                "a",
                ComponentReport.builder(LeadFixture.APP.component("front"), new Stamp(1, 1), 1, CopyCondition.Gone)
                        .podsScheduled(true)
                        .work(ended)
                        .build());

        lead.sheet("back b=0.9", "front a=0.9");

        assertThat(lead.the("back", "b").suspended()).isEmpty();
    }

    @Test
    void doesNotWaitForACopyThatHasHandedAllItsObjectsOver() {
        lead.cluster("a");
        lead.cluster("b");
        ComponentSpec front = Bookinfo.component("front", Tier.edge);
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Available);
        lead.wish(ShopWishes.wish(
                new SpecBuilder()
                        .component(front.withManifests(List.of(JobWishes.cronJob("bill", "Allow"))))
                        .component(Bookinfo.component("back", Tier.edge).withManifests(front.manifests()))
                        .only(Objective.energy),
                2));
        lead.sheet("back a=0.9", "front b=0.9 a=NotInAffinity");
        lead.says("back", "a", CopyCondition.Available);
        lead.says("front", "b", CopyCondition.Progressing);

        assertThat(lead.decision().objectsOf("front", "a").all()).isEmpty();
        assertThat(lead.the("front", "b").suspended()).isEmpty();
    }

    @Test
    void doesNotWaitForACopyThatNeverHadTheCronJob() {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Available);

        lead.wish(JobWishes.wish(2, JobWishes.cronJob("bill", "Forbid")));
        lead.sheet("front b=0.9 a=0.1");

        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(lead.decision().copies()).allMatch(copy -> copy.schedules() == null);
    }

    /**
     * A new lead never reads the superseded wish of the old copy. The lead must suspend the CronJob by amending the
     * copy's last command.
     */
    @Test
    void suspendsTheLastCommandOfASupersededWish() throws UnreadableRecordException {
        suspendInA("Allow");
        ComponentKey front = LeadFixture.APP.component("front");
        Copy first = Objects.requireNonNull(lead.log.get(1).copy("front", "a"));
        ComponentSpec old = JobWishes.wish(1, JobWishes.cronJob("bill", "Replace"))
                .wanted()
                .orElseThrow()
                .components()
                .get(0);
        OutputReconciler output = new OutputReconciler();
        output.onCommandTail("a", front, Json.bytes(CommandRenderer.run(LeadFixture.APP, first, old, false)));
        output.onWish(JobWishes.wish(2, JobWishes.cronJob("bill", "Allow")));
        output.onDecision(lead.decision(), null);

        ComponentOutputRecord sent = output.next(10).stream()
                .filter(record -> "a".equals(record.cluster()))
                .findFirst()
                .orElseThrow();

        Command command = Json.read(Objects.requireNonNull(sent.value()), Command.class);
        assertThat(command.stamp()).isEqualTo(lead.the("front", "a").stamp());
        assertThat(command.generation()).isEqualTo(1);
        assertThat(command.objects().get(0).at("/spec/suspend").asBoolean()).isTrue();
        assertThat(command.objects().get(0).at("/spec/concurrencyPolicy").asText())
                .isEqualTo("Replace");
    }

    /**
     * A wish is superseded before its command is sent, as when a lead dies right after deciding. The CronJob must still
     * be suspended, by amending the last command that was sent.
     */
    @Test
    void suspendsACopyWhoseClusterNeverGotItsVersion() throws UnreadableRecordException {
        lead.cluster("a");
        lead.cluster("b");
        OutputReconciler output = new OutputReconciler();
        publish(JobWishes.wish(1, JobWishes.cronJob("bill", "Replace")), output);
        lead.sheet("front a=0.9 b=0.5");
        reports("a", LAST_RUN);
        commandOfA(output);
        publish(JobWishes.wish(2, JobWishes.cronJob("bill", "Allow")), output);
        lead.sheet("front a=0.9 b=0.5");
        publish(JobWishes.wish(3, JobWishes.cronJob("bill", "Allow")), output);
        lead.sheet("front b=0.9 a=NotInAffinity");
        reports("b", null);
        passGrace();

        Command command = commandOfA(output);

        assertThat(command.stamp()).isEqualTo(lead.the("front", "a").stamp());
        assertThat(command.generation()).isEqualTo(1);
        assertThat(command.objects().get(0).at("/spec/suspend").asBoolean()).isTrue();
    }

    @Test
    void leavesACronJobThatItsUserSuspended() {
        ObjectNode paused = JobWishes.cronJob("bill", "Allow").deepCopy();
        paused.withObject("/spec").put("suspend", true);
        ComponentSpec front =
                JobWishes.wish(1, paused).wanted().orElseThrow().components().get(0);
        Copy resumed = Copy.builder("front", "b", CopyState.Serving, new Stamp(5, 9))
                .schedules(new CronJobHandover(List.of(), Map.of("bill", LAST_RUN), null, List.of()))
                .build();

        assertThat(CommandRenderer.run(LeadFixture.APP, resumed, front, false).objects())
                .containsExactly(paused);
    }

    @Test
    void continuesAfterTheLastRunBesideACopyThatWasGivenUpUnheard() {
        Stream.of("a", "b", "c").forEach(lead::cluster);
        JsonNode bill = JobWishes.cronJob("bill", "Allow");
        lead.wish(ShopWishes.wish(
                new SpecBuilder()
                        .component(Bookinfo.component("old", Tier.edge).withManifests(List.of(bill)))
                        .only(Objective.energy),
                1));
        lead.sheet("old a=0.9");
        JobWishes.reports(
                lead,
                "old",
                "a",
                new BatchJobStatus(List.of(TestRecords.schedule("bill", false, LAST_RUN, CREATED)), List.of()));
        lead.wish(JobWishes.wish(2, bill));
        lead.sheet("front b=0.9 a=NotInAffinity");
        lead.wish(JobWishes.wish(3, bill));
        lead.sheet("front c=0.9 a=NotInAffinity b=NotInAffinity");
        reports("c", null);
        JobWishes.reports(
                lead,
                "old",
                "a",
                new BatchJobStatus(List.of(TestRecords.schedule("bill", true, LAST_RUN, CREATED)), List.of()));

        lead.says("front", "b", CopyCondition.Gone);

        assertThat(lastRuns("c")).containsExactly(Map.entry("bill", LAST_RUN));
    }
}
