package io.qonnect.client.analysis.incident;

import io.qonnect.client.status.component.PlacementBlockers;
import io.qonnect.client.status.component.WaitExplainer;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Silence;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the incidents of a federation. The times come from the newest decisions and heartbeats, which the topics always
 * hold, so every reader finds the same incidents.
 */
public final class IncidentFinder {
    /** Clusters that fall silent within this time of the first one probably have one cause, and make one incident. */
    public static final Duration TOGETHER_WITHIN = Duration.ofSeconds(10);

    private static final Comparator<Incident> MOST_URGENT_FIRST = Comparator.comparing(Incident::state)
            .thenComparing(Incident::downCount, Comparator.reverseOrder())
            .thenComparing(Incident::silentSince, Comparator.reverseOrder());

    private IncidentFinder() {}

    /**
     * Returns the incidents that go on or ended within the last hour, the most urgent first. The loss of a cluster that
     * served none of the shown applications is no incident.
     *
     * @param shown the applications that the reader may see
     */
    public static List<Incident> find(FederationView view, Predicate<AppKey> shown, Instant now) {
        Map<String, Silence> silences = view.silences().all();
        List<Victim> victims = view.decisionState().decisions().entrySet().stream()
                .filter(entry -> shown.test(entry.getKey()))
                .flatMap(entry -> Victim.of(view, entry.getKey(), entry.getValue(), silences).stream())
                .sorted(Comparator.comparing(Victim::since)
                        .thenComparing(Victim::cluster)
                        .thenComparing(Victim::key))
                .toList();
        List<List<Victim>> groups = new ArrayList<>();
        for (Victim victim : victims) {
            if (groups.isEmpty()
                    || victim.since().isAfter(groups.getLast().get(0).since().plus(TOGETHER_WITHIN))) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(victim);
        }
        return groups.stream()
                .map(group -> incident(view, group))
                .filter(incident -> incident.ended() == null
                        || incident.ended().plus(Outage.LISTED_FOR).isAfter(now))
                .sorted(MOST_URGENT_FIRST)
                .toList();
    }

    private static Incident incident(FederationView view, List<Victim> victims) {
        List<String> clusters = victims.stream().map(Victim::cluster).distinct().toList();
        List<Victim> suffering = victims.stream()
                .filter(Victim::suffers)
                .sorted(Comparator.comparing(victim -> !victim.lost()))
                .toList();
        List<Incident.Recovered> recovered = victims.stream()
                .flatMap(victim -> Stream.ofNullable(victim.recovery()))
                .sorted(Comparator.comparingDouble(Incident.Recovered::waitedSeconds)
                        .reversed())
                .toList();
        Incident.State state = suffering.isEmpty()
                ? Incident.State.Ended
                : suffering.get(0).lost() ? Incident.State.Ongoing : Incident.State.Unconfirmed;
        boolean back = victims.stream().allMatch(victim -> isBack(view, victim));
        boolean halted = suffering.stream().anyMatch(victim -> !victim.lost())
                && PlacementBlockers.massFailure(view).isPresent();
        return new Incident(
                clusters.get(0),
                state,
                victims.get(0).since(),
                suffering.isEmpty()
                        ? recovered.stream()
                                .map(Incident.Recovered::at)
                                .max(Comparator.naturalOrder())
                                .orElseThrow()
                        : null,
                back,
                IncidentFormatter.title(view, clusters, victims.stream().anyMatch(Victim::lost), back),
                IncidentFormatter.summary(suffering, recovered, halted),
                IncidentFormatter.unknown(
                        view,
                        suffering.stream()
                                .filter(victim -> !isBack(view, victim))
                                .toList(),
                        recovered,
                        clusters),
                suffering.size(),
                recovered.size(),
                recovered.isEmpty() ? null : recovered.get(0).waitedSeconds(),
                suffering.stream().map(victim -> down(view, victim, halted)).toList(),
                recovered,
                new IncidentActionFinder(view, halted).find(suffering),
                clusters.subList(1, clusters.size()));
    }

    /** Whether a cluster does not work, and has been neither removed nor given up. */
    public static boolean isAwaited(FederationView view, String cluster) {
        ClusterRegistration registration = view.clusters().get(cluster);
        return registration != null && !registration.forgotten() && !works(view, cluster);
    }

    /** Whether a victim's cluster has returned. A later silence of that cluster does not concern a recovered component. */
    private static boolean isBack(FederationView view, Victim victim) {
        boolean silentAnew = view.silences()
                .of(victim.cluster())
                .filter(silence -> silence.since().isAfter(victim.since().plus(TOGETHER_WITHIN)))
                .isPresent();
        return works(view, victim.cluster()) || (silentAnew && !victim.suffers());
    }

    static boolean works(FederationView view, String cluster) {
        return view.heartbeat(cluster).isPresent()
                && view.silences().of(cluster).isEmpty()
                && !view.silences().isLost(cluster);
    }

    private static Incident.Down down(FederationView view, Victim victim, boolean halted) {
        ComponentKey key = victim.key();
        String why = victim.lost()
                ? WaitExplainer.whyNotServing(view, victim.decision(), key)
                : view.silences().isLost(victim.cluster())
                        ? "it stays in " + victim.cluster() + " for its tolerationSeconds"
                        : halted
                                ? "nothing leaves " + victim.cluster() + " while failovers are halted"
                                : "it is replaced if " + victim.cluster() + " does not respond soon";
        return new Incident.Down(
                key.application(),
                key.component(),
                WaitExplainer.startingIn(victim.decision(), key.component()).orElse(null),
                why);
    }
}
