package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.manifest.ExternalDnsAnnotations;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.RunnerUp;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.driver.StandInServiceRenderer;
import io.qonnect.planner.connectivity.istio.IstioDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the objects and routes of one Service in one cluster. Calls are routed to every component that has pods of the
 * Service.
 */
final class ServiceLinkPlanner {
    private final Decision decision;
    private final ProvidedService service;
    private final ServiceUsage usage;
    private final LinkPlanningContext context;
    private final ClusterNetwork localNetwork;
    private final ConnectivityDriver driver;
    private final ServiceBackends copies;
    private final boolean moving;
    private final Optional<MeshLinkPlanner> mesh;
    /** The destinations of calls from this cluster; empty = there are no callers, or no copy is reachable. */
    private final List<CallTarget> callTargets;

    /** Whether the Service selects the pods in this cluster. */
    private final boolean selects;

    ServiceLinkPlanner(
            Decision decision,
            ServiceUsage usage,
            String cluster,
            LinkPlanningContext context,
            ConnectivityDriver driver) {
        this.decision = decision;
        this.usage = usage;
        this.service = usage.service();
        this.context = context;
        this.localNetwork = context.network(cluster);
        this.driver = driver;
        this.mesh = localNetwork.driver().isIstio()
                ? Optional.of(new MeshLinkPlanner(usage, localNetwork, context))
                : Optional.empty();
        this.copies = usage.seenFrom(cluster);
        this.moving = copies.isMovingIn(cluster);
        this.callTargets = usage.callers().contains(cluster) && !service.isAlias()
                ? new CallTargetChooser(decision, service, copies, cluster, context, driver).choose()
                : List.of();
        List<Copy> local = localProviders();
        this.selects = !local.isEmpty()
                && (callTargets.isEmpty() || hasLocalTarget() || local.stream().anyMatch(this::keepsItsService));
    }

    List<ServiceRoute> routes() {
        return callTargets.stream().map(target -> route(target, null)).toList();
    }

    private ServiceRoute route(CallTarget target, @Nullable String insteadOf) {
        return new ServiceRoute(
                service.name(),
                target.copy().component(),
                target.cluster(),
                target.link().way().text(),
                target.empty(),
                !usage.callerApplications(localNetwork.cluster()).isEmpty(),
                insteadOf);
    }

    /** Returns what the agent applies while a planned cluster does not answer, for each such cluster that has a runner-up. */
    List<RunnerUp> runnersUp() {
        return callTargets.stream()
                .filter(target -> target.runnerUp() != null)
                .map(CallTarget::cluster)
                .distinct()
                .map(this::runnerUpOf)
                .filter(runnerUp -> !runnerUp.objects().isEmpty())
                .toList();
    }

    private RunnerUp runnerUpOf(String cluster) {
        List<CallTarget> targets = new ArrayList<>();
        List<ServiceRoute> routes = new ArrayList<>();
        for (CallTarget planned : callTargets) {
            CallTarget runnerUp = planned.cluster().equals(cluster) ? planned.runnerUp() : null;
            targets.add(runnerUp == null ? planned : runnerUp);
            routes.add(runnerUp == null ? route(planned, null) : route(runnerUp, cluster));
        }
        return new RunnerUp(
                service.name(),
                cluster,
                usage.probeSeconds(),
                routes,
                callerObjects(callTargets).stream().map(RunnerUp::idOf).toList(),
                List.copyOf(callerObjects(targets)));
    }

    /**
     * Returns the objects in the order in which they are applied. Endpoints are written before the Service changes, and
     * a local copy keeps its endpoints during a move, so that the Service always has an endpoint.
     */
    List<ObjectNode> objects() {
        boolean called = usage.callers().contains(localNetwork.cluster());
        boolean listed = copies.listers().stream().anyMatch(this::isLocal);
        if (service.isAlias()) {
            return called && !listed ? List.of(driver.standIn(service, false)) : List.of();
        }
        List<ObjectNode> objects = new ArrayList<>(exportObjects());
        mesh.ifPresent(istio -> objects.addAll(istio.rules(callTargets)));
        objects.addAll(callerObjects(callTargets));
        objects.addAll(gatewayEntries().stream()
                .filter(entry -> !objects.contains(entry))
                .toList());
        boolean besideCopy = listed
                || copies.holders().stream().anyMatch(this::isLocal)
                || usage.mayReturnTo(localNetwork.cluster());
        if (selects && !listed) {
            objects.add(serviceWithSelector(besideCopy));
        } else if (!selects && called && !usage.isLocalToSites()) {
            // keep the local Service even if it leads nowhere now: callers may have cached its address
            ObjectNode standIn = driver.standIn(service, besideCopy);
            annotateForEntry(standIn);
            if (copies.listers().stream().anyMatch(copy -> isLocal(copy) && copy.unannounced())) {
                ExternalDnsAnnotations.hide(standIn);
            }
            copies.listers().stream()
                    .filter(this::isLocal)
                    .forEach(copy -> ExternalDnsAnnotations.setTarget(standIn, copy.dnsTargets()));
            objects.add(standIn);
        }
        return objects;
    }

