package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.analysis.doctor.Diagnosis;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.analysis.doctor.Finding;
import io.qonnect.client.analysis.doctor.Harm;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.reason.WaitAdvisor;
import io.qonnect.client.reason.WaitReason;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.FailedTransfer;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.explain.RejectionKind;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that {@code describe} and {@code doctor} give the same remedy for every reason to wait. */
class WaitReasonAgreementTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final Stamp STAMP = new Stamp(1, 1);
    private static final SuggestedCommandFormatter COMMANDS = new SuggestedCommandFormatter("./qonnect", "");

    private final FederationView view = new FederationView();
    private long offset;

    static Stream<Arguments> cases() {
        return Stream.of(
                        Stream.of(PendingReason.values()).map(PendingReason::code),
                        Stream.of(RejectionKind.values()).map(RejectionKind::code),
                        Stream.of("OfALaterRelease"))
                .flatMap(codes -> codes)
                .distinct()
                .flatMap(code -> Stream.of(
                        Arguments.of(code, true, true),
                        Arguments.of(code, true, false),
                        Arguments.of(code, false, true),
                        Arguments.of(code, false, false)));
    }

    @ParameterizedTest(name = "{0}, serves: {1}, scored: {2}")
    @MethodSource("cases")
    void bothGiveTheRemedyOfTheReason(String code, boolean serves, boolean scored) {
        PendingComponent pending = PendingComponent.of("db", Map.of(code, 1), "db waits.");
        Decision decision = decide(pending, serves, scored);
        WaitReason reason = new WaitAdvisor(decision, pending, view.sheet(SHOP), COMMANDS).reason();

        List<Finding> findings = doctor();

        if (reason.runbook() == RunbookEntry.PLANNED_WAIT) {
            assertThat(findings)
                    .filteredOn(finding -> serves || finding.harm() != Harm.down)
                    .isEmpty();
        } else {
            assertThat(AppDescriptionFormatter.text(view, SHOP, COMMANDS)).containsOnlyOnce(reason.remedy());
            assertThat(findings)
                    .singleElement()
                    .returns(reason.runbook(), Finding::runbook)
                    .extracting(Finding::action)
                    .asString()
                    .startsWith(reason.remedy());
        }
    }

    /** Stores a decision. The score sheet, if any, rejects clusters for their tier and for a constraint. */
    private Decision decide(PendingComponent pending, boolean serves, boolean scored) {
        Wish wish = new SpecBuilder()
                .component(Bookinfo.component("db", Tier.fog))
                .only(Objective.cost)
                .constraint("cost.node", Constraint.Op.lt, 0.001, "0.001 EUR/h")
                .wish(SHOP, 1);
        put(Topics.APPLICATIONS, wish);
        if (scored) {
            put(
                    Topics.SCORE_SHEETS,
                    Scorer.score(new ScoreRequest(
                            SHOP,
                            1,
                            wish.wanted().orElseThrow(),
                            PaperTestbed.profiles(),
                            1,
                            Map.of(),
                            Map.of(),
                            ScoringTimeContext.at(Instant.EPOCH),
                            Map.of(),
                            Map.of())));
        }
        DecisionBuilder decision = Decision.change(STAMP, "t", "qonnect", Instant.EPOCH, "lead")
                .application(SHOP)
                .generation(1)
                .pending(List.of(pending));
        if (serves) {
            decision.copies(List.of(Copy.builder("db", "a", CopyState.Serving, STAMP)
                    .generation(1)
                    .build()));
        }
        if (pending.has(PendingReason.DATA_MOVE_FAILED)) {
            FailedTransfer failure = new FailedTransfer("b", Transfer.Step.Seed, "no bucket", Instant.EPOCH);
            decision.homes(Map.of("db", "a")).data(Map.of("db", DataStatus.NONE.withFailures(List.of(failure))));
        }
        put(Topics.DECISIONS, Decision.barrier(new Stamp(1, 0), "t", "qonnect", Instant.EPOCH, "lead"));
        put(Topics.DECISIONS, decision.build());
        return decision.build();
    }

    private List<Finding> doctor() {
        DiagnosisInput.Kafka kafka =
                new DiagnosisInput.Kafka("kafka:9092", null, false, 0, List.of(), 0, null, List.of());
        DiagnosisInput input = new DiagnosisInput(
                COMMANDS, false, Instant.EPOCH, kafka, List.of(), view, view.highestReferencedStamp(), List.of());
        return Diagnosis.ofWorkloads(input, AppStatus.all(view), any -> true, false);
    }

    private void put(String topic, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, 0, SHOP.toString(), Json.bytes(value)));
    }
}
