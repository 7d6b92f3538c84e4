package io.qonnect.planner.connectivity;

import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The newest {@link LinkReport} of each application and cluster, which says how that cluster routes and exports the
 * application's Services. Not thread safe.
 */
public final class ReportedLinks {
    private final Map<AppKey, Map<String, LinkReport>> reports = new HashMap<>();
    /** Clusters whose agent, according to its last heartbeat, is of a release that cannot route cross-cluster calls. */
    private final Set<String> withoutLinkSupport = new HashSet<>();

    private final Set<String> withoutMeshSupport = new HashSet<>();

    /** Monotonic times at which Services lost all their endpoints, by application, cluster and Service. */
    private final Map<AppKey, Map<String, Map<String, Long>>> endpointLosses = new HashMap<>();

    /** Notes which Services have lost their endpoints. Call it with a new report before {@link #put}. */
    public void noteLostEndpoints(String cluster, LinkReport report, long nanos) {
        LinkReport before = of(report.application()).get(cluster);
        Map<String, Long> losses = new HashMap<>(lossesIn(report.application(), cluster));
        if (before != null) {
            before.exports().forEach((service, endpoints) -> {
                if (hasFewerWays(report.exports().get(service), endpoints)) {
                    losses.put(service, nanos);
                }
            });
        }
        losses.keySet().retainAll(report.exports().keySet());
        endpointLosses
                .computeIfAbsent(report.application(), none -> new HashMap<>())
                .put(cluster, losses);
    }

    private static boolean hasFewerWays(@Nullable ServiceEndpoints now, ServiceEndpoints before) {
        return now != null
                && ((now.pods().isEmpty() && !before.pods().isEmpty())
                        || (now.exposed().isEmpty() && !before.exposed().isEmpty()));
    }

    /** Returns when a Service last lost its endpoints in a cluster; null = not while it was exported. */
    public @Nullable Long endpointsLostAt(AppKey application, String cluster, String service) {
        return lossesIn(application, cluster).get(service);
    }

    /** Returns all times of {@link #endpointsLostAt} for an application. */
    public List<Long> endpointLosses(AppKey application) {
        return endpointLosses.getOrDefault(application, Map.of()).values().stream()
                .flatMap(byService -> byService.values().stream())
                .toList();
    }

    private Map<String, Long> lossesIn(AppKey application, String cluster) {
        return endpointLosses.getOrDefault(application, Map.of()).getOrDefault(cluster, Map.of());
    }

    /** Stores a report. An agent that has restarted and cannot apply its links knows no routes, so the last ones stay. Returns whether it differs from the last one. */
    public boolean put(String cluster, LinkReport sent) {
        LinkReport report = sent.problem() != null && sent.routes().isEmpty()
                ? new LinkReport(
                        sent.application(), routes(cluster, sent.application()), sent.exports(), sent.problem())
                : sent;
        return !report.equals(reports.computeIfAbsent(report.application(), none -> new TreeMap<>())
                .put(cluster, report));
    }

    public void remove(String cluster, AppKey application) {
        reports.computeIfPresent(application, (key, byCluster) -> {
            byCluster.remove(cluster);
            return byCluster.isEmpty() ? null : byCluster;
        });
        if (!reports.containsKey(application)) {
            endpointLosses.remove(application);
        }
    }

    /**
     * Records whether a cluster's agent can route cross-cluster calls ({@code takesLinks}), as its heartbeat says. If
     * it cannot, drops the reports of the cluster's previous agent, because the current agent would never delete them.
     *
     * @return whether {@link #supportsMesh} has changed
     */
    public boolean onHeartbeat(String cluster, Heartbeat heartbeat) {
        if (heartbeat.takesLinks()) {
            withoutLinkSupport.remove(cluster);
        } else if (withoutLinkSupport.add(cluster)) {
            removeAll(cluster);
        }
        return heartbeat.takesMeshLinks() ? withoutMeshSupport.remove(cluster) : withoutMeshSupport.add(cluster);
    }

    /** Whether a cluster's agent labels namespaces for a mesh, and lets components share the mesh's objects. */
    public boolean supportsMesh(String cluster) {
        return !withoutMeshSupport.contains(cluster);
    }

    /** Drops the reports of a cluster on all applications. */
    public void removeAll(String cluster) {
        List.copyOf(reports.keySet()).forEach(application -> remove(cluster, application));
    }

    public boolean takesLinks(String cluster) {
        return !withoutLinkSupport.contains(cluster);
    }

    /** Returns the reports on an application, ordered by cluster. */
    public Map<String, LinkReport> of(AppKey application) {
        return Collections.unmodifiableMap(reports.getOrDefault(application, Map.of()));
    }

    /** Returns the routes that a cluster reports for an application's Services. */
    public List<ServiceRoute> routes(String cluster, AppKey application) {
        LinkReport report = of(application).get(cluster);
        return report == null ? List.of() : report.routes();
    }
}