    /** Returns the objects that hold the endpoints of the targets. */
    private List<ObjectNode> callerObjects(List<CallTarget> targets) {
        List<ServiceLink> links = targets.stream()
                .map(CallTarget::link)
                .filter(link -> !selects
                        || ((hasLocalTarget() || (mesh.isPresent() && !service.isHeadless()))
                                && (moving || link.way() != NetworkPath.LOCAL)))
                .distinct()
                .toList();
        List<ObjectNode> objects = new ArrayList<>(links.isEmpty() ? List.of() : driver.callerObjects(links));
        if (!selects) {
            IstioDriver.prefer(objects);
        }
        mesh.ifPresent(istio -> objects.addAll(istio.plainSlices(links)));
        return objects;
    }

    /**
     * Returns the entries through which the east-west gateway reaches the local pods while a stand-in may be in place.
     * The entries last for the whole move, because a stand-in stays for some seconds after the links have given it up.
     */
    private List<ObjectNode> gatewayEntries() {
        boolean mayHaveStandIn = !selects || (moving && !driver.findsEndpoints());
        return mesh.filter(istio -> mayHaveStandIn && localProviders().stream().anyMatch(istio::isCalledThroughGateway))
                .map(MeshLinkPlanner::gatewayEntries)
                .orElse(List.of());
    }

    /** Gives a stand-in the annotations of its Service if an Ingress or route in this cluster may lead to the Service. */
    private void annotateForEntry(ObjectNode standIn) {
        if (usage.isCalledByEntryIn(localNetwork.cluster())) {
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
     * Returns the objects that export the Service's pods in this cluster. While local callers have another copy to switch to,
     * the pods are also exported for them, because the lead then needs the pods' endpoints. Other clusters never call a site.
     */
    private List<ObjectNode> exportObjects() {
        List<Copy> local = localProviders();
        boolean forOthers = local.stream().anyMatch(copy -> !copy.slot().isSite());
        boolean forLocalCallers =
                !local.isEmpty() && (driver.findsEndpoints() ? moving && forOthers : copies.hasAlternatives());
        Set<NetworkPath> ways = (forOthers
                        ? usage.callers().stream()
                        : Stream.of(localNetwork.cluster()).filter(usage.callers()::contains))
                .flatMap(caller -> pathsFrom(context.network(caller)))
                .filter(way -> forLocalCallers || way != NetworkPath.LOCAL)
                .collect(Collectors.toCollection(TreeSet::new));
        boolean wanted = local.stream()
                .anyMatch(copy -> copy.state() == CopyState.Serving
                        || CallTargetRanking.of(decision, copies.providersOf(copy.component()))
                                        .indexOf(copy)
                                == 0);
        return ways.isEmpty() ? List.of() : driver.providerObjects(service, localNetwork, ways, wanted);
    }

    private Stream<NetworkPath> pathsFrom(ClusterNetwork caller) {
        return ConnectivityDrivers.pathBetween(caller, localNetwork, service).stream()
                .flatMap(way -> Stream.concat(
                        Stream.of(way), mesh.flatMap(istio -> istio.plainPath(caller, localNetwork)).stream()));
    }

    private List<Copy> localProviders() {
        return copies.providers().stream().filter(this::isLocal).toList();
    }

    private boolean hasLocalTarget() {
        return callTargets.stream().anyMatch(target -> isLocal(target.copy()));
    }

    /**
     * Whether the Service must keep selecting the local pods although calls should go to another cluster. The pods of a
     * StatefulSet need that to find each other. A mesh with its own discovery needs it to find a serving copy.
     */
    private boolean keepsItsService(Copy local) {
        return (service.isHeadless() && service.componentHas("StatefulSet", set -> true))
                || (driver.findsEndpoints()
                        && (local.state() == CopyState.Serving
                                || mesh.filter(istio -> istio.isCalledThroughGateway(local))
                                        .isPresent()));
    }

    private boolean isLocal(Copy copy) {
        return copy.cluster().equals(localNetwork.cluster());
    }
}
