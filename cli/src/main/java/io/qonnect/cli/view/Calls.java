package io.qonnect.cli.view;

import io.qonnect.cli.render.Table;
import io.qonnect.cli.render.Texts;
import io.qonnect.cli.view.NetworkPolicies.Direction;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Edge;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Binding;
import io.qonnect.kb.decision.Choice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.Driver;
import io.qonnect.kb.link.Route;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.routes.connectivity.CallGraph;
import io.qonnect.routes.connectivity.ConnectivityDrivers;
import io.qonnect.routes.connectivity.driver.ClusterNetwork;
import io.qonnect.routes.connectivity.driver.ProvidedService;
import io.qonnect.routes.connectivity.driver.Way;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which component of an application calls which, from where to where, and by which way. */
public final class Calls {
    private static final String PLACEHOLDER = "placeholder";

    private final View view;
    private final AppKey key;
    private final Decision decision;
    private final ApplicationSpec spec;
    private final CallGraph graph;

    /**
     * The calls of one copy to one Service.
     *
     * @param to cluster of the copy that answers; null = no copy does
     * @param way such as {@code node ports}; null = the calls do not arrive
     * @param obstacle why the calls do not reach the cluster chosen for the provider; null = nothing is in the way
     */
    public record Call(
            String caller,
            String from,
            String service,
            @Nullable String to,
            @Nullable String way,
            @Nullable String obstacle) {}

    private Calls(View view, AppKey key, Decision decision, ApplicationSpec spec) {
        this.view = view;
        this.key = key;
        this.decision = decision;
        this.spec = spec;
        this.graph = new CallGraph(spec);
    }

    /**
     * Returns the calls of the copies that serve or start. Where no cluster of the application has a driver, calls by
     * name are shown only if the wish names them.
     */
    public static List<Call> of(View view, AppKey key) {
        Optional<ApplicationSpec> spec =
                Optional.ofNullable(view.wishes().get(key)).flatMap(Wish::wanted);
        return view.fold()
                .decision(key)
                .flatMap(decision -> spec.map(wanted -> new Calls(view, key, decision, wanted).all()))
                .orElse(List.of());
    }

    /** Returns the calls as a table, followed by what is wrong with them; empty = there are none. */
    static List<String> lines(View view, AppKey key) {
        List<Call> calls = of(view, key);
        if (calls.isEmpty()) {
            return List.of();
        }
        Table table = new Table(List.of("CALLERS", "IN", "SERVICE", "ANSWERS IN", "WAY", "CONNECTION"));
        Map<List<String>, List<String>> callers = new LinkedHashMap<>();
        for (Call call : calls) {
            String to = Objects.requireNonNullElse(call.to(), "-");
            String time = view.network()
                    .connection(call.from(), to)
                    .map(NetworkView::result)
                    .orElse("-");
            callers.computeIfAbsent(
                            List.of(
                                    call.from(),
                                    call.service(),
                                    Texts.plain(to),
                                    Texts.plain(Objects.requireNonNullElse(call.way(), "none")),
                                    time),
                            row -> new ArrayList<>())
                    .add(call.caller());
        }
        callers.forEach((row, names) -> table.row(
                Stream.concat(Stream.of(String.join(",", names)), row.stream()).toList()));
        return table.text().lines().toList();
    }

    /** Returns sentences on the calls that cannot follow their provider. */
    public static List<String> obstacles(View view, AppKey key) {
        return of(view, key).stream()
                .filter(call -> call.obstacle() != null)
                .map(call -> "Calls from " + call.from() + " to " + call.service() + " " + call.obstacle() + ".")
                .distinct()
                .toList();
    }

