package io.qonnect.testbed.history;

import static io.qonnect.kb.decision.CopyState.Draining;
import static io.qonnect.kb.decision.CopyState.Preparing;
import static io.qonnect.kb.decision.CopyState.Retired;
import static io.qonnect.kb.decision.CopyState.Serving;
import static io.qonnect.testbed.history.Story.EDGE;
import static io.qonnect.testbed.history.Story.GOES;
import static io.qonnect.testbed.history.Story.STAYS;
import static io.qonnect.testbed.history.Story.copy;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.command.Command.Action;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ReportPosition;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.history.PublisherOperation.Outcome;
import io.qonnect.testbed.history.Violation.Impact;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the history checker. Each test plants one fault in an otherwise clean history. */
final class HistoryCheckerTest {
    private final Story story = Story.clean();

    private void assertFound(CheckedGuarantee clause, Impact harm, String sentence) {
        assertThat(story.verdict().violations())
                .as("%s", story.verdict())
                .anyMatch(v ->
                        v.clause() == clause && v.harm() == harm && v.sentence().contains(sentence));
    }

    @Test
    void acceptsCleanHistory() {
        HistoryCheckResult verdict = story.verdict();

        assertThat(verdict.violations()).isEmpty();
        assertThat(verdict.counts())
                .containsEntry("operations", 3L)
                .containsEntry("effective decisions", 6L)
                .containsEntry("deletes", 1L)
                .containsEntry("applications wanted at the end", 1L);
        assertThat(List.of(verdict.specsLost(), verdict.wrongDeletes(), verdict.staleEffects()))
                .containsOnly(0L);
    }

    @Test
    void c1FindsAcknowledgedSpecMissingFromInbox() {
        PublisherOperation op = story.operations.get(0);
        story.operations.add(new PublisherOperation(
                "lost", op.application(), false, "x", op.sent(), op.sent(), op.returned(), Outcome.Acknowledged, 99));

        assertFound(CheckedGuarantee.C1, Impact.SpecLost, "is not in the inbox as it was sent");
        assertThat(story.verdict().specsLost()).isEqualTo(1);
    }

    @Test
    void c1FindsChangedSpecBytes() {
        story.replace(story.at(Topics.SPECS, 0), v -> v + "!");

        assertFound(CheckedGuarantee.C1, Impact.SpecLost, "is not in the inbox as it was sent");
    }

    @Test
    void c1FindsRefusedAndDuplicateOperationsInInbox() {
        PublisherOperation op = story.operations.get(0);
        story.operations.set(
                0,
                new PublisherOperation(
                        op.id(), op.application(), false, op.hash(), op.sent(), op.sent(), null, Outcome.Refused, -1));
        story.record(Topics.SPECS, op.id(), op.application(), "shop/stays 0");

        assertFound(CheckedGuarantee.C1, Impact.Other, "a refused operation is in the inbox");
        assertFound(CheckedGuarantee.C1, Impact.Other, "one operation is in the inbox twice");
    }

    @Test
    void c1AcceptsEitherResultOfUnknownOutcome() {
        PublisherOperation op = story.operations.get(0);
        story.operations.set(
                0,
                new PublisherOperation(
                        op.id(), op.application(), false, op.hash(), op.sent(), op.sent(), null, Outcome.Unknown, -1));

        assertThat(story.verdict().violations()).isEmpty();
    }

    @Test
    void c2FindsOrderAgainstAcknowledgements() {
        PublisherOperation op = story.operations.get(2);
        story.operations.add(new PublisherOperation(
                op.id(), op.application(), true, "", op.sent(), story.now(), story.now(), Outcome.Acknowledged, 1));

        assertFound(CheckedGuarantee.C2, Impact.Other, "comes before it");
    }

    @Test
    void c3FindsDecisionOnOlderWish() {
        story.publish(STAYS, "web");
        story.decide(STAYS, new Stamp(7, 7), 3, false, copy(Serving, new Stamp(7, 7), 3));
        story.decide(STAYS, new Stamp(7, 8), 0, false, copy(Serving, new Stamp(7, 8), 0));

        assertFound(CheckedGuarantee.C3, Impact.StaleEffect, "about generation 0 after one about 3");
    }

