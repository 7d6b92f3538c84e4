package io.qonnect.client.analysis.incident;

import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Silence;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.HealthStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A component that the loss or silence of a cluster has hit.
 *
 * @param cluster the cluster that served the component
 * @param since when that cluster last showed that it works
 * @param lost whether the component counts as down; false = it stays in a silent cluster, and may still serve
 * @param recovery where and when the component served again; null = it does not
 */
record Victim(
        ComponentKey key,
        Decision decision,
        String cluster,
        Instant since,
        boolean lost,
        Incident.@Nullable Recovered recovery) {
    /** Returns the victims among the components of an application. */
    static List<Victim> of(FederationView view, AppKey application, Decision decision, Map<String, Silence> silences) {
        if (decision.outages().isEmpty()
                && decision.copies().stream().noneMatch(copy -> silences.containsKey(copy.cluster()))) {
            return List.of();
        }
        List<Victim> victims = new ArrayList<>();
        for (ComponentStatus component : ComponentStatus.of(view, application)) {
            ComponentKey key = application.component(component.component());
            HealthCause cause = component.health().cause();
            // nothing replaces the copy of a site, so its silence is no incident
            if (cause == HealthCause.Removed || component.hasSites()) {
                continue;
            }
            decision.outages().stream()
                    .filter(outage -> outage.lost() && outage.component().equals(key.component()))
                    .forEach(outage -> victims.add(new Victim(
                            key, decision, outage.cluster(), outage.since(), true, recovery(view, component, outage))));
            // a Stranded copy without an outage was decided by an earlier release
            boolean stranded = cause == HealthCause.ClusterLost && decision.openOutage(key.component()) == null;
            if (stranded || cause == HealthCause.ClusterSilent) {
                decision.copiesOf(key.component()).stream()
                        .filter(copy -> copy.state() == (stranded ? CopyState.Stranded : CopyState.Serving))
                        .findFirst()
                        .ifPresent(copy -> Optional.ofNullable(silences.get(copy.cluster()))
                                .ifPresent(silence -> victims.add(
                                        new Victim(key, decision, copy.cluster(), silence.since(), stranded, null))));
            }
        }
        return victims;
    }

    /** Returns the end of an outage. A replacement with a ready pod serves before the lead says so. */
    private static Incident.@Nullable Recovered recovery(
            FederationView view, ComponentStatus component, Outage outage) {
        Outage ended = outage;
        if (outage.until() == null && component.health().status() != HealthStatus.Down) {
            ComponentKey key = component.application().component(component.component());
            ended = component.copies().stream()
                    .filter(copy -> copy.state() == CopyState.Preparing)
                    .findFirst()
                    .flatMap(copy -> view.healthChanges()
                            .since(copy.cluster(), key)
                            .map(at -> outage.endedAt(at, copy.cluster())))
                    .orElse(outage);
        }
        Double waited = ended.waitedSeconds();
        return ended.until() == null || ended.servedIn() == null || waited == null
                ? null
                : new Incident.Recovered(
                        component.application(), component.component(), ended.servedIn(), ended.until(), waited);
    }

    /** Whether the component has been down, or in doubt, ever since. */
    boolean suffers() {
        return recovery == null;
    }
}
