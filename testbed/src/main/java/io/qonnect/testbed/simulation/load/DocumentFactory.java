package io.qonnect.testbed.simulation.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.truth.Currency;
import io.qonnect.testbed.simulation.truth.Hardware;
import io.qonnect.testbed.simulation.truth.TrueApplication;
import io.qonnect.testbed.simulation.truth.TrueCluster;
import io.qonnect.testbed.simulation.truth.TrueComponent;
import io.qonnect.testbed.simulation.truth.TruePool;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the applications and registrations by which users describe a {@link Scenario}. */
final class DocumentFactory {
    private static final String FLEET = "fleet";
    private static final String CAPACITY_TYPE = "qonnect.io/capacity-type";
    private static final String INSTANCE_TYPE = "node.kubernetes.io/instance-type";

    private static final String APPLICATION = """
     {"apiVersion": "qonnect.io/v1alpha1", "kind": "Application", "metadata": {"name": "%s"},
      "spec": {"qos": {"algorithm": "%s", "weights": {"%s": 1}}, "components": [%s]}}""";
    private static final String DEPLOYMENT = """
     {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "%1$s"},
      "spec": {"replicas": %2$s, "selector": {"matchLabels": {"app": "%1$s"}},
       "template": {"metadata": {"labels": {"app": "%1$s"}}, "spec": {"nodeSelector": {%3$s},
        "containers": [{"name": "main", "image": "main:1", "resources": {"requests": {"cpu": "%4$sm", "memory": "%5$sMi"}}}]}}}},
     {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "%1$s"},
      "spec": {"selector": {"app": "%1$s"}, "ports": [{"port": 80}]}}""";
    private static final String AUTOSCALER = """
     , {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "%1$s"},
      "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "%1$s"}, "maxReplicas": 6}}""";
    private static final String SCALED_OBJECT = """
     , {"apiVersion": "keda.sh/v1alpha1", "kind": "ScaledObject", "metadata": {"name": "%1$s"},
      "spec": {"scaleTargetRef": {"name": "%1$s"}, "minReplicaCount": 0, "maxReplicaCount": 6,
       "triggers": [{"type": "kafka", "metadata": {"topic": "orders"}}]}}""";

    private DocumentFactory() {}

    static byte[] application(TrueApplication application) {
        String components = application.components().stream()
                .map(DocumentFactory::component)
                .collect(Collectors.joining(", "));
        return APPLICATION
                .formatted(
                        application.name(),
                        application.borda() ? "Borda" : "Proportional",
                        application.goal(),
                        components)
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String component(TrueComponent component) {
        String name = component.name();
        String manifests = DEPLOYMENT.formatted(
                        name,
                        component.scaling() == TrueComponent.Scaling.fixed ? component.podsAt(0) : 1,
                        component.takesSpot() ? "" : "\"" + CAPACITY_TYPE + "\": \"on-demand\"",
                        Math.round(component.podCores() * 1000),
                        Math.round(component.podGibibytes() * 1024))
                + switch (component.scaling()) {
                    case fixed -> "";
                    case autoscaled -> AUTOSCALER.formatted(name);
                    case sleeps -> SCALED_OBJECT.formatted(name);
                };
        ObjectNode document = Json.mapper()
                .createObjectNode()
                .put("name", name)
                .putRawValue("manifests", new RawValue("[" + manifests + "]"));
        // a component with a node selector must name the clusters that have such nodes, which are all
        ObjectNode affinity = document.putObject("placement").putObject("clusterAffinity");
        affinity.putObject("labelSelector").putObject("matchLabels").put(FLEET, "shops");
        if (component.pinnedTo() != null) {
            affinity.putArray("clusterNames").add(component.pinnedTo());
        }
        TrueComponent.Calls calls = component.calls();
        if (calls != null) {
            document.putArray("connectivity")
                    .addObject()
                    .put("target", calls.target())
                    .putObject("traffic")
                    .put("requests", plain(calls.requests()) + " GB/h")
                    .put("responses", plain(calls.responses()) + " GB/h");
        }
        return document.toString();
    }

    static ClusterRegistration registration(TrueCluster cluster) {
        Map<String, String> facts = new TreeMap<>();
        facts.put("power.pue", plain(cluster.pue()));
        Currency billed = cluster.bill().ofNodes();
        facts.put("cost.egress", plain(cluster.egressPrice() / billed.euros()) + " " + billed + "/GB");
        if (cluster.meter().kind() == TrueCluster.MeterKind.declared) {
            facts.put("power.idle", plain(cluster.node().idleWatts()) + " W");
            facts.put("power.core", plain(cluster.node().coreWatts()) + " W");
        }
        ClusterRegistration registration = ClusterRegistration.open(
                cluster.name(),
                Tier.cloud,
                null,
                cluster.name() + ".example",
                Map.of(FLEET, "shops", "qonnect.io/billing", cluster.rented() ? "rented" : "owned"),
                facts);
        Hardware node = cluster.node();
        return cluster.rented()
                ? registration.with(new NodeAutoscalingLimits(
                        "1000", "4000Gi", String.valueOf(node.cores()), node.gibibytes() + "Gi"))
                : registration;
    }

    /** Returns the labels that tell the nodes of a pool from the others. */
    static Map<String, String> labels(TruePool pool) {
        return Map.of(
                CAPACITY_TYPE,
                pool.kind() == TruePool.Kind.spot ? "spot" : "on-demand",
                INSTANCE_TYPE,
                switch (pool.kind()) {
                    case onDemand, spot -> "general";
                    case otherType -> "fast";
                    case gpu -> "accelerated";
                });
    }

    static String plain(double value) {
        return String.format(Locale.ROOT, "%.6f", value);
    }
}
