package io.qonnect.client.analysis.incident;

import io.qonnect.client.analysis.incident.Incident.Action;
import io.qonnect.client.analysis.incident.Incident.Action.Kind;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.FencingDelayCalculator;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.qos.explain.RejectionKind;
import io.qonnect.qos.explain.RejectionSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what an operator can do for the components that an incident keeps down. */
final class IncidentActionFinder {
    private static final int MAX_ACTIONS = 4;

    private final FederationView view;
    private final boolean halted;

    /** @param halted whether the lead has halted failovers because of a mass failure */
    IncidentActionFinder(FederationView view, boolean halted) {
        this.view = view;
        this.halted = halted;
    }

    /** Returns the actions, those for most components first, and of these the easiest. Giving a cluster up comes last. */
    List<Action> find(List<Victim> suffering) {
        Map<Remedy, List<Victim>> helped = new LinkedHashMap<>();
        suffering.forEach(victim -> remedies(victim)
                .forEach(remedy -> helped.computeIfAbsent(remedy, none -> new ArrayList<>())
                        .add(victim)));
        // one lost cluster after the other would crowd out the actions that work without them
        List<Victim> awaiting = suffering.stream()
                .filter(victim -> awaitsCluster(victim) && !view.isRevoked(victim.cluster()))
                .toList();
        Stream<Action> restore = awaiting.isEmpty() ? Stream.empty() : Stream.of(restore(awaiting));
        List<Action> own = helped.entrySet().stream()
                .map(entry -> entry.getKey()
                        .toAction(who(entry.getValue()), entry.getValue().size()))
                .sorted(Comparator.comparing((Action action) -> action.kind() == Kind.ConfirmGone)
                        .thenComparing(Action::helps, Comparator.reverseOrder())
                        .thenComparing(Action::kind))
                .limit(MAX_ACTIONS - 1)
                .toList();
        // during a mass failure the fault is probably not in the clusters, so looking for it comes first
        return Stream.concat(own.stream(), restore)
                .sorted(Comparator.comparing(action -> switch (action.kind()) {
                    case RestoreCluster -> 1;
                    case ConfirmGone, ResumeFailovers -> 2;
                    default -> 0;
                }))
                .toList();
    }

    private List<Remedy> remedies(Victim victim) {
        AppKey application = victim.key().application();
        if (!victim.lost()) {
            return halted && !view.silences().isLost(victim.cluster())
                    ? List.of(new Remedy(
                            Kind.ResumeFailovers,
                            "If the clusters are really gone, resume failovers, so that %s can start elsewhere.",
                            null,
                            null,
                            "resume"))
                    : List.of();
        }
        PendingComponent pending = victim.decision().pending(victim.key().component());
        if (pending == null) {
            return List.of();
        }
        if (pending.has(PendingReason.REPEATEDLY_FAILED) || pending.has(RejectionKind.FAILED.code())) {
            Remedy retry = new Remedy(
                    Kind.Retry,
                    "Once the cause of the failed start is mended, try %s again.",
                    null,
                    application,
                    "resume " + DisplayFormatter.app(application));
            return Stream.concat(Stream.of(retry), openings(victim, pending)).toList();
        }
        if (pending.has(PendingReason.DATA_KEPT) || pending.has(PendingReason.FENCE_AWAITED)) {
            String cluster = victim.cluster();
            return awaitsCluster(victim)
                    ? List.of(new Remedy(
                            Kind.ConfirmGone,
                            "Only if " + cluster
                                    + " is gone for good, give it up: its data is then lost, and %s can start elsewhere.",
                            cluster,
                            null,
                            "remove " + cluster + " --forget"))
                    : List.of();
        }
        return openings(victim, pending).toList();
    }

    private Stream<Remedy> openings(Victim victim, PendingComponent pending) {
        return RejectionSummary.countsClusters(pending) ? OpeningFinder.find(view, victim).stream() : Stream.empty();
    }

    /** Whether a component serves again only when its cluster returns, or somebody acts. */
    private boolean awaitsCluster(Victim victim) {
        if (!IncidentFinder.isAwaited(view, victim.cluster())) {
            return false;
        }
        PendingComponent pending = victim.decision().pending(victim.key().component());
        if (!victim.lost() || pending == null) {
            return !victim.lost();
        }
        return !pending.has(PendingReason.FENCE_AWAITED) || !isFencedSoon(victim);
    }

    /** Whether the watchdog of a silent cluster stops an exclusive component, so that the lead replaces it unaided. */
    private boolean isFencedSoon(Victim victim) {
        Copy copy = victim.decision().copy(victim.key().component(), victim.cluster());
        return copy != null
                && view.silences()
                        .of(victim.cluster())
                        .filter(silence -> !silence.heard())
                        .isPresent()
                && view.heartbeat(victim.cluster())
                        .flatMap(last -> FencingDelayCalculator.after(copy, last))
                        .isPresent();
    }

    private Action restore(List<Victim> awaiting) {
        List<String> clusters =
                awaiting.stream().map(Victim::cluster).distinct().toList();
        List<Victim> pinned = awaiting.stream()
                .filter(victim -> Optional.ofNullable(
                                victim.decision().pending(victim.key().component()))
                        .filter(one -> one.has(PendingReason.DATA_KEPT))
                        .isPresent())
                .toList();
        String check = clusters.size() > 1
                ? "look for what they share, such as a network link"
                : view.silences()
                        .of(clusters.get(0))
                        .map(silence -> silence.heard() ? "check its API server" : "check its agent and its network")
                        .orElse("check its nodes");
        String text = "Bring " + IncidentFormatter.names(clusters) + " back: " + check + "."
                + (pinned.isEmpty() ? "" : " The data of " + who(pinned) + " is there.");
        return new Action(
                Kind.RestoreCluster, text, clusters.size() == 1 ? clusters.get(0) : null, null, null, awaiting.size());
    }

    private static String who(List<Victim> victims) {
        ComponentKey first = victims.get(0).key();
        String application = DisplayFormatter.app(first.application());
        if (victims.size() > 2 || !victims.getLast().key().application().equals(first.application())) {
            return victims.size() + " components";
        }
        return victims.stream().map(victim -> victim.key().component()).collect(Collectors.joining(" and ")) + " of "
                + application;
    }
}
