package io.qonnect.planner.copies.facts;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something in a copy that makes every planned move of its component wait. A copy in a lost cluster holds nothing, so a
 * failover never waits.
 *
 * @param reason why the component is Pending meanwhile
 * @param cause why no clusters were compared, as in {@code its Job report was running there}
 * @param duration continues "it stays in the cluster", as in {@code until its Job report has finished}
 */
public record MoveHold(PendingReason reason, String cause, String duration) {
    /** Returns the first hold of a copy. A forced drain ends all holds except those for data. */
    public static Optional<MoveHold> of(DecisionDraft draft, @Nullable CopyDraft copy) {
        if (copy == null || copy.is(CopyState.Stranded) || ComponentData.isTied(draft, copy.component)) {
            return Optional.empty();
        }
        return regardlessOfData(draft, copy);
    }

    /** Returns the first hold of a copy even if its data ties it to its cluster, as a move with that data needs. */
    public static Optional<MoveHold> regardlessOfData(DecisionDraft draft, CopyDraft copy) {
        boolean serves = copy.is(CopyState.Serving);
        // A draining copy serves again when its successor fails, and a pause keeps the component there, too.
        // A copy on its data may be under repair although it does not start.
        boolean staysInPause = serves || copy.is(CopyState.Draining) || ComponentData.isTied(draft, copy.component);
        boolean forced = draft.input.facts().forced(copy.cluster);
        // A broken copy does no work and has nothing in force, but somebody may be repairing it during a pause.
        boolean works = !draft.failures.isBroken(copy.slot());
        return Optional.<MoveHold>empty()
                .or(() -> serves ? forData(draft, copy) : Optional.empty())
                .or(() -> staysInPause && !forced ? forPause(draft) : Optional.empty())
                .or(() -> serves && works && !forced ? forWhatIsInForce(draft, copy) : Optional.empty())
                .or(() -> works && !forced ? forJob(draft, copy) : Optional.empty());
    }

    /** Whether a component is Pending for a hold that ends by itself. Data is a reason for other rules, too. */
    public static boolean isNamedBy(PendingComponent pending) {
        return Stream.of(PendingReason.PAUSED, PendingReason.IN_FORCE, PendingReason.JOB_RUNS)
                .anyMatch(pending::has);
    }

    /** Whether a move that has begun is withdrawn. The old copy of a move is kept until its Job has ended anyway. */
    public boolean withdrawsMove() {
        return reason != PendingReason.JOB_RUNS;
    }

    /**
     * Holds a copy that uses claims without being pinned by them. That is so in a wish that an earlier release
     * accepted, and when the claims are first reported during a move.
     */
    private static Optional<MoveHold> forData(DecisionDraft draft, CopyDraft copy) {
        boolean wanted = draft.input
                .spec()
                .component(copy.component)
                .filter(component -> component.data() != null || ComponentData.wantsDataIn(component, copy.cluster))
                .isPresent();
        return ComponentData.unlistedData(draft, copy)
                .filter(claim -> wanted)
                .findFirst()
                .map(claim -> new MoveHold(
                        PendingReason.DATA_KEPT,
                        "its pods use the PVC " + claim + " there",
                        "with the PVC " + claim + " that its pods use. If the PVC is the same in every cluster or"
                                + " may be lost, say so under spec.claims"));
    }

    private static Optional<MoveHold> forPause(DecisionDraft draft) {
        return Optional.ofNullable(draft.input.pause())
                .map(pause -> new MoveHold(
                        PendingReason.PAUSED, "its application was paused", "until its application is unpaused"));
    }

    private static Optional<MoveHold> forWhatIsInForce(DecisionDraft draft, CopyDraft copy) {
        return RecentState.notesThatHoldMoves(draft, copy).stream()
                .map(ObjectNote::message)
                .reduce((older, newer) -> newer)
                .or(() -> unconfirmedCanary(draft, copy))
                .or(() -> AccessPolicyCheck.whyStays(draft, copy))
                .map(what -> new MoveHold(
                        PendingReason.IN_FORCE,
                        "a move would have dropped what is in force there",
                        "because a move would drop what is in force there: " + what));
    }

    /** Describes a roll-out by partition on which the copy has yet to report. One wish may bring both it and a move. */
    private static Optional<String> unconfirmedCanary(DecisionDraft draft, CopyDraft copy) {
        if (!draft.isOutdated(copy) && draft.isConfirmed(copy)) {
            return Optional.empty();
        }
        return CopyJobs.manifests(draft, copy).stream()
                .filter(MoveHold::hasPartition)
                .findFirst()
                .map(set -> ObjectIds.of(set).replace('/', ' ') + " has a partition, and its roll-out has not ended");
    }

    private static boolean hasPartition(JsonNode manifest) {
        return manifest.at("/spec/updateStrategy/rollingUpdate/partition").asInt() > 0;
    }

    private static Optional<MoveHold> forJob(DecisionDraft draft, CopyDraft copy) {
        return CopyJobs.running(draft, copy)
                .or(() -> CopyJobs.justCompleted(draft, copy))
                .or(() -> CopyJobs.dueHook(draft, copy))
                .map(job -> new MoveHold(
                        PendingReason.JOB_RUNS,
                        "its Job " + job + " was running there",
                        "until its Job " + job + " has finished"));
    }
}
