package io.qonnect.planner.output;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.CrossAppCaller;
import io.qonnect.planner.connectivity.LinkPlanner;
import io.qonnect.planner.connectivity.LinkPlanningContext;
import io.qonnect.planner.connectivity.ReachabilityCheck;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.joint.RoundTripTime;
import io.qonnect.planner.lead.RoundTripTimeStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds what is needed to route one application's calls between clusters: its recent specs, its newest decision, and
 * the endpoints that the clusters report.
 */
final class ApplicationRoutingState {
    /**
     * Number of most recent wishes that are kept even if no copy runs them, because the decisions on these versions may
     * not have been read yet.
     */
    private static final int NEWEST = 3;

    private final TreeMap<Long, ApplicationSpec> wishes = new TreeMap<>();
    private final Map<Long, CallGraph> graphs = new HashMap<>();
    private final Map<String, LinkReport> reports = new HashMap<>();
    private long newestWish = -1;
    private boolean deleted;

    /** The generation of the record in the topic {@code baselines}; null = there is none. */
    private @Nullable Long storedBaseline;

    private @Nullable Decision decision;

    private Set<String> sites = Set.of();
    private Set<String> numberedClusters = Set.of();

    void setWish(Wish wish) {
        wish.wanted().ifPresent(spec -> wishes.put(wish.generation(), spec));
        if (wish.generation() > newestWish) {
            newestWish = wish.generation();
            deleted = wish.deleted();
        }
        forgetUnusedWishes();
    }

    /** Stores the record of the topic {@code baselines}, which new copies may get during a roll-out; null = a tombstone. */
    void setBaseline(@Nullable Wish baseline) {
        storedBaseline = baseline == null ? null : baseline.generation();
        if (baseline != null) {
            baseline.wanted().ifPresent(spec -> wishes.put(baseline.generation(), spec));
        }
        forgetUnusedWishes();
    }

    private boolean isBaseline(Long generation) {
        return generation.equals(storedBaseline) || (decision != null && generation.equals(decision.baseline()));
    }

    void setDecision(Decision effective) {
        decision = effective.isLast() ? null : effective;
        sites = clustersOf(copy -> copy.slot().isSite());
        numberedClusters = clustersOf(copy -> !copy.slot().isSite());
        forgetUnusedWishes();
    }

    private Set<String> clustersOf(Predicate<Copy> condition) {
        return copies().stream().filter(condition).map(Copy::cluster).collect(Collectors.toSet());
    }

    /** Returns the clusters that have a copy of an {@code All} component. */
    Set<String> sites() {
        return sites;
    }

    /** Returns the clusters that have a copy of any other component. */
    Set<String> numberedClusters() {
        return numberedClusters;
    }

    boolean hasCopyIn(String cluster) {
        return sites.contains(cluster) || numberedClusters.contains(cluster);
    }

    /** Whether the application has spread components, or still has their copies. */
    boolean isSpread() {
        return decision != null
                && (decision.rollout() != null
                        || copies().stream().anyMatch(copy -> !copy.slot().isFirst()));
    }

    /** Returns the newest epoch in which a copy outside the sites got a command, such as the one to start or to stop. */
    long lastCommandEpoch() {
        return copies().stream()
                .filter(copy -> !copy.slot().isSite())
                .mapToLong(copy -> copy.stamp().epoch())
                .max()
                .orElse(0);
    }

    /** Whether a report differs from the cluster's last one only in routes within the application, which no link depends on. */
    boolean changesNoLink(String cluster, LinkReport report) {
        LinkReport last = reports.get(cluster);
        return report.exports().equals(last == null ? Map.of() : last.exports())
                && hasForeignRoute(report) == (last != null && hasForeignRoute(last));
    }

    private static boolean hasForeignRoute(LinkReport report) {
        return report.routes().stream().anyMatch(ServiceRoute::foreign);
    }

    /**
     * Stores the endpoints and routes that a cluster reports for this application.
     *
     * @param report null = the cluster has withdrawn its report
     */
    void report(String cluster, @Nullable LinkReport report) {
        if (report == null) {
            reports.remove(cluster);
        } else {
            reports.put(cluster, report);
        }
    }

    private void forgetUnusedWishes() {
        Decision now = decision;
        List<Long> unused = wishes.descendingKeySet().stream()
                .skip(now != null && now.generation() == newestWish && !deleted ? 1 : NEWEST)
                .filter(generation -> !isBaseline(generation))
                .filter(generation -> copies().stream().noneMatch(copy -> copy.generation() == generation))
                .toList();
        unused.forEach(wishes::remove);
        unused.forEach(graphs::remove);
    }

    List<Copy> copies() {
        return decision == null ? List.of() : decision.copies();
    }

