package io.qonnect.client.store;

import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The newest reports of each cluster's agent: on components, its heartbeat, the served API and retained claims. */
final class AgentReportIndex {
    /** By cluster, and then by the key of the record, because a tombstone has no value that names the component. */
    private final Map<String, Map<String, ComponentReport>> components = new TreeMap<>();

    private final Map<String, Heartbeat> heartbeats = new TreeMap<>();
    private final Map<String, ServedApi> servedApis = new TreeMap<>();
    private final Map<String, List<ExpiringClaim>> expiringClaims = new TreeMap<>();
    private final Map<String, Long> lastReports = new TreeMap<>();

    void accept(String cluster, TopicRecord entry, Report report) {
        lastReports.merge(cluster, entry.timestamp(), Math::max);
        if (report.heartbeat() != null) {
            heartbeats.merge(cluster, report.heartbeat(), Heartbeat::complete);
        }
        if (report.api() != null) {
            servedApis.put(cluster, report.api());
        }
        if (Report.EXPIRING_KEY.equals(entry.key())) {
            expiringClaims.put(cluster, Objects.requireNonNullElse(report.expiring(), List.of()));
        }
        ComponentReport body = report.component();
        if (body != null) {
            components
                    .computeIfAbsent(cluster, none -> new HashMap<>())
                    .put(Report.COMPONENT_KEY + body.component(), body);
        }
    }

    void acceptTombstone(String cluster, @Nullable String key) {
        if (Report.EXPIRING_KEY.equals(key)) {
            expiringClaims.remove(cluster);
        }
        Optional.ofNullable(components.get(cluster)).ifPresent(all -> all.remove(key));
    }

    void forget(String cluster) {
        Stream.of(components, heartbeats, servedApis, expiringClaims, lastReports)
                .forEach(byCluster -> byCluster.remove(cluster));
    }

    /** Replaces the reports with those of another index that a reader may see. */
    void copyFrom(AgentReportIndex source, Visibility reader) {
        components.clear();
        source.components.forEach((cluster, all) -> MapCopier.replace(
                components.computeIfAbsent(cluster, none -> new HashMap<>()),
                all,
                (key, report) -> reader.shows(report.component().application())));
        MapCopier.replace(expiringClaims, source.expiringClaims);
        expiringClaims.replaceAll((cluster, claims) -> claims.stream()
                .filter(claim -> reader.shows(claim.application()))
                .toList());
        MapCopier.replace(heartbeats, source.heartbeats);
        MapCopier.replace(servedApis, source.servedApis);
        MapCopier.replace(lastReports, source.lastReports);
    }

    /** Returns the clusters that have reported. */
    Stream<String> clusters() {
        return lastReports.keySet().stream();
    }

    Optional<ComponentReport> component(String cluster, String key) {
        return Optional.ofNullable(components.getOrDefault(cluster, Map.of()).get(key));
    }

    Optional<Heartbeat> heartbeat(String cluster) {
        return Optional.ofNullable(heartbeats.get(cluster));
    }

    Optional<ServedApi> servedApi(String cluster) {
        return Optional.ofNullable(servedApis.get(cluster));
    }

    Optional<Long> lastReport(String cluster) {
        return Optional.ofNullable(lastReports.get(cluster));
    }

    Map<String, List<ExpiringClaim>> expiringClaims() {
        return Collections.unmodifiableMap(expiringClaims);
    }
}
