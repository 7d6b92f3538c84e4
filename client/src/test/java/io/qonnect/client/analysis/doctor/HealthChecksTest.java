package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.problem;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.TopicFinding;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.explain.RejectionKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that findings about applications follow what their users suffer. */
class HealthChecksTest {
    private static final Stamp STAMP = new Stamp(Fixture.EPOCH, 1);
    private static final Copy SERVING = Fixture.copy("details", CopyState.Serving);

    private final Fixture fixture = Fixture.healthy();

    @Test
    void anOutageComesBeforeEverythingElse() {
        fixture.topicIs(
                new TopicFinding(TopicFinding.Severity.Problem, "topic a", "cleanup.policy", "delete", "compact"));
        fixture.event("LogTrimFailed", null, "no right");
        fixture.event("LogCut", null, "it begins at 4");
        fixture.put(Topics.CLUSTERS, "new", ClusterRegistration.open("new", Tier.fog, null, null, Map.of(), Map.of()));
        fixture.report(STAMP, CopyCondition.Failed, "its pod exits with code 1");

        assertThat(fixture.diagnosis().findings())
                .extracting(Finding::harm)
                .startsWith(Harm.down, Harm.atRisk, Harm.atRisk, Harm.operator)
                .endsWith((Harm) null);
        assertThat(first())
                .satisfies(problem(Area.applications, RunbookEntry.COPY_FAILED, "bookinfo/details", "1.0 s", "code 1"));
        assertThat(first().since()).isEqualTo(Fixture.AT);
        assertThat(first().subjects()).containsExactly(Subject.of(Bookinfo.KEY, "details"));
        assertThat(fixture.diagnosis().healthy()).isFalse();
    }

    @Test
    void namesEveryApplicationThatIsDown() {
        List<AppKey> applications = IntStream.range(0, 30)
                .mapToObj(index -> new AppKey("team", "app-" + index))
                .toList();
        for (AppKey key : applications) {
            Wish wish = Bookinfo.wish(3, Objective.cost);
            fixture.put(
                    Topics.APPLICATIONS,
                    key.toString(),
                    Wish.builder(key, 3, "hash")
                            .spec(wish.wanted().orElseThrow())
                            .build());
            fixture.put(
                    Topics.DECISIONS,
                    key.toString(),
                    fixture.nextDecision()
                            .application(key)
                            .copies(List.of())
                            .pending(List.of(pending("details", "TierMismatch")))
                            .build());
        }

        assertThat(fixture.diagnosis().groups().subList(0, 30))
                .allMatch(group -> group.size() == 1 && group.get(0).harm() == Harm.down)
                .extracting(group -> group.get(0).subjects().get(0).application())
                .containsExactlyInAnyOrderElementsOf(applications);
    }

    @Test
    void anOrdinaryFirstStartIsNoFindingUntilItHangs() {
        fixture.decide(List.of(Fixture.copy("details", CopyState.Preparing)), List.of());
        assertThat(fixture.complaints()).isEmpty();

        fixture.secondsLater(600);
        assertThat(fixture.complaints())
                .anySatisfy(warning(
                        Area.applications,
                        RunbookEntry.COPY_STUCK,
                        "bookinfo/details",
                        "fog-cost",
                        "starting",
                        "10 min"));
    }

    @Test
    void theComponentsOfAnApplicationShareOneProblem() {
        fixture.decide(
                List.of(Fixture.copy("details", CopyState.Preparing)), List.of(pending("reviews", "TierMismatch")));
        fixture.report(STAMP, CopyCondition.Blocked, "NamespaceNotAllowed", "namespace x is of others");

        assertThat(fixture.complaints())
                .satisfiesExactly(problem(
                        Area.applications,
                        RunbookEntry.NAMESPACE_NOT_ALLOWED,
                        "bookinfo/details",
                        "namespace x",
                        "bookinfo/reviews",
                        RejectionKind.TIER_MISMATCH.predicate(9)));
    }

