package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.DecisionLogReducer.Verdict;
import io.qonnect.kb.name.Stamp;
import io.qonnect.planner.output.OutgoingRecord;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.SimulatedFederation;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.model.SimUsers;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the actions of a lead replica, including actions whose records never become effective. */
public final class LeadRules {
    private final SimulatedFederation world;

    /** Leadership terms in which the lead was notified that an append had an unknown outcome. */
    private final Set<String> termsWithUnknownAppend = new HashSet<>();

    LeadRules(SimulatedFederation world) {
        this.world = world;
    }

    /** Checks that a leadership term begins above the highest epoch that the lead has read. */
    public static void checkTermStart(Decision barrier, DecisionLogReducer reducer) {
        InvariantViolation.unless(
                barrier.seq() > 0 || barrier.epoch() > reducer.epoch(),
                Invariant.S1,
                "%s begins a term at epoch %d; the highest that it has read is %d",
                barrier.lead(),
                barrier.epoch(),
                reducer.epoch());
    }

    /**
     * Checks that a lead ends its term in two cases. Either one of the lead's own records is not effective, or another
     * term with an equal or higher epoch has written an effective record.
     *
     * @param decision the record that the lead has read and handled
     * @param epoch epoch of the term that the lead was in
     * @param term the term that the lead is in now; empty = none
     */
    public static void checkAfterRead(Decision decision, Verdict verdict, long epoch, String term) {
        boolean own = decision.term().equals(term);
        boolean over = own
                ? verdict != Verdict.Effective && verdict != Verdict.Duplicate
                : verdict == Verdict.Effective && decision.epoch() >= epoch;
        InvariantViolation.unless(
                term.isEmpty() || !over,
                Invariant.S1,
                "term %s of epoch %d goes on after %s of %s, which is %s",
                term,
                epoch,
                decision.stamp(),
                decision.term(),
                verdict);
    }

    /** Records that the lead was notified of an append with unknown outcome. */
    public void appendFailed(String term) {
        termsWithUnknownAppend.add(term);
    }

    /**
     * Checks that a lead appends nothing more in a term once an append had an unknown outcome, because the record of
     * that append may still arrive.
     */
    public void checkAppend(Decision decision) {
        InvariantViolation.unless(
                !termsWithUnknownAppend.contains(decision.term()),
                Invariant.S1,
                "%s appends %s, and does not know the outcome of an earlier append of its term",
                decision.lead(),
                decision.stamp());
    }

    /**
     * Checks that a lead decides only with a valid lease, in its own term, and after reading each input topic to its
     * end offset.
     */
    public void checkDecision(
            Decision decision, @Nullable String lease, DecisionLogReducer reducer, Set<String> readToTheirEnds) {
        checkLease(lease, decision.lead() + " decides");
        checkOwnTerm(decision.term(), reducer, decision.lead() + " decides " + decision.stamp());
        InvariantViolation.unless(
                readToTheirEnds.containsAll(Set.of(
                        SimKafkaTopics.APPLICATIONS,
                        SimKafkaTopics.SHEETS,
                        SimKafkaTopics.CLUSTERS,
                        SimKafkaTopics.PROFILES)),
                Invariant.S1,
                "%s decides %s and has read only %s to their ends",
                decision.lead(),
                decision.stamp(),
                readToTheirEnds);
    }

    /**
     * Checks a command before it is sent.
     *
     * @param tail decision stamp of the newest command with that key that the lead has read from the topic
     */
    public void checkSend(
            OutgoingRecord outgoing, String term, @Nullable String lease, DecisionLogReducer reducer, Stamp tail) {
        checkLease(lease, "carries");
        checkOwnTerm(term, reducer, "carries " + outgoing.stamp());
        byte[] value = outgoing.value();
        if (outgoing.cluster() == null || value == null) {
            return;
        }
        InvariantViolation.unless(
                !outgoing.stamp().isBelow(tail),
                Invariant.S4,
                "a command of %s is sent at %s below %s, which was read from its topic",
                outgoing.key(),
                outgoing.stamp(),
                tail);
        Command command = world.log.command(value);
        InvariantViolation.unless(
                command.action() != Command.Action.Run
                        || command.objects().toString().contains(SimUsers.version(command.generation())),
                Invariant.S3,
                "%s at %s is not rendered from generation %d, which it cites",
                outgoing.key(),
                outgoing.stamp(),
                command.generation());
    }

    private void checkLease(@Nullable String lease, String replica) {
        InvariantViolation.unless(
                lease != null && world.etcd.mayAssumeLeaseHeld(lease),
                Invariant.S1,
                "%s after its lease %s",
                replica,
                String.valueOf(lease));
    }

    private static void checkOwnTerm(String term, DecisionLogReducer reducer, String replica) {
        InvariantViolation.unless(
                reducer.term().equals(term),
                Invariant.S1,
                "%s in term %s; its fold is in %s",
                replica,
                term,
                reducer.term());
    }
}
