package io.qonnect.planner.connectivity;

import io.qonnect.kb.application.TrafficRule;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The copies that have or call one Service, in all clusters. They are found once for a decision, so that the links of
 * one cluster take the same time however many sites there are.
 */
final class ServiceUsage {
    /** The number of probes per second that a provider's agent gets at most, until the longest interval is reached. */
    private static final int PROBES_PER_SECOND = 100;

    private static final int MAX_PROBE_SECONDS = 10;

    private final ProvidedService service;
    private final Function<String, ServiceBackends> backends;
    private final boolean hasProviders;
    private final boolean localToSites;
    private final @Nullable Transfer move;
    private final Set<String> callers = new HashSet<>();
    private final Set<String> callersWithEntry = new HashSet<>();
    private final Map<String, Set<AppKey>> callerApplications = new HashMap<>();
    private final Map<String, Set<TrafficRule>> missingRules = new HashMap<>();
    private final List<ClusterNetwork> lostProviders = new ArrayList<>();

    ServiceUsage(Decision decision, ProvidedService service, LinkPlanningContext context) {
        this.service = service;
        this.move = decision.transfer(service.component().name());
        ServiceBackends all = ServiceBackends.of(decision, service, context);
        this.backends = all.byCluster();
        this.hasProviders = !all.providers().isEmpty();
        this.localToSites = context.calls(decision.generation()).isLocalToSites(service)
                && all.providers().stream().allMatch(copy -> copy.slot().isSite());
        // a Retired caller counts, too: its pods still make calls while they terminate
        for (Copy copy : decision.copies()) {
            CallGraph graph = context.calls(copy.generation());
            service.mesh().rules().stream()
                    .filter(rule -> graph.lacks(copy.component(), rule))
                    .forEach(rule -> missingRules
                            .computeIfAbsent(copy.cluster(), none -> new HashSet<>())
                            .add(rule));
            if (isLostWithExport(copy, graph, context)) {
                lostProviders.add(context.network(copy.cluster()));
            }
            if (calls(copy, graph)) {
                callers.add(copy.cluster());
                if (graph.hasEntryPoint(copy.component())) {
                    callersWithEntry.add(copy.cluster());
                }
            }
        }
        for (CrossAppCaller caller : context.externalCallers()) {
            if (context.calls(decision.generation()).leadsTo(caller.service(), service.name())
                    && AllowedCallers.allows(service, caller.application(), caller.needsConsent())) {
                callers.add(caller.cluster());
                callerApplications
                        .computeIfAbsent(caller.cluster(), none -> new TreeSet<>())
                        .add(caller.application());
            }
        }
    }

    /**
     * Whether a copy may call the Service. This includes a running copy that does not have the Service's pods although
     * the call graph assigns them to its component, as when a newer version moves the pods to that component.
     */
    private boolean calls(Copy copy, CallGraph graph) {
        return graph.calls(copy.component(), service)
                || (copy.state().runs()
                        && graph.providers(service).contains(copy.component())
                        && !seenFrom(copy.cluster()).providers().contains(copy));
    }

    /** Whether a copy's cluster went silent while it exported the Service. In a planned move, the export goes on standby first. */
    private boolean isLostWithExport(Copy copy, CallGraph graph, LinkPlanningContext context) {
        if ((copy.state() != CopyState.Stranded && copy.state() != CopyState.Retired)
                || copy.slot().isSite()
                || !graph.providers(service).contains(copy.component())) {
            return false;
        }
        ServiceEndpoints reported = context.endpoints(copy.cluster(), service.name());
        return context.network(copy.cluster()).driver() == ConnectivityDriverType.ISTIO_MULTICLUSTER
                && !reported.pods().isEmpty()
                && !reported.standby();
    }

    /** Returns the lost clusters whose endpoints the istiods of other clusters still have. */
    List<ClusterNetwork> lostProviders() {
        return lostProviders;
    }

    /** Returns the rules that no command brings to a cluster, although they take effect there. */
    List<TrafficRule> rulesToCopy(String cluster) {
        return service.mesh().rules().stream()
                .filter(rule -> callerApplications.containsKey(cluster)
                        || missingRules.getOrDefault(cluster, Set.of()).contains(rule))
                .toList();
    }

    /** Whether a pod without a proxy may take part in the calls from a cluster. Nothing is known of the pods of other applications. */
    boolean hasPlainCalls(String cluster) {
        return !service.mesh().onlyProxies() || callerApplications.containsKey(cluster);
    }

    ProvidedService service() {
        return service;
    }

    /** Returns the copies that a cluster can use: all in numbered slots, and those of its own site. */
    ServiceBackends seenFrom(String cluster) {
        return backends.apply(cluster);
    }

    boolean hasProviders() {
        return hasProviders;
    }

    /** Whether only the pods of sites answer, which no other cluster can call. */
    boolean isLocalToSites() {
        return localToSites;
    }

    /** Whether a cluster still has the original Service, because a move with data from there may be given up. */
    boolean mayReturnTo(String cluster) {
        return move != null && move.origin().equals(cluster);
    }

    /** Returns the clusters with callers, in no order. */
    Set<String> callers() {
        return callers;
    }

    /** Whether an Ingress or route in a cluster may lead to the Service. */
    boolean isCalledByEntryIn(String cluster) {
        return callersWithEntry.contains(cluster);
    }

    /** Returns the other applications that call from a cluster. */
    Set<AppKey> callerApplications(String cluster) {
        return callerApplications.getOrDefault(cluster, Set.of());
    }

    /** Returns the interval at which each caller's agent probes the provider's agent. */
    int probeSeconds() {
        return Math.min(MAX_PROBE_SECONDS, 1 + (callers.size() - 1) / PROBES_PER_SECOND);
    }
}