    /** Whether all state of the application can be dropped. */
    boolean canBeDropped() {
        return decision == null && storedBaseline == null && reports.isEmpty() && (deleted || wishes.isEmpty());
    }

    /** Whether the wish that the newest decision cites has been read. */
    private boolean hasReadDecidedWish() {
        return decision == null || newestWish >= decision.generation();
    }

    /**
     * Whether this replica has the exact wish that the newest decision was based on. After compaction, the topic may
     * hold only a newer version, whose components need not match the decision's copies. Links are then planned once the
     * lead has decided on the newer version.
     */
    boolean knowsDecidedWish() {
        return hasReadDecidedWish()
                && (decision == null || decision.deleted() || wishes.containsKey(decision.generation()));
    }

    /** Whether copies are running while the wish of the newest decision has not been read. */
    boolean runsUnreadWish() {
        return !hasReadDecidedWish()
                && copies().stream().anyMatch(copy -> copy.state().runs());
    }

    /** Whether some cluster reports that it routes calls from another application to this one. */
    boolean isCalledByOthers() {
        return reports.values().stream().anyMatch(ApplicationRoutingState::hasForeignRoute);
    }

    /** Returns the clusters in which the application is deleted in a way that leaves its objects as they are. */
    Set<String> orphanedClusters() {
        return decision == null
                ? Set.of()
                : decision.objects().stream()
                        .filter(CopyObjects::orphaned)
                        .map(CopyObjects::cluster)
                        .collect(Collectors.toSet());
    }

    /** Returns the other applications whose Services are called by any stored version of this application. */
    Set<AppKey> calledApplications() {
        return wishes.values().stream()
                .flatMap(spec -> spec.components().stream())
                .flatMap(component -> component.foreignServices().stream())
                .map(CrossAppServiceRef::application)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the calls that the copies of this application make to the application {@code host}. The parameter
     * {@code own} is the key of this application.
     */
    List<CrossAppCaller> callsTo(AppKey own, AppKey host) {
        return (wishes.isEmpty() ? List.<Copy>of() : copies())
                .stream()
                        .flatMap(copy -> graph(copy.generation()).foreignServices(copy.component()).stream()
                                .filter(service -> service.application().equals(host))
                                .map(service -> new CrossAppCaller(
                                        own,
                                        copy.cluster(),
                                        service.service(),
                                        graph(copy.generation()).needsConsent(service))))
                        .toList();
    }

    private CallGraph graph(long generation) {
        // compaction may have removed the wish of an old copy; the next newer version is the
        // closest match
        Map.Entry<Long, ApplicationSpec> next = wishes.ceilingEntry(generation);
        Map.Entry<Long, ApplicationSpec> wish = next == null ? Objects.requireNonNull(wishes.lastEntry()) : next;
        return graphs.computeIfAbsent(wish.getKey(), known -> new CallGraph(wish.getValue()));
    }

    /**
     * Returns a function that plans how a cluster must route this application's cross-cluster calls; empty = the cluster has nothing to route.
     * The function is valid until this state changes.
     *
     * @param externalCallers calls that other applications make to this application's Services
     * @param sent returns the summary of a cluster's last record
     */
    Function<String, Optional<Links>> linkPlanner(
            Function<String, ClusterNetwork> networks,
            List<CrossAppCaller> externalCallers,
            RoundTripTimeStore distances,
            Function<String, Optional<LinksSummary>> sent) {
        Decision now = decision;
        if (now == null || wishes.isEmpty()) {
            return cluster -> Optional.empty();
        }
        LinkPlanner planner = new LinkPlanner(now, new LinkPlanningContext() {
            @Override
            public CallGraph calls(long generation) {
                return graph(generation);
            }

            @Override
            public ClusterNetwork network(String name) {
                return networks.apply(name);
            }

            @Override
            public ServiceEndpoints endpoints(String name, String service) {
                return new ReachabilityCheck(reports, networks).endpoints(name, service);
            }

            @Override
            public List<CrossAppCaller> externalCallers() {
                return externalCallers;
            }

            @Override
            public @Nullable Double millis(String from, String to) {
                RoundTripTime time = distances.between(from, to);
                return time == null ? null : time.millis();
            }

            @Override
            public boolean hasProbed(String from, String to) {
                return distances.hasTried(from, to);
            }

            @Override
            public List<String> previousTargets(String cluster, String service, String component) {
                return sent.apply(cluster)
                        .map(summary -> summary.targets(service, component))
                        .orElse(List.of());
            }
        });
        Set<String> callers =
                externalCallers.stream().map(CrossAppCaller::cluster).collect(Collectors.toSet());
        return cluster -> hasCopyIn(cluster) || callers.contains(cluster) ? planner.plan(cluster) : Optional.empty();
    }
}
