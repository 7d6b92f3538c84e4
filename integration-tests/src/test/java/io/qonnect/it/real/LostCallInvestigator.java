package io.qonnect.it.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.it.real.LostCall.TrackedConnection;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.RecordedChange;
import io.qonnect.testbed.kubernetes.WatchRecorder;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.RealNode;
import io.qonnect.testbed.traffic.RequestResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Collects the evidence for each failed call to a Service: the conntrack table, the iptables rules and the endpoints of the node
 * at which the calls arrive. The cluster must have only that node.
 */
final class LostCallInvestigator implements AutoCloseable {
    static final ApiResource SLICES = new ApiResource("discovery.k8s.io/v1", "endpointslices");

    /** Matches an entry's state, its source port, and the source of its replies. */
    private static final Pattern ENTRY = Pattern.compile("(\\S+) src=\\S+ dst=\\S+ sport=(\\d+) .*? src=(\\S+)");

    private final RealNode node;
    private final int port;
    private final Pattern rule;
    private final WatchRecorder slices;
    private final LostCallClassifier classifier = new LostCallClassifier();
    private final BlockingQueue<RequestResult> waiting = new LinkedBlockingQueue<>();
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
        addresses.forEach(address -> classifier.killed(address, System.nanoTime()));
    }

    /** Ends {@link #expectDead}, since new pods may get the same addresses. */
    void expectNoneDead() {
        lostCalls();
        classifier.forgetKilledPods();
    }

    /** Collects the evidence for a request that has just failed. */
    void investigate(RequestResult failed) {
        waiting.add(failed);
        thread.execute(this::investigateWaiting);
    }

    /** Returns the calls that have failed so far, in the order of their failures. */
    List<LostCall> lostCalls() {
        CompletableFuture.runAsync(this::investigateWaiting, thread).join();
        return classifier.lostCalls();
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
            TrackedConnection connection =
                    connections.get(LostCallClassifier.failureOf(request).sourcePort());
            classifier.classify(request, connection, endpointsAt(request.at()), rules);
        }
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