    @Test
    void c3FindsDecisionOnUnacceptedWish() {
        story.decide(STAYS, new Stamp(7, 7), 41, false, copy(Serving, new Stamp(7, 7), 41));

        assertFound(CheckedGuarantee.C3, Impact.Other, "never accepted");
    }

    @Test
    void c4FindsDecisionAfterLosingBarrier() {
        story.barrier(7, "second");
        story.decision(story.change("second", STAYS, new Stamp(7, 1), 0, false, copy(Serving, new Stamp(7, 1), 0)));

        assertFound(CheckedGuarantee.C4, Impact.Other, "whose barrier was not the first");
    }

    @Test
    void c4FindsMissingBarrierAndReusedSequence() {
        story.decision(story.change("later", STAYS, new Stamp(9, 1), 0, false));
        story.decision(story.change("first", STAYS, new Stamp(7, 6), 0, false));

        assertFound(CheckedGuarantee.C4, Impact.Other, "before its barrier");
        assertFound(CheckedGuarantee.C4, Impact.Other, "two records of one term and seq differ");
        assertThat(story.verdict().counts())
                .containsEntry("records never effective: Gap", 1L)
                .containsEntry("records never effective: Repeated", 1L);
    }

    @Test
    void c4CountsStaleRecordsOfFormerLead() {
        story.barrier(9, "new");
        story.decision(story.change("first", STAYS, new Stamp(7, 7), 0, false));

        assertThat(story.verdict().violations()).isEmpty();
        assertThat(story.verdict().counts()).containsEntry("records never effective: Stale", 1L);
    }

    @Test
    void c4FindsIllegalTransition() {
        story.decide(STAYS, new Stamp(7, 7), 0, false);

        assertFound(CheckedGuarantee.C4, Impact.Other, "a copy was forgotten that was Serving");
    }

    @Test
    void c4FindsNewStampWithoutChange() {
        story.decide(STAYS, new Stamp(7, 7), 0, false, copy(Serving, new Stamp(7, 7), 0));

        assertFound(CheckedGuarantee.C4, Impact.Other, "which must be 7.1");
    }

    @Test
    void c5FindsPlacementOfIneffectiveDecision() {
        story.barrier(9, "new");
        story.decision(story.change("first", STAYS, new Stamp(7, 7), 0, false));
        story.placement(STAYS, new Stamp(7, 7), 0, false);

        assertFound(CheckedGuarantee.C5, Impact.StaleEffect, "which is not effective");
        assertFound(CheckedGuarantee.C5, Impact.Other, "its last placement does not say what its last decision says");
    }

    @Test
    void c5FindsPlacementThatDiffersFromDecision() {
        story.replace(story.at(Topics.PLACEMENTS, 1), v -> v.replace("Serving", "Draining"));

        assertFound(CheckedGuarantee.C5, Impact.Other, "a placement is not what its decision says");
    }

    @Test
    void c5FindsCommandWithoutEffectiveDecision() {
        story.command(STAYS, new Stamp(7, 9), 0, Action.Run);

        assertFound(CheckedGuarantee.C5, Impact.StaleEffect, "which no effective decision gave this copy");
        assertThat(story.verdict().staleEffects()).isEqualTo(1);
    }

    @Test
    void c5FindsDifferentCommandsWithSameStamp() {
        story.command(STAYS, new Stamp(7, 1), 0, Action.Run, Story.deployment(STAYS, "other"));

        assertFound(CheckedGuarantee.C5, Impact.Other, "two commands of stamp 7.1 differ");
    }

    @Test
    void c5FindsCommandLeftAfterRemoval() {
        story.command(GOES, new Stamp(7, 5), 1, Action.Stop);

        assertFound(CheckedGuarantee.C5, Impact.Other, "a command is left of a copy that is forgotten");
    }

    @Test
    void c6FindsAgentActingOnOlderCommand() {
        story.publish(STAYS, "web");
        story.decide(STAYS, new Stamp(7, 7), 3, false, copy(Serving, new Stamp(7, 7), 3));
        story.command(STAYS, new Stamp(7, 7), 3, Action.Run);
        story.inventory(STAYS, new Stamp(7, 7));
        story.apply(STAYS, new Stamp(7, 7));
        story.apply(STAYS, new Stamp(7, 1));

        assertFound(CheckedGuarantee.C6, Impact.StaleEffect, "an agent acted on 7.1 after 7.7");
    }

