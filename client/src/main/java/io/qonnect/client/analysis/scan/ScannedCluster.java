package io.qonnect.client.analysis.scan;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.demand.nodes.NodeReportFactory;
import io.qonnect.demand.nodes.NodeView;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.NodePriceKey;
import io.qonnect.kb.cluster.ResourceList;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.qos.profile.ClusterProfileAssembler;
import io.qonnect.qos.profile.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes and workloads of one cluster. Pods are summed as they arrive, so that their number hardly matters for memory. */
public final class ScannedCluster {
    private final String name;
    private final List<NodeView> nodes = new ArrayList<>();
    private final Set<String> nodeUids = new HashSet<>();
    private final Map<String, Map<Integer, ResourceList>> requestedByNode = new HashMap<>();
    private final List<ScannedWorkload> controllers = new ArrayList<>();
    private final Map<ScannedWorkload, Integer> otherPods = new LinkedHashMap<>();
    private final boolean hasAllPods;
    private final ClusterClasses classes;

    /** Lists the objects at a path of the Kubernetes API. */
    public interface Lister {
        /** Passes each object on, and returns whether the list is complete. */
        boolean list(String path, Consumer<JsonNode> receiver);
    }

    /** Reads a cluster. These six lists are all that a scan asks for. */
    public ScannedCluster(String name, Lister api) {
        this.name = name;
        api.list("/api/v1/nodes", node -> {
            nodes.add(NodeView.of(node));
            nodeUids.add(node.at("/metadata/uid").asText());
        });
        api.list(
                "/apis/apps/v1/deployments",
                object -> controllers.add(ScannedWorkload.ofController("Deployment", object)));
        api.list(
                "/apis/apps/v1/statefulsets",
                object -> controllers.add(ScannedWorkload.ofController("StatefulSet", object)));
        hasAllPods = api.list("/api/v1/pods", this::addPod);
        List<JsonNode> priorities = new ArrayList<>();
        List<JsonNode> runtimes = new ArrayList<>();
        classes = new ClusterClasses(
                api.list("/apis/scheduling.k8s.io/v1/priorityclasses", priorities::add)
                        ? ClusterClasses.prioritiesOf(priorities)
                        : null,
                api.list("/apis/node.k8s.io/v1/runtimeclasses", runtimes::add)
                        ? ClusterClasses.runtimesOf(runtimes)
                        : null,
                null,
                null);
    }

    private void addPod(JsonNode pod) {
        if (List.of("Succeeded", "Failed").contains(pod.at("/status/phase").asText())) {
            return;
        }
        requestedByNode
                .computeIfAbsent(pod.at("/spec/nodeName").asText(), node -> new HashMap<>())
                .merge(
                        pod.at("/spec/priority").asInt(),
                        new ResourceList(PodRequestCalculator.of(pod), PodRequestCalculator.extended(pod.path("spec"))),
                        ResourceList::plus);
        ScannedWorkload.ofPod(pod).ifPresent(alike -> otherPods.merge(alike, 1, Integer::sum));
    }

    public String name() {
        return name;
    }

    public boolean isEmpty() {
        return nodes.isEmpty() && controllers.isEmpty() && otherPods.isEmpty();
    }

    /** Whether another context leads to this cluster too. */
    public boolean isSameAs(ScannedCluster other) {
        return !Collections.disjoint(nodeUids, other.nodeUids);
    }

    public List<String> priceKeys() {
        return nodes.stream()
                .map(node -> NodePriceKey.of(node.labels()))
                .filter(NodePriceKey::isValid)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the workloads with pods by {@code namespace/release}, or by namespace if they belong to no release. */
    Map<String, List<ScannedWorkload>> workloads() {
        Set<List<String>> releases = controllers.stream()
                .filter(one -> !one.release().isEmpty())
                .map(one -> List.of(one.namespace(), one.release()))
                .collect(Collectors.toSet());
        return Stream.concat(
                        controllers.stream(),
                        otherPods.entrySet().stream().map(pods -> pods.getKey().times(pods.getValue())))
                .filter(one -> one.replicas() > 0)
                .collect(Collectors.groupingBy(
                        one -> one.namespace()
                                + (releases.contains(List.of(one.namespace(), one.release()))
                                        ? "/" + one.release()
                                        : ""),
                        TreeMap::new,
                        Collectors.toList()));
    }

    /** Returns the profile that the cluster would have after {@code install}. It is named by an id, because a context's name need not be a DNS label. */
    ClusterProfile profile(String id, Map<String, String> prices, Instant now) {
        ClusterState state = new ClusterState(id);
        state.register(
                ClusterRegistration.builder(id, Tier.cloud).prices(prices).build());
        reports(now).forEach(node -> state.node(Report.of(id, 1, node), node, 0));
        return ClusterProfileAssembler.of(
                state,
                AssessSettings.defaults().withCloudEstimates(true),
                new ClusterProfileAssembler.Readings(List.of(), List.of(), UnaryOperator.identity(), now),
                0);
    }

    FreeCapacity room(Instant now) {
        return hasAllPods ? FreeCapacity.of(reports(now), null, classes) : FreeCapacity.NOTHING;
    }

    private List<NodeReport> reports(Instant now) {
        return nodes.stream()
                .map(node -> NodeReportFactory.of(
                        node, requestedByNode.getOrDefault(node.name(), Map.of()), OptionalDouble.empty(), now))
                .toList();
    }
}