    private List<Call> all() {
        boolean linked = decision.copies().stream()
                .anyMatch(copy -> network(copy.cluster()).driver() != Driver.VALUES);
        List<Call> calls = new ArrayList<>();
        for (Copy caller : decision.copies()) {
            boolean works = caller.state() == CopyState.Serving || caller.state() == CopyState.Preparing;
            List<Edge> edges = spec.component(caller.component())
                    .map(ComponentSpec::connectivity)
                    .orElse(List.of());
            for (ComponentSpec provider : works ? spec.components() : List.<ComponentSpec>of()) {
                List<ProvidedService> named = graph.servicesOf(provider.name()).stream()
                        .filter(service -> !service.isAlias() && graph.calls(caller.component(), service))
                        .toList();
                if (named.isEmpty()) {
                    edges.stream()
                            .filter(edge -> edge.target().equals(provider.name()))
                            .forEach(edge -> calls.add(byPlaceholder(caller, edge)));
                } else if (linked || !edges.isEmpty()) {
                    named.forEach(service -> calls.add(byName(caller, service)));
                }
            }
        }
        return calls;
    }

    private static Call byPlaceholder(Copy caller, Edge edge) {
        Optional<Binding> binding = caller.bindings().stream()
                .filter(one -> one.provider().equals(edge.target()))
                .findFirst();
        return new Call(
                caller.component(),
                caller.cluster(),
                edge.service(),
                binding.map(Binding::cluster)
                        .filter(cluster -> !cluster.isEmpty())
                        .orElse(null),
                PLACEHOLDER + binding.map(one -> ": " + one.host()).orElse(""),
                null);
    }

    private Call byName(Copy caller, ProvidedService service) {
        String from = caller.cluster();
        String chosen = decision.choices().stream()
                .filter(choice -> choice.component().equals(service.component().name()))
                .map(Choice::cluster)
                .findFirst()
                .orElse(null);
        LinkReport report = view.network().links(from).get(key);
        Route route = Stream.ofNullable(report)
                .flatMap(one -> one.routes().stream())
                .filter(one -> one.service().equals(service.name()))
                .findFirst()
                .orElse(null);
        String obstacle = chosen == null || chosen.equals(from) ? null : obstacle(caller, chosen, service, report);
        if (route != null) {
            return new Call(caller.component(), from, service.name(), route.cluster(), route.way(), obstacle);
        }
        return new Call(
                caller.component(), from, service.name(), chosen, from.equals(chosen) ? Route.LOCAL : null, obstacle);
    }

    private @Nullable String obstacle(Copy caller, String to, ProvidedService service, @Nullable LinkReport report) {
        String from = caller.cluster();
        Optional<Way> way = ConnectivityDrivers.way(network(from), network(to), service);
        if (way.isEmpty()) {
            return "have no way to " + to + ": " + ConnectivityDrivers.whyNoWay(network(from), network(to));
        }
        Optional<String> policy = isolating(service.component(), to, Direction.Ingress)
                .or(() -> spec.component(caller.component()).flatMap(own -> isolating(own, from, Direction.Egress)));
        // implementations of cluster sets may apply the selectors of a policy across clusters
        if (policy.isPresent() && way.get() != Way.CLUSTER_SET) {
            return "are dropped by " + policy.get() + ", which admits only pods of that cluster: add an ipBlock to it";
        }
        LinkReport offered = view.network().links(to).get(key);
        for (LinkReport one : Arrays.asList(report, offered)) {
            if (one != null && one.problem() != null) {
                return "are not linked: " + Texts.plain(one.problem());
            }
        }
        ServiceEndpoints endpoints = offered == null ? null : offered.exports().get(service.name());
        boolean unexposed = endpoints != null
                && !endpoints.pods().isEmpty()
                && endpoints.exposed().isEmpty();
        return unexposed && way.get() == Way.LOAD_BALANCER
                ? "wait for the load balancer of Service " + service.linkName() + " in " + to + " to get an address"
                : null;
    }

    private Optional<String> isolating(ComponentSpec component, String cluster, Direction direction) {
        List<ComponentSpec> neighbours = spec.components().stream()
                .filter(one -> one.name().equals(component.name()) || decision.copy(one.name(), cluster) != null)
                .toList();
        return NetworkPolicies.isolating(component, neighbours, direction)
                .map(name -> "NetworkPolicy " + Texts.plain(name) + " in " + cluster);
    }

    private ClusterNetwork network(String cluster) {
        return ClusterNetwork.unknown(cluster).with(view.clusters().get(cluster));
    }
}