    @Test
    void c6FindsAgentActingOnIneffectiveCommand() {
        story.inventory(STAYS, new Stamp(8, 3));
        story.apply(STAYS, new Stamp(8, 3));

        assertFound(
                CheckedGuarantee.C6, Impact.StaleEffect, "acted on 8.3, which no effective decision gave this copy");
    }

    @Test
    void c6FindsWriteBeforeInventory() {
        story.writes.removeIf(w -> w.resource().equals("configmaps") && w.name().contains("stays"));

        assertFound(CheckedGuarantee.C6, Impact.Other, "before its stamp 7.1 was in the inventory");
    }

    @Test
    void c6AcceptsTheStateThatAnAgentKeepsInItsNamespace() {
        story.write(
                "create",
                "secrets",
                "qonnect-system",
                "qonnect-agent-key",
                Json.mapper().createObjectNode());
        story.write(
                "update",
                "secrets",
                "qonnect-system",
                "qonnect-agent-membership",
                Json.mapper().createObjectNode());
        story.write(
                "update",
                "configmaps",
                "qonnect-system",
                "qonnect-agent-holder",
                Json.mapper().createObjectNode());

        assertThat(story.verdict().violations()).isEmpty();
    }

    @Test
    void c6FindsWriteWithoutOwnerInAnotherNamespace() {
        story.write(
                "create",
                "configmaps",
                "shop",
                "qonnect-agent-holder",
                Json.mapper().createObjectNode());

        assertFound(CheckedGuarantee.C6, Impact.Other, "does not say whose it is");
    }

    @Test
    void c6FindsDeletionWithoutCause() {
        story.delete(STAYS);

        assertFound(CheckedGuarantee.C6, Impact.WrongDelete, "has no cause above its stamp 7.1");
        assertThat(story.verdict().wrongDeletes()).isEqualTo(1);
    }

    @Test
    void c6FindsDeletionOfForeignObject() {
        ObjectNode body = Json.mapper().createObjectNode();
        story.write("delete", "deployments", "shop", "somebody-elses", body);

        assertFound(CheckedGuarantee.C6, Impact.WrongDelete, "that it never wrote");
    }

    @Test
    void c6FindsDeletionWithoutPreconditions() {
        story.writes.replaceAll(w -> w.isDelete()
                ? new ApiWrite(
                        w.cluster(),
                        w.at(),
                        "delete",
                        w.resource(),
                        w.namespace(),
                        w.name(),
                        200,
                        Json.mapper().createObjectNode())
                : w);

        assertFound(CheckedGuarantee.C6, Impact.Other, "does not say which object");
    }

    @Test
    void c6FindsDeletionOfNamespaceInUse() {
        story.write("delete", "namespaces", "", "shop", Json.mapper().createObjectNode());

        assertFound(CheckedGuarantee.C6, Impact.WrongDelete, "in which something of ours is left");
    }

    @Test
    void c7FindsDrainBeforeReplacementServes() {
        story.decide(STAYS, new Stamp(7, 7), 0, false, copy(Draining, new Stamp(7, 1), 0));

        assertFound(CheckedGuarantee.C7, Impact.Other, "a copy goes that is wanted, and no other serves");
    }

    @Test
    void c7AcceptsDrainOnceReplacementServes() {
        story.decide(
                STAYS,
                new Stamp(7, 7),
                0,
                false,
                copy(Serving, new Stamp(7, 1), 0),
                copy("fog", Preparing, new Stamp(7, 7), 0));
        story.decide(
                STAYS,
                new Stamp(7, 8),
                0,
                false,
                copy(Draining, new Stamp(7, 1), 0),
                copy("fog", Serving, new Stamp(7, 7), 0));

        assertThat(story.verdict().violations())
                .noneMatch(v -> v.clause() == CheckedGuarantee.C7 || v.clause() == CheckedGuarantee.C4);
    }

