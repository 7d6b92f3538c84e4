package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.RunnerUp;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Plans the Kubernetes objects ({@link Links}) that one cluster needs for an application's cross-cluster calls. A
 * Service that is called here and runs elsewhere gets a local Service of the same name, which leads to the other
 * cluster. A Service that runs here and is called from elsewhere is exported.
 *
 * <p>The result depends only on the newest decisions and the reported endpoints, so endpoints follow their pods without
 * a new decision.
 */
public final class LinkPlanner {

    private final Decision decision;
    private final LinkPlanningContext context;
    private final Map<String, List<Copy>> runningByCluster;

    /** The Services by name, as a cluster without copies sees them. */
    private final Map<String, ProvidedService> services;

    private final IdentityHashMap<ProvidedService, ServiceUsage> usages = new IdentityHashMap<>();

    /** Prepares the planning for all clusters. The planner is valid until the decision or the context changes. */
    public LinkPlanner(Decision decision, LinkPlanningContext context) {
        this.decision = decision;
        this.context = context;
        List<Copy> running = decision.copies().stream()
                .filter(copy -> copy.state().runs())
                .sorted(Comparator.comparing((Copy copy) -> copy.state() != CopyState.Serving)
                        .thenComparingLong(copy -> -copy.generation()))
                .toList();
        this.runningByCluster = running.stream().collect(Collectors.groupingBy(Copy::cluster));
        this.services = servicesOf(running);
        // A new version may give a Service to a component that has no copy yet. Keep that Service reachable while an
        // old copy still runs its pods. A component that is stopped for a move with data keeps its
        // stand-ins, whose addresses callers may have cached.
        context.calls(decision.generation()).services().stream()
                .filter(service -> !services.containsKey(service.name()))
                .filter(service -> usage(service).hasProviders()
                        || decision.transfer(service.component().name()) != null)
                .forEach(service -> services.put(service.name(), service));
    }

    /**
     * Returns the objects and routes that a cluster needs for the application's cross-cluster calls; empty = it needs
     * none, or has no connectivity driver.
     */
    public Optional<Links> plan(String cluster) {
        Optional<ConnectivityDriver> driver = ConnectivityDrivers.of(context.network(cluster));
        if (driver.isEmpty()) {
            return Optional.empty();
        }
        List<ServiceRoute> routes = new ArrayList<>();
        List<JsonNode> objects = new ArrayList<>();
        List<RunnerUp> runnersUp = new ArrayList<>();
        Set<AppKey> callerApplications = new TreeSet<>();
        for (ProvidedService service : servicesIn(cluster)) {
            ServiceUsage usage = usage(service);
            ServiceLinkPlanner planner = new ServiceLinkPlanner(decision, usage, cluster, context, driver.get());
            objects.addAll(planner.objects());
            routes.addAll(planner.routes());
            runnersUp.addAll(planner.runnersUp());
            callerApplications.addAll(usage.callerApplications(cluster));
        }
        AppKey application = Objects.requireNonNull(decision.application());
        return objects.isEmpty() && routes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Links(
                        application, decision.stamp(), routes, objects, List.copyOf(callerApplications), runnersUp));
    }

    /**
     * Returns the Services of all running copies. If their manifests differ, a copy in this cluster takes precedence,
     * then a serving copy.
     */
    private Collection<ProvidedService> servicesIn(String cluster) {
        Map<String, ProvidedService> seen = new TreeMap<>(services);
        seen.putAll(servicesOf(runningByCluster.getOrDefault(cluster, List.of())));
        return seen.values();
    }

    /** Returns the Services of some copies by name. An earlier copy takes precedence. */
    private Map<String, ProvidedService> servicesOf(List<Copy> copies) {
        Map<String, ProvidedService> byName = new TreeMap<>();
        copies.stream()
                .flatMap(copy -> context.calls(copy.generation()).servicesOf(copy.component()).stream())
                .forEach(service -> byName.putIfAbsent(service.name(), service));
        return byName;
    }

    private ServiceUsage usage(ProvidedService service) {
        return usages.computeIfAbsent(service, unknown -> new ServiceUsage(decision, service, context));
    }
}
