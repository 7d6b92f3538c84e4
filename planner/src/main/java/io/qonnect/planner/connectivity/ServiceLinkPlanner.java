package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.manifest.ExternalDnsAnnotations;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.driver.StandInServiceRenderer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Plans the objects and routes of one Service in one cluster. Calls are routed to every component that has pods of the
 * Service.
 */
final class ServiceLinkPlanner {
    private final Decision decision;
    private final ProvidedService service;
    private final LinkPlanningContext context;
    private final ClusterNetwork localNetwork;
    private final ConnectivityDriver driver;
    private final ServiceBackends copies;
    private final boolean moving;
    private final Set<String> callers = new TreeSet<>();
    /** The other applications that call from this cluster. */
    private final Set<AppKey> callerApplications = new TreeSet<>();
    /** The destinations of calls from this cluster; empty = there are no callers, or no copy is reachable. */
    private final List<CallTarget> callTargets;

    /**
     * A destination of calls from this cluster: a copy and the network path to it.
     *
     * @param empty whether the copy is known to have no endpoint on that path
     */
    private record CallTarget(Copy copy, ServiceLink link, boolean empty) {}

    ServiceLinkPlanner(
            Decision decision,
            ProvidedService service,
            String cluster,
            LinkPlanningContext context,
            ConnectivityDriver driver) {
        this.decision = decision;
        this.service = service;
        this.context = context;
        this.localNetwork = context.network(cluster);
        this.driver = driver;
        this.copies = ServiceBackends.of(decision, service, context);
        this.moving = copies.isMoving();
        // a Retired caller counts, too: its pods still make calls while they terminate
        decision.copies().stream().filter(this::calls).forEach(copy -> callers.add(copy.cluster()));
        for (CrossAppCaller externalCaller : context.externalCallers()) {
            if (externalCaller.service().equals(service.name())
                    && AllowedCallers.allows(service, externalCaller.application(), externalCaller.needsConsent())) {
                callers.add(externalCaller.cluster());
                if (externalCaller.cluster().equals(cluster)) {
                    callerApplications.add(externalCaller.application());
                }
            }
        }
        this.callTargets = callers.contains(cluster) && !service.isAlias() ? chooseCallTargets() : List.of();
    }

    /**
     * Whether a copy may call the Service. This includes a running copy that does not have the Service's pods although
     * the call graph assigns them to its component, as when a newer version moves the pods to that component.
     */
    private boolean calls(Copy copy) {
        CallGraph graph = context.calls(copy.generation());
        return graph.calls(copy.component(), service)
                || (copy.state().runs()
                        && graph.providers(service).contains(copy.component())
                        && !copies.providers().contains(copy));
    }

    Set<AppKey> callerApplications() {
        return callerApplications;
    }

    List<ServiceRoute> routes() {
        return callTargets.stream()
                .map(callTarget -> new ServiceRoute(
                        service.name(),
                        callTarget.copy().component(),
                        callTarget.copy().cluster(),
                        callTarget.link().way().text(),
                        callTarget.empty(),
                        !callerApplications.isEmpty()))
                .toList();
    }

    /**
     * Returns the objects in the order in which they are applied. Endpoints are written before the Service changes, and
     * a local copy keeps its endpoints during a move, so that the Service always has an endpoint.
     */
    List<ObjectNode> objects() {
        boolean called = callers.contains(localNetwork.cluster());
        boolean listed = copies.listers().stream().anyMatch(this::isLocal);
        if (service.isAlias()) {
            return called && !listed ? List.of(driver.standIn(service, false)) : List.of();
        }
        List<Copy> local = copies.providers().stream().filter(this::isLocal).toList();
        boolean hasLocalTarget = callTargets.stream().anyMatch(callTarget -> isLocal(callTarget.copy()));
        boolean selects = !local.isEmpty()
                && (callTargets.isEmpty() || hasLocalTarget || local.stream().anyMatch(this::keepsItsService));
        List<ObjectNode> objects = new ArrayList<>(local.isEmpty() ? List.of() : exportObjects(local));
        List<ServiceLink> links = callTargets.stream()
                .map(CallTarget::link)
                .filter(link -> !selects || (hasLocalTarget && (moving || link.way() != NetworkPath.LOCAL)))
                .distinct()
                .toList();
        if (!links.isEmpty()) {
            objects.addAll(driver.callerObjects(links));
        }
        boolean besideCopy = listed || copies.holders().stream().anyMatch(this::isLocal);
        if (selects && !listed) {
            objects.add(serviceWithSelector(besideCopy));
        } else if (!selects && called) {
            // keep the local Service even if it leads nowhere now: callers may have cached its address
            ObjectNode standIn = driver.standIn(service, besideCopy);
            annotateForEntry(standIn);
            if (copies.listers().stream().anyMatch(copy -> isLocal(copy) && copy.unannounced())) {
                ExternalDnsAnnotations.hide(standIn);
            }
            objects.add(standIn);
        }
        return objects;
    }

