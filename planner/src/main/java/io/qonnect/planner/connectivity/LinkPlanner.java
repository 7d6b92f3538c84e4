package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans the Kubernetes objects ({@link Links}) that one cluster needs for an application's cross-cluster calls. A
 * Service that is called here and runs elsewhere gets a local Service of the same name, which leads to the other
 * cluster. A Service that runs here and is called from elsewhere is exported.
 *
 * <p>The result depends only on the newest decisions and the reported endpoints, so endpoints follow their pods without
 * a new decision.
 */
public final class LinkPlanner {
    private LinkPlanner() {}

    /**
     * Returns the objects and routes that a cluster needs for the application's cross-cluster calls; empty = it needs
     * none, or has no connectivity driver.
     */
    public static Optional<Links> plan(Decision decision, String cluster, LinkPlanningContext context) {
        Optional<ConnectivityDriver> driver = ConnectivityDrivers.of(context.network(cluster));
        if (driver.isEmpty()) {
            return Optional.empty();
        }
        List<ServiceRoute> routes = new ArrayList<>();
        List<JsonNode> objects = new ArrayList<>();
        Set<AppKey> callerApplications = new TreeSet<>();
        for (ProvidedService service : services(decision, cluster, context)) {
            ServiceLinkPlanner planner = new ServiceLinkPlanner(decision, service, cluster, context, driver.get());
            objects.addAll(planner.objects());
            routes.addAll(planner.routes());
            callerApplications.addAll(planner.callerApplications());
        }
        AppKey application = Objects.requireNonNull(decision.application());
        return objects.isEmpty() && routes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Links(application, decision.stamp(), routes, objects, List.copyOf(callerApplications)));
    }

    /**
     * Returns the Services of all running copies. If their manifests differ, a copy in this cluster takes precedence,
     * then a serving copy.
     */
    private static Collection<ProvidedService> services(
            Decision decision, String cluster, LinkPlanningContext context) {
        Map<String, ProvidedService> services = new TreeMap<>();
        decision.copies().stream()
                .filter(copy -> copy.state().runs())
                .sorted(Comparator.comparing((Copy copy) -> !copy.cluster().equals(cluster))
                        .thenComparing(copy -> copy.state() != CopyState.Serving)
                        .thenComparing(copy -> -copy.generation()))
                .flatMap(copy -> context.calls(copy.generation()).servicesOf(copy.component()).stream())
                .forEach(service -> services.putIfAbsent(service.name(), service));
        // A new version may give a Service to a component that has no copy yet. Keep that Service reachable while an
        // old copy still runs its pods.
        context.calls(decision.generation()).services().stream()
                .filter(service -> !services.containsKey(service.name()))
                .filter(service -> !ServiceBackends.of(decision, service, context)
                        .providers()
                        .isEmpty())
                .forEach(service -> services.put(service.name(), service));
        return services.values();
    }
}