    @Test
    void c7FindsReplacementSkippedInOneStep() {
        story.decide(
                STAYS,
                new Stamp(7, 7),
                0,
                false,
                copy(Serving, new Stamp(7, 1), 0),
                copy("fog", Preparing, new Stamp(7, 7), 0));
        story.record(Topics.reports("fog"), null, "heartbeat", "{}");
        story.decide(
                STAYS,
                new Stamp(7, 8),
                0,
                false,
                copy(Retired, new Stamp(7, 8), 0),
                copy("fog", Draining, new Stamp(7, 7), 0));

        assertFound(CheckedGuarantee.C7, Impact.Other, "it was to serve before a report at 7.7 said Available");
        assertFound(CheckedGuarantee.C7, Impact.Other, "a copy goes that is wanted, and no other serves");
    }

    @Test
    void c7FindsServingWithoutReport() {
        story.records.removeIf(r -> String.valueOf(r.value()).contains("\"" + CopyCondition.Available + "\""));

        assertFound(CheckedGuarantee.C7, Impact.Other, "it was to serve before a report at 7.1 said Available");
    }

    @Test
    void c7FindsRemovalWithoutReport() {
        story.records.removeIf(r -> String.valueOf(r.value()).contains("\"" + CopyCondition.Gone + "\""));

        assertFound(CheckedGuarantee.C7, Impact.Other, "it was forgotten before a report at 7.5 said Gone");
    }

    /** Set-up: makes the application that the clean history does not delete exclusive, and retires its copy. */
    private void retireExclusiveCopy() {
        story.exclusive = true;
        story.publish(STAYS, "web");
        story.decide(STAYS, new Stamp(7, 7), 3, false, exclusive(EDGE, Serving, 7));
        story.beat(EDGE, Duration.ofSeconds(8));
        story.decide(STAYS, new Stamp(7, 8), 3, false, exclusive(EDGE, Retired, 8));
    }

    private static Copy exclusive(String cluster, CopyState state, long seq) {
        Copy copy = copy(cluster, state, new Stamp(7, seq), 3);
        return Copy.builder(copy.component(), cluster, state, copy.stamp())
                .generation(3)
                .replicas(1)
                .request(copy.request())
                .reason(copy.reason())
                .graceSeconds(1)
                .lastReport(new ReportPosition("i", 1))
                .build();
    }

    @Test
    void c7FindsExclusiveStartWhileAnotherMayRun() {
        retireExclusiveCopy();
        story.pass(Duration.ofSeconds(13));
        story.decide(STAYS, new Stamp(7, 9), 3, false, exclusive(EDGE, Retired, 8), exclusive("fog", Preparing, 9));

        assertFound(CheckedGuarantee.C7, Impact.Other, "an exclusive copy starts while another may run");
    }

    @Test
    void c7AcceptsExclusiveStartAfterFenceTimeout() {
        retireExclusiveCopy();
        story.pass(Duration.ofSeconds(14));
        story.decide(STAYS, new Stamp(7, 9), 3, false, exclusive(EDGE, Retired, 8), exclusive("fog", Preparing, 9));

        assertThat(story.verdict().violations())
                .noneMatch(v -> v.clause() == CheckedGuarantee.C7 || v.clause() == CheckedGuarantee.C4);
        assertThat(story.verdict().counts()).containsEntry("exclusive copies started", 1L);
    }

    @Test
    void c7AcceptsRestartOfFencedExclusiveCopy() {
        story.exclusive = true;
        story.publish(STAYS, "web");
        story.decide(STAYS, new Stamp(7, 7), 3, false, exclusive(EDGE, Serving, 7));
        story.decide(STAYS, new Stamp(7, 8), 3, false, exclusive(EDGE, Preparing, 8));
        assertFound(CheckedGuarantee.C7, Impact.Other, "it was started again before a report at 7.7 said Fenced");

        story.records.remove(story.records.size() - 1);
        story.records.remove(story.records.size() - 1);
        story.report(STAYS, new Stamp(7, 7), CopyCondition.Fenced);
        story.decide(STAYS, new Stamp(7, 8), 3, false, exclusive(EDGE, Preparing, 8));
        assertThat(story.verdict().violations())
                .noneMatch(v -> v.clause() == CheckedGuarantee.C7 || v.clause() == CheckedGuarantee.C4);
    }