    /** Gives a stand-in the annotations of its Service if an Ingress or route in this cluster may lead to the Service. */
    private void annotateForEntry(ObjectNode standIn) {
        boolean besideEntry = decision.copies().stream()
                .anyMatch(copy -> isLocal(copy)
                        && calls(copy)
                        && context.calls(copy.generation()).hasEntryPoint(copy.component()));
        if (besideEntry) {
            StandInServiceRenderer.addControllerAnnotations(standIn, service);
        }
    }

    /**
     * Returns the Service with its pod selector, for a cluster that runs the Service's pods while the component with
     * the Service's manifest runs elsewhere.
     */
    private ObjectNode serviceWithSelector(boolean besideCopy) {
        ObjectNode selecting = StandInServiceRenderer.standIn(service, besideCopy);
        annotateForEntry(selecting);
        selecting.withObject("/spec").set("selector", service.spec().path("selector"));
        if (service.spec().path("publishNotReadyAddresses").asBoolean()) {
            selecting.withObject("/spec").put("publishNotReadyAddresses", true);
        }
        return selecting;
    }

    /**
     * Returns the objects that export the Service's pods in this cluster. During a move the pods are also exported for
     * local callers, which then need the pods' endpoints.
     */
    private List<ObjectNode> exportObjects(List<Copy> local) {
        Set<NetworkPath> ways = callers.stream()
                .flatMap(caller ->
                        ConnectivityDrivers.pathBetween(context.network(caller), localNetwork, service).stream())
                .filter(way -> moving || way != NetworkPath.LOCAL)
                .collect(Collectors.toCollection(TreeSet::new));
        boolean wanted = local.stream()
                .anyMatch(copy -> copy.state() == CopyState.Serving
                        || CallTargetRanking.of(decision, copies.providersOf(copy.component()))
                                        .indexOf(copy)
                                == 0);
        return ways.isEmpty() ? List.of() : driver.providerObjects(service, localNetwork, ways, wanted);
    }

    /**
     * Returns the copy to call for each component that has pods of the Service. If a new version gives the pods to
     * another component, the old component receives the calls until the new one serves and has endpoints.
     */
    private List<CallTarget> chooseCallTargets() {
        List<CallTarget> desiredTargets = copies.components().stream()
                .flatMap(component -> bestCallTarget(copies.providersOf(component)).stream())
                .toList();
        boolean served = desiredTargets.stream()
                .anyMatch(one -> !one.empty() && one.copy().state() == CopyState.Serving);
        return bestCallTarget(served ? List.of() : copies.former())
                .filter(former -> !former.empty() || desiredTargets.isEmpty())
                .map(List::of)
                .orElse(desiredTargets);
    }

    /**
     * Returns the best reachable copy that has a ready endpoint, else the best reachable copy; empty = none is
     * reachable.
     */
    private Optional<CallTarget> bestCallTarget(List<Copy> alternatives) {
        List<CallTarget> ranked = reached(CallTargetRanking.of(decision, alternatives));
        List<CallTarget> reached = ranked.isEmpty() ? reached(CallTargetRanking.lastResort(alternatives)) : ranked;
        return reached.stream()
                .filter(callTarget -> !callTarget.empty())
                .findFirst()
                .or(() -> reached.stream().findFirst());
    }

    private List<CallTarget> reached(List<Copy> ranked) {
        List<CallTarget> reached = new ArrayList<>();
        for (Copy copy : ranked) {
            ClusterNetwork to = context.network(copy.cluster());
            ConnectivityDrivers.pathBetween(localNetwork, to, service).ifPresent(way -> {
                List<Endpoint> endpoints = way.endpoints(context.endpoints(to.cluster(), service.name()), to);
                boolean reported = !driver.findsEndpoints() && (moving || way != NetworkPath.LOCAL);
                reached.add(new CallTarget(
                        copy, new ServiceLink(service, way, to, endpoints), reported && endpoints.isEmpty()));
            });
        }
        return reached;
    }

    /**
     * Whether the Service must keep selecting the local pods although calls should go to another cluster. The pods of a
     * StatefulSet need that to find each other. A mesh with its own discovery needs it to find a serving copy.
     */
    private boolean keepsItsService(Copy local) {
        return (service.isHeadless() && service.componentHas("StatefulSet", set -> true))
                || (driver.findsEndpoints() && local.state() == CopyState.Serving);
    }

    private boolean isLocal(Copy copy) {
        return copy.cluster().equals(localNetwork.cluster());
    }
}
