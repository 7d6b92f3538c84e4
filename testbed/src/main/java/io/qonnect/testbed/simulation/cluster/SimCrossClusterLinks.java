package io.qonnect.testbed.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The links (routes to Services in other clusters) of one simulated cluster. Models how the cluster's agent applies and
 * reports links.
 */
public final class SimCrossClusterLinks {
    private final SimEnvironment world;
    private final ClusterContext cluster;
    private final SimObjectInventory inventory;
    private final SimReportDisturbances disturbances;
    private final Predicate<String> answersProbes;
    private final Consumer<LinkReport> send;

    /** The cross-cluster Service routes that are applied in the cluster. They survive restarts of the agent. */
    private final Map<AppKey, Links> applied = new TreeMap<>();

    /** Cross-cluster Service routes that the agent has read and not yet applied. */
    private final Map<AppKey, Links> pending = new TreeMap<>();

    private final Map<AppKey, Set<String>> exported = new TreeMap<>();
    private final Map<AppKey, LinkReport> reported = new TreeMap<>();

    private SimCallSwitch callSwitch;

    /** The time until which the agent cannot apply cross-cluster Service routes. */
    private long refusedUntil;

    /** The time until which newly exported Services get no endpoints. */
    private long exportsLateUntil;

    SimCrossClusterLinks(
            SimEnvironment world,
            ClusterContext cluster,
            SimObjectInventory inventory,
            SimReportDisturbances disturbances,
            Predicate<String> answersProbes,
            Consumer<LinkReport> send) {
        this.world = world;
        this.cluster = cluster;
        this.inventory = inventory;
        this.disturbances = disturbances;
        this.answersProbes = answersProbes;
        this.send = send;
        this.callSwitch = newSwitch();
    }

    private SimCallSwitch newSwitch() {
        return new SimCallSwitch(
                world, cluster, links -> pending.put(links.application(), links), answersProbes, this::hasReadyPod);
    }

    /**
     * Whether a record key in a command topic denotes cross-cluster routes or peer clusters, rather than a component.
     */
    public static boolean isKey(String key) {
        return key.equals(ProbePeers.KEY) || key.startsWith(Links.KEY);
    }

    void agentStarts() {
        callSwitch.end();
        callSwitch = newSwitch();
        reported.clear();
        pending.clear();
    }

    void read(String key, byte @Nullable [] value) {
        if (key.startsWith(Links.KEY)) {
            AppKey app = AppKey.parse(key.substring(Links.KEY.length()));
            world.engine.trace(
                    () -> cluster.name() + " reads " + (value == null ? "the end of the" : "new") + " links of " + app);
            callSwitch.accept(
                    value == null
                            ? Links.none(app)
                            : Json.tryRead(value, Links.class).orElseThrow());
        }
    }

    /** Makes the API server refuse all writes of cross-cluster Service routes for the given time. */
    public void refuse(long nanos) {
        refusedUntil = world.engine.now() + nanos;
    }

    /**
     * Keeps newly exported Services without endpoints for the given time, as happens while a load balancer waits for
     * its address.
     */
    public void delayExports(long nanos) {
        exportsLateUntil = world.engine.now() + nanos;
        world.engine.after(
                nanos, cluster.name() + " exports", () -> applied.keySet().forEach(this::report));
    }

    void heal() {
        refusedUntil = 0;
        delayExports(0);
    }

    void applyPending() {
        if (world.engine.now() < refusedUntil) {
            return;
        }
        pending.forEach((app, links) -> {
            Stamp last = applied.getOrDefault(app, Links.none(app)).stamp();
            if (links.stamp().equals(Stamp.NONE) || !links.stamp().isBelow(last)) {
                applied.put(app, links);
                report(app);
            } else {
                world.count("stale links dropped");
            }
        });
        pending.clear();
    }

    /** Whether a Service has a ready pod in this cluster. */
    private boolean hasReadyPod(AppKey app, String service) {
        return inventory.serves(app, "Service/" + service)
                && inventory
                        .holder(app, "Service/" + service)
                        .filter(disturbances::isBlipping)
                        .isEmpty();
    }

