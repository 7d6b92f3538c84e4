package io.qonnect.client.analysis.doctor;

import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.component.PlacementBlockers;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.LeadTermCollector.Term;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.event.EventReasons;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds work that a lead would have done by now, which is all that a reader without etcd sees of its absence. */
final class UndoneDutyFinder {
    /** How long work of the lead may wait before a reader without etcd concludes that nobody leads. */
    private static final Duration DUTY_WITHIN = Duration.ofMinutes(2);

    /** Work that a lead would have done by now. */
    record Duty(Instant since, String detail) {}

    private UndoneDutyFinder() {}

    /** Returns the oldest sign in the topics that nobody leads. An idle lead writes nothing, so there may be no sign. */
    static Optional<Duty> oldest(DiagnosisInput snapshot) {
        FederationView view = snapshot.view();
        Instant lastTerm = view.terms().stream()
                .map(Term::since)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        Stream<Duty> succession = view.lastEvent(EventReasons.TERM_ENDED, EventReasons.LEADER_CHANGED).stream()
                .filter(event -> event.reason().equals(EventReasons.TERM_ENDED)
                        && event.at().isAfter(lastTerm))
                // a lead that was frozen reports the end of its term after its successor has begun
                .filter(event ->
                        view.terms().isEmpty() || view.terms().getLast().lead().equals(event.source()))
                .map(event -> new Duty(
                        event.at(), "No lead has taken over since the last one stopped: " + event.message() + "."));
        return Stream.of(succession, undecidedWishes(view), unnoticedLosses(view))
                .flatMap(duties -> duties)
                .filter(duty -> duty.since().plus(DUTY_WITHIN).isBefore(snapshot.at()))
                .filter(duty -> lastTerm.plus(DUTY_WITHIN).isBefore(snapshot.at()))
                .filter(duty -> view.decisionState().decisions().values().stream()
                        .noneMatch(
                                decision -> decision.at().isAfter(duty.since().plus(DUTY_WITHIN))))
                .min(Comparator.comparing(Duty::since));
    }

    private static Stream<Duty> undecidedWishes(FederationView view) {
        return view.wishes().values().stream()
                .filter(wish -> !wish.deleted()
                        && view.sheet(wish.application())
                                .filter(sheet -> sheet.generation() >= wish.generation())
                                .isPresent())
                .filter(wish -> view.decisionState()
                        .decision(wish.application())
                        .filter(decision -> decision.generation() >= wish.generation() || decision.pause() != null)
                        .isEmpty())
                .flatMap(wish -> view.acceptedAt(wish.application()).stream()
                        .map(at -> new Duty(
                                at,
                                "Generation " + wish.generation() + " of " + wish.application()
                                        + " is scored, and not decided.")));
    }

    private static Stream<Duty> unnoticedLosses(FederationView view) {
        if (PlacementBlockers.massFailure(view).isPresent()) {
            return Stream.empty();
        }
        Set<String> used = view.decisionState().decisions().values().stream()
                .flatMap(decision -> decision.copies().stream())
                .filter(copy ->
                        copy.state() == CopyState.Serving && !copy.slot().isSite())
                .map(Copy::cluster)
                .collect(Collectors.toSet());
        return ClusterStatus.all(view).stream()
                .filter(cluster -> cluster.state() == ClusterStatus.State.NotReady && used.contains(cluster.cluster()))
                .flatMap(cluster -> Stream.ofNullable(cluster.lastReport())
                        .filter(last -> view.lastEventOf(
                                        cluster.cluster(), EventReasons.CLUSTER_SUSPECTED, EventReasons.CLUSTER_LOST)
                                .filter(event -> event.at().isAfter(last))
                                .isEmpty())
                        .map(last ->
                                new Duty(last, cluster.cluster() + " sends no heartbeats, and no lead has noticed.")));
    }
}
