package io.qonnect.testbed.simulation.invariants;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.DecisionLogReducer.Verdict;
import io.qonnect.kb.name.Stamp;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a lead replica writes only while it is entitled to lead. Every attempted write is checked, even if the
 * record is lost or readers ignore it.
 */
public final class LeadRules {
    private final SimEnvironment world;
    private final SimUsers users;

    /** Leadership terms in which the lead was notified that an append had an unknown outcome. */
    private final Set<String> termsWithUnknownAppend = new HashSet<>();

    LeadRules(SimEnvironment world, SimUsers users) {
        this.world = world;
        this.users = users;
    }

    /**
     * Checks that a new leader's epoch is higher than the epoch of the log that it has read.
     *
     * @param barrier a record without an application; with sequence number 0, it opens a leadership term
     */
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
     * Checks that a leader has stepped down if a record in the decision log requires it. It must step down if one of
     * its own records is rejected, unless that record is merely a duplicate. It must also step down if a record of
     * another term with an equal or higher epoch is accepted.
     *
     * @param decision the record that the lead has just processed
     * @param verdict whether readers of the log accept that record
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

    /**
     * Records that a lead's write to the decision log returned an error. The lead must not write again in this term.
     */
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
     * Checks that a lead sends a record only with a valid lease and in its own term. A command must not be older than
     * the one that it replaces in the topic. Its manifests must come from the application version that it names.
     *
     * @param tail epoch and sequence number of the last command with the same key that the lead has read
     */
    public void checkSend(
            ComponentOutputRecord outgoing,
            String term,
            @Nullable String lease,
            DecisionLogReducer reducer,
            Stamp tail) {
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
                        || users.component(command.component(), command.generation())
                                .filter(spec -> images(spec.manifests()).equals(images(command.objects())))
                                .isPresent(),
                Invariant.S3,
                "%s at %s is not rendered from generation %d, which it cites",
                outgoing.key(),
                outgoing.stamp(),
                command.generation());
    }

    /** Returns the images in manifests. Their tags name the version that last changed them. */
    private static List<String> images(List<JsonNode> manifests) {
        return manifests.stream()
                .flatMap(manifest -> manifest.findValuesAsText("image").stream())
                .toList();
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