    void report(AppKey app) {
        Links links = applied.get(app);
        if (links == null) {
            return;
        }
        Map<String, ServiceEndpoints> exports = new TreeMap<>();
        for (JsonNode object : links.objects()) {
            String service = object.at("/metadata/labels").path(Links.EXPORT).asText();
            boolean late = world.engine.now() < exportsLateUntil
                    && !exported.getOrDefault(app, Set.of()).contains(service);
            if (!service.isEmpty() && !late && inventory.serves(app, "Service/" + service)) {
                exports.put(
                        service,
                        ServiceEndpoints.of(
                                List.of(Endpoint.of(world.addressOf(cluster.name()), Map.of("http", 9080))),
                                List.of()));
            }
        }
        exported.put(app, Set.copyOf(exports.keySet()));
        exports.replaceAll((service, endpoints) -> inventory
                        .holder(app, "Service/" + service)
                        .filter(disturbances::isBlipping)
                        .isPresent()
                ? ServiceEndpoints.NONE
                : endpoints);
        LinkReport report = new LinkReport(app, links.routes(), exports, null);
        if (exports.containsValue(ServiceEndpoints.NONE)) {
            cluster.observer().reportDisturbed(report, Fault.ReadinessBlip);
        }
        if (!report.equals(reported.put(app, report))) {
            world.engine.trace(() -> cluster.name() + " reports links of " + app + ": exports " + exports.keySet()
                    + ", calls "
                    + links.routes().stream()
                            .map(route -> route.service() + "@" + route.cluster() + (route.empty() ? " empty" : ""))
                            .toList());
            send.accept(report);
        }
    }

    /**
     * Checks that this cluster routes an application's calls to the clusters in which the called components run. A
     * cluster that runs nothing of the application must have no routing objects left. Returns one message for each
     * mismatch.
     */
    public List<String> differences(AppKey app, List<Copy> copies) {
        Links links = applied.getOrDefault(app, Links.none(app));
        if (copies.stream().noneMatch(copy -> copy.cluster().equals(cluster.name()))) {
            // After a restore, only the agent knows such links. It removes them with the last copy, which this model
            // does not.
            return links.objects().isEmpty() || world.isRestored()
                    ? List.of()
                    : List.of(cluster.name() + " still has links of " + app);
        }
        List<String> differences = new ArrayList<>();
        for (Copy provider : copies) {
            if (provider.slot().isSite()) {
                continue;
            }
            if (provider.slotId() != null) {
                differences.addAll(differencesOfSlots(app, links, provider, copies));
            }
            boolean remote = copies.stream()
                            .noneMatch(copy -> copy.component().equals(provider.component()) && !copy.equals(provider))
                    && !provider.cluster().equals(cluster.name())
                    && provider.state() == CopyState.Serving;
            for (String service : cluster.users().versions.services(app, provider)) {
                List<String> addresses = addresses(links, service);
                if (remote && !addresses.equals(List.of(world.addressOf(provider.cluster())))) {
                    differences.add("%s calls %s of %s at %s, not in %s"
                            .formatted(cluster.name(), service, app, addresses, provider.cluster()));
                }
            }
        }
        return differences;
    }

    /** Checks that the calls to a component with several slots go to one copy that serves, and to the local one if that is planned. */
    private List<String> differencesOfSlots(AppKey app, Links links, Copy provider, List<Copy> copies) {
        List<String> serving = copies.stream()
                .filter(copy -> copy.component().equals(provider.component()) && copy.state() == CopyState.Serving)
                .map(Copy::cluster)
                .toList();
        List<ServiceRoute> routes = links.routes().stream()
                .filter(route -> route.component().equals(provider.component()))
                .toList();
        boolean calls = copies.stream()
                .anyMatch(copy -> copy.cluster().equals(cluster.name())
                        && !copy.component().equals(provider.component()));
        boolean right = serving.isEmpty()
                || !calls
                || (routes.isEmpty()
                        ? serving.contains(cluster.name())
                        : routes.stream()
                                .allMatch(route -> !route.empty()
                                        && serving.contains(route.cluster())
                                        && (!serving.contains(cluster.name())
                                                || cluster.name()
                                                        .equals(Objects.requireNonNullElse(
                                                                route.insteadOf(), route.cluster())))));
        return right
                ? List.of()
                : List.of("%s calls %s of %s by %s, and it serves in %s"
                        .formatted(cluster.name(), provider.component(), app, routes, serving));
    }

    /** Returns the address in each EndpointSlice that the given {@link Links} contain for a Service. */
    public static List<String> addresses(Links links, String service) {
        return links.objects().stream()
                .filter(object -> object.at("/metadata/labels")
                        .path("kubernetes.io/service-name")
                        .asText()
                        .equals(service))
                .map(slice -> slice.at("/endpoints/0/addresses/0").asText())
                .toList();
    }

    boolean hasPending() {
        return !pending.isEmpty();
    }
}
