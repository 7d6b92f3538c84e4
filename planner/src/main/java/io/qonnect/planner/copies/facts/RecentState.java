package io.qonnect.planner.copies.facts;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.CopyLimits;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.RecentReports;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a copy without its passing failures. A wait must not end because one report lacks something, so whatever
 * the reports showed still counts until it has been missing for {@link CopyLimits#blip}.
 */
public final class RecentState {
    private RecentState() {}

    /**
     * Returns the last report of a copy, also if it is on an earlier command; null = none. A Gone report on an earlier
     * command describes a previous copy in the same cluster, and is ignored. Some leads have already dropped that
     * report, so using it would make the result depend on which lead decides.
     */
    public static @Nullable ObservedCopy lastReport(DecisionDraft draft, @Nullable Copy copy) {
        if (copy == null) {
            return null;
        }
        ObservedCopy last = draft.input
                .facts()
                .observed(copy.cluster(), draft.input.application().component(copy.component()));
        return last == null
                        || (last.condition() == CopyCondition.Gone
                                && last.stamp().isBelow(copy.stamp()))
                ? null
                : last;
    }

    /** Returns the claims that a copy uses although no manifest names them. */
    public static List<String> claims(DecisionDraft draft, CopyDraft copy) {
        return shown(draft, copy, RecentReports.Claim.class).stream()
                .map(RecentReports.Claim::name)
                .toList();
    }

    /** Returns the notes on what is in force in a copy, and would not be in a new copy. */
    public static List<ObjectNote> notesThatHoldMoves(DecisionDraft draft, CopyDraft copy) {
        return shown(draft, copy, ObjectNote.class);
    }

    /** Whether somebody has suspended a CronJob by hand in a copy. A report that has seen the CronJob is believed. */
    public static boolean isSuspendedByHand(DecisionDraft draft, CopyDraft copy, String cronJob) {
        ObservedCopy last = lastReport(draft, copy.before);
        BatchJobStatus.Schedule schedule = last == null ? null : last.work().schedule(cronJob);
        return (schedule != null && schedule.created() != null)
                ? schedule.suspendedByHand()
                : shown(draft, copy, RecentReports.Suspension.class).contains(new RecentReports.Suspension(cronJob));
    }

    /** Describes the first object that has an address in the old copy, and none in its successor; empty = none. */
    public static Optional<String> missingAddress(DecisionDraft draft, CopyDraft old, CopyDraft successor) {
        return addressMissingIn(draft, old, lastReport(draft, successor.before))
                .map(object -> object.replace('/', ' ') + " has no address in " + successor.cluster);
    }

    /** Whether the last report of a copy lacks an address that the copy had a moment ago, so that the address may still work. */
    public static boolean hasJustLostAddress(DecisionDraft draft, CopyDraft copy) {
        ObservedCopy last = lastReport(draft, copy.before);
        return last != null
                && shown(draft, copy, RecentReports.Address.class).stream()
                        .anyMatch(address -> last.entries()
                                .getOrDefault(address.object(), List.of())
                                .isEmpty());
    }

    /** Returns the first object that has an address in the old copy, and none in another copy's report. */
    static Optional<String> addressMissingIn(DecisionDraft draft, CopyDraft old, @Nullable ObservedCopy observed) {
        return shown(draft, old, RecentReports.Address.class).stream()
                .map(RecentReports.Address::object)
                .filter(object ->
                        observed != null && List.of().equals(observed.entries().get(object)))
                .sorted()
                .findFirst();
    }

    /**
     * Whether a Serving or Draining copy answers requests, or has failed so recently that it may recover. A cluster
     * whose heartbeats are late has not failed.
     */
    public static boolean mayStillServe(DecisionDraft draft, CopyDraft copy) {
        ObservedCopy last = lastReport(draft, copy.before);
        if (last == null || !(copy.is(CopyState.Serving) || copy.is(CopyState.Draining)) || !draft.isReachable(copy)) {
            return false;
        }
        Long downSince = last.recent().downSince();
        return downSince == null || downSince > blipStart(draft);
    }

    /** Whether a Service has lately lost its endpoints in a cluster, so that they may return. */
    public static boolean hasJustLostEndpoints(
            DecisionDraft draft, AppKey application, String cluster, String service) {
        Long lostAt = draft.input.facts().links().endpointsLostAt(application, cluster, service);
        return lostAt != null && lostAt > blipStart(draft);
    }

    /**
     * Returns the next time at which a failure stops being a passing one; Long.MAX_VALUE = there is no such failure.
     */
    public static long nextChange(DecisionDraft draft) {
        CopyLimits limits = draft.input.limits();
        Stream<Long> ofCopies = draft.all().stream()
                .filter(copy -> copy.state().runs())
                .flatMap(copy -> Stream.ofNullable(lastReport(draft, copy.before)))
                .flatMap(last -> last.recent().losses());
        return Stream.concat(ofCopies, draft.input.facts().links().endpointLosses(draft.input.application()).stream())
                .flatMap(time -> Stream.of(time + limits.gap(), time + limits.blip()))
                .filter(time -> time > draft.input.facts().nanos())
                .reduce(Long.MAX_VALUE, Math::min);
    }

    private static <T> List<T> shown(DecisionDraft draft, CopyDraft copy, Class<T> type) {
        ObservedCopy last = lastReport(draft, copy.before);
        return last == null ? List.of() : last.recent().shownAfter(type, blipStart(draft));
    }

    static long blipStart(DecisionDraft draft) {
        return draft.input.facts().nanos() - draft.input.limits().blip();
    }
}
