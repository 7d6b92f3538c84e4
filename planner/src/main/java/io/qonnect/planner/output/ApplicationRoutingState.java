package io.qonnect.planner.output;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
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
        Rollout rollout = decision == null ? null : decision.rollout();
        return generation.equals(storedBaseline) || (rollout != null && generation.equals(rollout.baseline()));
    }

    void setDecision(Decision effective) {
        decision = effective.isLast() ? null : effective;
        forgetUnusedWishes();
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
        return reports.values().stream()
                .flatMap(report -> report.routes().stream())
                .anyMatch(ServiceRoute::foreign);
    }

    /** Whether the application is deleted in a way that leaves its objects in a cluster as they are. */
    boolean isOrphanedIn(String cluster) {
        return decision != null
                && decision.objects().stream()
                        .anyMatch(objects ->
                                objects.orphaned() && objects.cluster().equals(cluster));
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
     * Plans how a cluster must route this application's cross-cluster calls; empty = it has nothing to route.
     *
     * @param externalCallers calls that other applications make to this application's Services
     */
    Optional<Links> links(
            String cluster, Function<String, ClusterNetwork> networks, List<CrossAppCaller> externalCallers) {
        Decision now = decision;
        boolean concerned = copies().stream().anyMatch(copy -> copy.cluster().equals(cluster))
                || externalCallers.stream()
                        .anyMatch(externalCaller -> externalCaller.cluster().equals(cluster));
        if (now == null || wishes.isEmpty() || !concerned) {
            return Optional.empty();
        }
        return LinkPlanner.plan(now, cluster, new LinkPlanningContext() {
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
        });
    }
}