    @Test
    void aComponentThatServesAndCannotMoveIsOnlyAtRisk() {
        fixture.decide(List.of(SERVING), List.of(pending("details", "Cordoned")));

        assertThat(fixture.complaints())
                .satisfiesExactly(warning(
                        Area.applications,
                        RunbookEntry.UNSCHEDULABLE,
                        "bookinfo/details",
                        "fog-cost",
                        RejectionKind.CORDONED.predicate(9)));
        assertThat(first().harm()).isEqualTo(Harm.atRisk);
    }

    @Test
    void missingPodsDegradeAComponentUntilTheyAreReady() {
        ComponentReport report = ComponentReport.builder(
                        Bookinfo.KEY.component("details"), STAMP, 3, CopyCondition.Progressing)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(2)
                .build();
        fixture.put(Topics.reports("fog-cost"), "component/" + report.component(), Report.of("i", 2, report));
        assertThat(first().harm()).isEqualTo(Harm.degraded);
        assertThat(first().found()).startsWith("bookinfo/details is degraded: ");
        assertThat(fixture.diagnosis().healthy()).isTrue();

        fixture.put(
                Topics.reports("fog-cost"),
                "component/" + report.component(),
                Report.of("i", 3, report.withCondition(CopyCondition.Available).withReadyReplicas(2)));
        assertThat(fixture.complaints()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"60, rollBack", "7200, inspect"})
    void advisesARollbackOnlySoonAfterANewVersion(long secondsBefore, Remedy.Kind remedy) {
        publishSecondVersion(Fixture.AT.minusSeconds(secondsBefore));
        fixture.report(STAMP, CopyCondition.Failed, "its pod exits with code 1");

        assertThat(first().remedies().get(0).kind()).isEqualTo(remedy);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"RepeatedlyFailed", "DataKept", "FenceAwaited", "SecretsWithheld", "JobRuns", "InForce", "Paused"
            })
    void eachHoldHasItsOwnEntryAndKeepsTheLeadsWordsAsADetail(String code) {
        fixture.decide(
                List.of(SERVING), List.of(PendingComponent.of("details", Map.of(code, 1), "The copy is Stranded.")));

        assertThat(first().runbook()).hasToString(code);
        assertThat(first().detail()).isEqualTo("The copy is Stranded.");
    }

    @Test
    void theGuardFindsInnerWordsAndCodes() {
        Finding finding = Finding.warning(
                Finding.Area.lead,
                "4 terms began; 6 TierMismatch at offset 8.",
                "Run `qonnect events`, and read the Topic.",
                RunbookEntry.TERM_ENDED);

        assertThat(FindingStandards.innerWords(finding))
                .containsExactlyInAnyOrder("terms", "offset", "TierMismatch", "Topic");
    }

    private static PendingComponent pending(String component, String code) {
        return PendingComponent.of(component, Map.of(code, 9), "9 of 9 clusters rejected: 9 " + code + ".");
    }

    private void publishSecondVersion(Instant accepted) {
        fixture.accepted(Fixture.AT.minusSeconds(90_000));
        fixture.accepted(accepted);
        fixture.input()
                .view()
                .accept(TopicRecord.withoutHeaders(
                        Topics.APPLICATIONS,
                        0,
                        99,
                        accepted.toEpochMilli(),
                        Bookinfo.KEY.toString(),
                        Json.bytes(Bookinfo.wish(3, Objective.cost))));
    }

    private Finding first() {
        return fixture.diagnosis().findings().get(0);
    }

    @Test
    void aRollOutThatReplacesTheOnlyPodIsNoProblemUntilItHangs() {
        publishSecondVersion(Fixture.AT.minusSeconds(2));
        ComponentReport report = ComponentReport.builder(
                        Bookinfo.KEY.component("details"), STAMP, 3, CopyCondition.Progressing)
                .podsScheduled(true)
                .wantedReplicas(1)
                .reason(ComponentReport.STARTING)
                .build();
        fixture.put(Topics.reports("fog-cost"), "component/" + report.component(), Report.of("i", 2, report));
        assertThat(first().harm()).isEqualTo(Harm.down);
        assertThat(first().action()).startsWith("Wait");
        assertThat(fixture.diagnosis().healthy()).isTrue();

        fixture.secondsLater(600);
        assertThat(fixture.diagnosis().healthy()).isFalse();
    }
}
