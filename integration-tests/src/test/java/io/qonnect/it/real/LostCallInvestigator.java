package io.qonnect.it.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.it.real.LostCall.Cause;
import io.qonnect.it.real.LostCall.TrackedConnection;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.RecordedChange;
import io.qonnect.testbed.kubernetes.WatchRecorder;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.RealNode;
import io.qonnect.testbed.traffic.RequestFailure;
import io.qonnect.testbed.traffic.RequestResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cause of each failed call to a Service, from the conntrack table, the iptables rules and the endpoints of the node
 * at which the calls arrive. The cluster must have only that node.
 */
final class LostCallInvestigator implements AutoCloseable {
    static final ApiResource SLICES = new ApiResource("discovery.k8s.io/v1", "endpointslices");

    /** How long Linux remembers an unanswered connection by default. */
    private static final Duration MEMORY = Duration.ofMinutes(2);

    /** Matches an entry's state, its source port, and the source of its replies. */
    private static final Pattern ENTRY = Pattern.compile("(\\S+) src=\\S+ dst=\\S+ sport=(\\d+) .*? src=(\\S+)");

    private final RealNode node;
    private final int port;
    private final Pattern rule;
    private final WatchRecorder slices;
    private final Map<String, Long> killedAt = new ConcurrentHashMap<>();
    private final BlockingQueue<RequestResult> waiting = new LinkedBlockingQueue<>();
    private final List<LostCall> lost = new CopyOnWriteArrayList<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    /**
     * Begins to record the endpoints of a Service.
     *
     * @param port the port that the client calls
     */
    LostCallInvestigator(RealCluster cluster, String namespace, String service, int port) {
        this.node = cluster.nodes().get(0);
        this.port = port;
        this.rule = Pattern.compile("\"" + namespace + "/" + service + "(?::[^\"]*)?\".* --to-destination ([\\d.]+)");
        this.slices = cluster.view().watch(SLICES, namespace, "kubernetes.io/service-name=" + service);
    }

    /** Notes that the test kills the pods with these addresses now. */
    void expectDead(Collection<String> addresses) {
        addresses.forEach(address -> killedAt.put(address, System.nanoTime()));
    }

    /** Ends {@link #expectDead}, since new pods may get the same addresses. */
    void expectNoneDead() {
        lostCalls();
        killedAt.clear();
    }

    /** Collects the evidence for a request that has just failed. */
    void investigate(RequestResult failed) {
        waiting.add(failed);
        thread.execute(this::investigateWaiting);
    }

    /** Returns the calls that have failed so far, in the order of their failures. */
    List<LostCall> lostCalls() {
        CompletableFuture.runAsync(this::investigateWaiting, thread).join();
        return List.copyOf(lost);
    }

    /** Reads the node's tables once for all calls that wait, since calls fail in bursts. */
    private void investigateWaiting() {
        List<RequestResult> failed = new ArrayList<>();
        if (waiting.drainTo(failed) == 0) {
            return;
        }
        Map<Integer, TrackedConnection> connections = new HashMap<>();
        ENTRY.matcher(node.runInNetwork("conntrack", "-L", "-p", "tcp", "--orig-port-dst", Integer.toString(port)))
                .results()
                .forEach(entry -> connections.put(
                        Integer.valueOf(entry.group(2)), new TrackedConnection(entry.group(1), entry.group(3))));
        Set<String> rules = rules();
        for (RequestResult request : failed) {
            TrackedConnection connection = connections.get(failureOf(request).sourcePort());
            Set<String> endpoints = endpointsAt(request.at());
            lost.add(new LostCall(request, cause(request, connection, endpoints, rules), connection, endpoints, rules));
        }
    }

    private Cause cause(
            RequestResult request, @Nullable TrackedConnection connection, Set<String> endpoints, Set<String> rules) {
        if (connection != null
                && !endpoints.contains(connection.destination())
                && !rules.contains(connection.destination())
                && followsLostCall(request, connection)) {
            return Cause.REMEMBERED_CONNECTION;
        }
        if (connection != null && wasDead(connection.destination(), request)) {
            return endpoints.contains(connection.destination()) ? Cause.DEAD_ENDPOINT : Cause.LATE_PROXY;
        }
        // a refusal deletes the entry
        if (connection == null
                && !endpoints.isEmpty()
                && endpoints.stream().allMatch(address -> wasDead(address, request))) {
            return Cause.DEAD_ENDPOINT;
        }
        boolean mostlyStalled = 2 * request.stalled().toNanos() > request.nanos();
        return failureOf(request).kind().isTimeout() && mostlyStalled ? Cause.STALLED_CLIENT : Cause.UNKNOWN;
    }

    /** Returns whether a recent lost call has left this unanswered entry. */
    private boolean followsLostCall(RequestResult request, TrackedConnection connection) {
        return connection.state().equals("SYN_SENT")
                && lost.stream()
                        .anyMatch(earlier -> connection.equals(earlier.connection())
                                && failureOf(earlier.request()).sourcePort()
                                        == failureOf(request).sourcePort()
                                && request.at() - earlier.request().end() < MEMORY.toNanos());
    }

    private boolean wasDead(String address, RequestResult request) {
        Long killed = killedAt.get(address);
        return killed != null && request.end() - killed > 0;
    }

    private static RequestFailure failureOf(RequestResult request) {
        return Objects.requireNonNull(request.failure());
    }

    /** Returns the addresses to which kube-proxy's rules lead now. */
    Set<String> rules() {
        return rule.matcher(node.runInNetwork("iptables-save", "-t", "nat"))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the ready addresses of the Service at a {@link System#nanoTime}. */
    Set<String> endpointsAt(long nanos) {
        Map<String, RecordedChange> newest = new HashMap<>();
        slices.history().stream()
                .filter(change -> nanos - change.nanos() >= 0)
                .forEach(change -> newest.put(change.key(), change));
        return newest.values().stream()
                .filter(change -> !change.isDeletion())
                .flatMap(change -> change.object().path("endpoints").valueStream())
                .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean(true))
                .flatMap(endpoint -> endpoint.path("addresses").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close() {
        thread.shutdownNow();
        slices.close();
    }
}