    @Test
    void c7AcceptsRestartOfFencedCopyAtNewerWish() {
        story.exclusive = true;
        story.publish(STAYS, "web");
        story.decide(STAYS, new Stamp(7, 7), 3, false, exclusive(EDGE, Serving, 7));
        story.report(STAYS, new Stamp(7, 7), CopyCondition.Fenced);
        story.publish(STAYS, "web");
        story.decide(STAYS, new Stamp(7, 8), 4, false, copy(Preparing, new Stamp(7, 8), 4));

        assertThat(story.verdict().violations())
                .noneMatch(v -> v.clause() == CheckedGuarantee.C7 || v.clause() == CheckedGuarantee.C4);
    }

    @Test
    void c6AcceptsWritesOfWatchdog() {
        ObjectNode body = Json.mapper().createObjectNode();
        body.withObject("/metadata/annotations").put("qonnect.io/fenced", "7.1 a/5");
        body.putObject("spec").put("replicas", 0);
        story.write("patch", "deployments", "shop", "stays-web", body);

        assertThat(story.verdict().violations()).isEmpty();
        assertThat(story.verdict().counts()).containsEntry("workloads stopped by watchdogs", 1L);
    }

    @Test
    void c8FindsUndecidedWish() {
        story.publish(STAYS, "web");

        assertFound(CheckedGuarantee.C8, Impact.SpecLost, "the last decision is not about its last wish, generation 3");
    }

    @Test
    void c8FindsComponentWithoutServingCopy() {
        story.decide(STAYS, new Stamp(7, 7), 0, false, copy(Retired, new Stamp(7, 7), 0));

        assertFound(CheckedGuarantee.C8, Impact.Other, "not one copy of the last wish serves");
    }

    @Test
    void c8FindsUnwantedObject() {
        story.objects.add(new RemainingManagedObject(EDGE, "deployments", "shop", "goes-web", "goes", "web", "7.3"));

        assertFound(CheckedGuarantee.C8, Impact.Other, "an object is there of a copy that is not to run");
    }

    @Test
    void c8FindsMissingObject() {
        story.objects.clear();

        assertFound(CheckedGuarantee.C8, Impact.Other, "nothing is there of a copy that is to run");
    }

    @Test
    void c9FindsActivityAfterConvergence() {
        History clean = story.history();
        story.inventory(STAYS, new Stamp(7, 1));
        Decision late = story.change("first", STAYS, new Stamp(7, 7), 0, false, copy(Serving, new Stamp(7, 1), 0));
        story.decision(late);
        History noisy =
                new History(story.operations, story.records, story.writes, List.of(), story.objects, clean.end());

        assertThat(HistoryChecker.check(noisy).violations())
                .filteredOn(v -> v.clause() == CheckedGuarantee.C9)
                .extracting(Violation::sentence)
                .containsExactlyInAnyOrder(
                        "an agent wrote although nothing was left to do",
                        "a lead decided although nothing was left to do");
    }

    @Test
    void c9AcceptsLaterCleanup() {
        story.write("create", "namespaces", "", "left", Json.mapper().createObjectNode());
        History clean = story.history();
        story.inventory(GOES, new Stamp(7, 5), story.now());
        story.write("delete", "namespaces", "", "left", Json.mapper().createObjectNode());
        History tidied =
                new History(story.operations, story.records, story.writes, List.of(), story.objects, clean.end());
        assertThat(HistoryChecker.check(tidied).violations()).isEmpty();

        story.write("delete", "namespaces", "", "shop", Json.mapper().createObjectNode());
        History wrong =
                new History(story.operations, story.records, story.writes, List.of(), story.objects, clean.end());
        assertThat(HistoryChecker.check(wrong).violations())
                .extracting(Violation::clause)
                .contains(CheckedGuarantee.C9);
    }

    @Test
    void c11FindsUnprocessedSpec() {
        story.record(Topics.SPECS, "nobody", "shop/other", "a spec");

        assertFound(CheckedGuarantee.C11, Impact.SpecLost, "neither accepted nor made a dead letter");
    }

    @Test
    void c11AcceptsUnchangedSpecWithoutWish() {
        story.record(Topics.SPECS, "again", STAYS.toString(), "shop/stays 0");

        assertThat(story.verdict().violations()).isEmpty();
    }
}
