package io.qonnect.planner.connectivity;

import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.LinkReport;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The newest {@link LinkReport} of each application and cluster, which says how that cluster routes and exports the
 * application's Services. Not thread safe.
 */
public final class ReportedLinks {
    private final Map<AppKey, Map<String, LinkReport>> reports = new HashMap<>();
    /** Clusters whose agent, according to its last heartbeat, is of a release that cannot route cross-cluster calls. */
    private final Set<String> withoutLinkSupport = new HashSet<>();

    /** Stores a report. Returns whether it differs from the last one. */
    public boolean put(String cluster, LinkReport report) {
        return !report.equals(reports.computeIfAbsent(report.application(), none -> new TreeMap<>())
                .put(cluster, report));
    }

    public void remove(String cluster, AppKey application) {
        reports.computeIfPresent(application, (key, byCluster) -> {
            byCluster.remove(cluster);
            return byCluster.isEmpty() ? null : byCluster;
        });
    }

    /**
     * Records whether a cluster's agent can route cross-cluster calls ({@code takesLinks}), as its heartbeat says. If
     * it cannot, drops the reports of the cluster's previous agent, because the current agent would never delete them.
     */
    public void heartbeat(String cluster, boolean takesLinks) {
        if (takesLinks) {
            withoutLinkSupport.remove(cluster);
        } else if (withoutLinkSupport.add(cluster)) {
            List.copyOf(reports.keySet()).forEach(application -> remove(cluster, application));
        }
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
