package io.qonnect.planner.connectivity.istio;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.TrafficRule;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renders the traffic rules of links. Proxies follow only the rules of their own cluster. */
public final class TrafficRuleRenderer {

    private TrafficRuleRenderer() {}

    /** Returns duplicates of the application's rules, for a cluster to which no command brings them. */
    public static List<ObjectNode> copies(ProvidedService service, List<TrafficRule> rules, ClusterNetwork cluster) {
        List<ObjectNode> copies = new ArrayList<>();
        for (LinkObjectKind kind : LinkObjectKind.values()) {
            List<TrafficRule> ofKind = rules.stream()
                    .filter(rule -> rule.manifest().path("kind").asText().equals(kind.kind())
                            && (rule.isDestinationRule() || !cluster.earlierAgent()))
                    .toList();
            for (int i = 0; i < ofKind.size(); i++) {
                copies.add(service.object(kind, service.linkName() + (i == 0 ? "" : "-" + i))
                        .set("spec", ofKind.get(i).spec()));
            }
        }
        return copies;
    }

    /** Returns the rule by which proxies avoid a failing endpoint before QONNECT has removed it; empty = the application has a rule. */
    public static Optional<ObjectNode> defaultRule(ProvidedService service) {
        if (!destinationRules(service).isEmpty()) {
            return Optional.empty();
        }
        ObjectNode rule = service.object(LinkObjectKind.DESTINATION_RULE, service.linkName());
        rule.withObject("/metadata/labels").put(LinkLabels.DEFAULT_RULE, "true");
        addOutlierDetection(rule.putObject("spec").put("host", service.name()));
        return Optional.of(rule);
    }

    /**
     * Returns the rule that keeps calls away from lost clusters, whose endpoints istiod keeps. The rule repeats the application's own, and only adds what that leaves open.
     *
     * @param targets the clusters that should get the calls
     */
    public static Optional<ObjectNode> avoiding(
            ProvidedService service, List<ClusterNetwork> lost, List<ClusterNetwork> targets) {
        List<TrafficRule> own = destinationRules(service);
        if (own.stream().anyMatch(rule -> rule.spec().has("workloadSelector"))) {
            return Optional.empty();
        }
        ObjectNode rule = defaultRule(service).orElseGet(() -> repeating(service, own));
        ObjectNode balancer = rule.withObject("/spec/trafficPolicy/loadBalancer");
        if (targets.size() == 1 && !balancer.has("localityLbSetting")) {
            balancer.putObject("localityLbSetting")
                    .put("enabled", true)
                    .putArray("failoverPriority")
                    .add(labelOf(targets.get(0), lost));
        }
        return Optional.of(rule);
    }

    /** Merges the rules as Istio does: those for the Service's own name go before wildcards, and the first traffic policy counts. */
    private static ObjectNode repeating(ProvidedService service, List<TrafficRule> own) {
        List<TrafficRule> exact = own.stream()
                .filter(rule -> rule.hosts().noneMatch(host -> host.startsWith("*")))
                .toList();
        ObjectNode rule = service.object(LinkObjectKind.DESTINATION_RULE, service.linkName() + "-failover");
        ObjectNode spec = rule.putObject("spec").put("host", service.name());
        for (TrafficRule written : exact.isEmpty() ? own : exact) {
            written.spec()
                    .path("subsets")
                    .forEach(subset -> spec.withArray("subsets").add(subset));
            if (written.spec().path("trafficPolicy") instanceof ObjectNode policy
                    && !policy.path("loadBalancer").isValueNode()
                    && !policy.path("loadBalancer").isArray()) {
                spec.putIfAbsent("trafficPolicy", policy.deepCopy());
            }
        }
        if (!exact.isEmpty() && spec.has("trafficPolicy")) {
            // Istio ignores a second traffic policy for a host, unless that rule selects the calling pods
            spec.withObject("/workloadSelector/matchLabels").put(IstioDriver.TLS_MODE, "istio");
        }
        addOutlierDetection(spec);
        return rule;
    }

    /** Returns a label that the target's endpoints have and those of lost clusters lack. Istio's name of a cluster is not declared, so the network comes first. */
    private static String labelOf(ClusterNetwork target, List<ClusterNetwork> lost) {
        String network = target.connectivity().network();
        return IstioDriver.TOPOLOGY
                + (network != null
                                && lost.stream()
                                        .noneMatch(cluster -> network.equals(
                                                cluster.connectivity().network()))
                        ? "network=" + network
                        : "cluster=" + target.cluster());
    }

    private static List<TrafficRule> destinationRules(ProvidedService service) {
        return service.mesh().rules().stream()
                .filter(TrafficRule::isDestinationRule)
                .toList();
    }

    private static void addOutlierDetection(ObjectNode spec) {
        ObjectNode policy = spec.withObjectProperty("trafficPolicy");
        if (!policy.has("outlierDetection")) {
            policy.putObject("outlierDetection")
                    .put("consecutive5xxErrors", 5)
                    .put("interval", "2s")
                    .put("baseEjectionTime", "10s")
                    .put("maxEjectionPercent", 50);
        }
    }
}
