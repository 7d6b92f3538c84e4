package io.qonnect.agent.link;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.loop.AgentTaskExecutor;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether the routes from this cluster to other clusters work: it connects to new load balancers, and reads the
 * ServiceImports of a cluster set. Links pass through this class before they reach the {@link ClusterLinkController}. Used
 * only in the event loop's thread.
 */
public final class ReachabilityProber {
    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityProber.class);
    private static final long CONNECT_AGAIN_MILLIS = 3_000;
    private static final long READ_AGAIN_MILLIS = 5_000;

    /** Access to the network and to the API server. Both methods block. */
    public interface NetworkAccess {
        /** Returns whether a TCP connection to an IP address is accepted. */
        boolean accepts(String address, int port);

        MultiClusterServiceState clusterSet() throws ApiFailure;
    }

    private final AgentTaskExecutor taskExecutor;
    private final Executor blocking;
    private final NetworkAccess networkAccess;
    private final Consumer<Links> apply;
    private final Consumer<AppKey> report;
    private final Map<AppKey, LoadBalancerReadinessGate> gates = new TreeMap<>();

    /** The connection attempts that are in progress or are waiting to be repeated. */
    private final Set<Attempt> attempts = new HashSet<>();

    private MultiClusterServiceState clusterSet = MultiClusterServiceState.UNREAD;
    private boolean reading;

    private record Attempt(AppKey application, LoadBalancerReadinessGate.Target target) {}

    /**
     * Creates the prober.
     *
     * @param blocking runs the calls of {@code networkAccess}
     * @param apply receives the cross-cluster links to apply
     * @param report called when the results for an application may have changed
     */
    public ReachabilityProber(
            AgentTaskExecutor taskExecutor,
            Executor blocking,
            NetworkAccess networkAccess,
            Consumer<Links> apply,
            Consumer<AppKey> report) {
        this.taskExecutor = taskExecutor;
        this.blocking = blocking;
        this.networkAccess = networkAccess;
        this.apply = apply;
        this.report = report;
    }

    /**
     * Passes an application's {@link Links} on to be applied, and starts probing the new load balancers in them. Stale
     * links are passed on unchanged, and the {@link ClusterLinkController} drops them.
     */
    public void accept(Links links) {
        AppKey application = links.application();
        LoadBalancerReadinessGate gate = gates.computeIfAbsent(application, LoadBalancerReadinessGate::new);
        if (links.stamp().equals(Stamp.NONE)) {
            gates.remove(application);
            apply.accept(links);
        } else if (links.stamp().isBelow(gate.newest().stamp())) {
            apply.accept(links);
        } else {
            apply.accept(gate.admit(links));
            connect(application);
            readClusterSet();
        }
    }

    /** Adds to an application's exported endpoints what is known of their reachability from other clusters. */
    public Map<String, ServiceEndpoints> addTo(Map<String, ServiceEndpoints> exports, AppKey application) {
        LoadBalancerReadinessGate gate = gates.get(application);
        if (gate == null) {
            return exports;
        }
        Map<String, ServiceEndpoints> all = new TreeMap<>(exports);
        gate.unreadyAddresses()
                .forEach((service, closed) -> all.put(
                        service,
                        all.getOrDefault(service, ServiceEndpoints.NONE).withClosed(closed)));
        for (String service : inClusterSet(gate.newest())) {
            all.put(
                    service,
                    clusterSet.addTo(
                            all.getOrDefault(service, ServiceEndpoints.NONE), application.namespace() + "/" + service));
        }
        return all;
    }

    private void connect(AppKey application) {
        LoadBalancerReadinessGate gate = gates.get(application);
        for (LoadBalancerReadinessGate.Target target :
                gate == null ? Set.<LoadBalancerReadinessGate.Target>of() : gate.targetsToProbe()) {
            Attempt attempt = new Attempt(application, target);
            if (attempts.add(attempt)) {
                blocking.execute(() -> {
                    boolean accepted = networkAccess.accepts(target.address(), target.port());
                    taskExecutor.runInLoop(() -> connected(attempt, accepted));
                });
            }
        }
    }

    private void connected(Attempt attempt, boolean accepted) {
        LoadBalancerReadinessGate gate = gates.get(attempt.application());
        if (gate != null) {
            apply.accept(gate.recordProbe(attempt.target(), accepted));
        }
        taskExecutor.later(CONNECT_AGAIN_MILLIS, () -> {
            attempts.remove(attempt);
            connect(attempt.application());
        });
    }

    /**
     * Reads the ServiceImports and ServiceExports (Multi-Cluster Services), and repeats the read for as long as any
     * cross-cluster links use them.
     */
    private void readClusterSet() {
        if (reading || usersOfClusterSet().isEmpty()) {
            return;
        }
        reading = true;
        blocking.execute(() -> {
            try {
                MultiClusterServiceState read = networkAccess.clusterSet();
                taskExecutor.runInLoop(() -> {
                    clusterSet = read;
                    usersOfClusterSet().forEach(report);
                });
            } catch (ApiFailure failure) {
                LOG.info("exports and imports will be read again why={}", failure.getMessage());
            } finally {
                taskExecutor.later(READ_AGAIN_MILLIS, () -> {
                    reading = false;
                    if (usersOfClusterSet().isEmpty()) {
                        clusterSet = MultiClusterServiceState.UNREAD;
                    }
                    readClusterSet();
                });
            }
        });
    }

    private List<AppKey> usersOfClusterSet() {
        return gates.values().stream()
                .map(LoadBalancerReadinessGate::newest)
                .filter(links -> !inClusterSet(links).isEmpty())
                .map(Links::application)
                .toList();
    }

    /**
     * Returns the names of the Services that the cross-cluster links export to a cluster set, or call through a
     * {@code clusterset.local} name.
     */
    private static List<String> inClusterSet(Links links) {
        return links.objects().stream()
                .filter(object -> LinkObjectKind.SERVICE_EXPORT.isKindOf(object) || isAliasOfImport(object))
                .map(object -> object.at("/metadata/name").asText())
                .toList();
    }

    private static boolean isAliasOfImport(JsonNode object) {
        return object.at("/spec/externalName").asText().endsWith(".svc.clusterset.local");
    }
}
