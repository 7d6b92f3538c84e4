package io.qonnect.client.store;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.status.ComponentHealth;
import io.qonnect.planner.status.HealthStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers since when the reports on each copy have shown the same {@link HealthStatus}. Not thread safe. */
public final class HealthChangeCollector {
    private final Map<Place, Change> changes = new HashMap<>();

    /** A copy, named by the key of its reports, because a tombstone has nothing else. */
    private record Place(String cluster, String key) {}

    private record Change(HealthStatus status, Instant at) {}

    public void accept(String cluster, ComponentReport report, Instant at) {
        // a restarted agent counts anew, and a new reader may find only the newest report, so both times count
        Instant told = report.troubledSince();
        changes.merge(
                new Place(cluster, Report.COMPONENT_KEY + report.component()),
                new Change(ComponentHealth.ofReport(report).status(), told != null && told.isBefore(at) ? told : at),
                (old, now) -> old.status() == now.status() ? old : now);
    }

    public void acceptTombstone(String cluster, String key) {
        changes.remove(new Place(cluster, key));
    }

    /** Returns since when a copy has had its present status; empty = it has no report. */
    public Optional<Instant> since(String cluster, ComponentKey component) {
        return Optional.ofNullable(changes.get(new Place(cluster, Report.COMPONENT_KEY + component)))
                .map(Change::at);
    }

    /** Replaces what this collector knows with what another knows. Nothing lists the copies, so none has to be hidden. */
    public void copyFrom(HealthChangeCollector source) {
        changes.clear();
        changes.putAll(source.changes);
    }
}
