package io.qonnect.testbed.bench.load;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.bench.observe.WatchedObjectKind;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Small applications: each component is one Deployment with one replica and minimal resource requests. Tiers and
 * objectives are assigned round-robin, so that applications spread over all nine standard clusters.
 *
 * @param prefix namespace of all applications
 * @param components number of components per application, at least 1
 * @param affinity clusters that are allowed; if it names clusters, components may be in any tier
 * @param configured whether each application has two settings: in a Secret, or in a ConfigMap for comparison
 */
public record SmallAppWorkload(String prefix, int components, ClusterAffinity affinity, boolean configured)
        implements Workload {
    private static final List<Tier> TIERS = List.of(Tier.cloud, Tier.fog, Tier.edge);
    private static final List<Objective> WISHES = List.of(Objective.energy, Objective.cost, Objective.performance);

    /** Creates a workload with an unused namespace. */
    public static SmallAppWorkload fresh(int components) {
        return new SmallAppWorkload(Workload.freshPrefix(), components, ClusterAffinity.ANY, false);
    }

    /** Returns the same applications with another cluster affinity. */
    public SmallAppWorkload within(ClusterAffinity other) {
        return new SmallAppWorkload(prefix, components, other, configured);
    }

    /** Returns the same applications with their settings. */
    public SmallAppWorkload withSettings() {
        return new SmallAppWorkload(prefix, components, affinity, true);
    }

    /** Whether an application has its settings in a Secret. Every second one has, so both sorts meet the same load. */
    public boolean hasSecret(int i) {
        return configured && i % 2 == 0;
    }

    @Override
    public AppKey key(int i) {
        return new AppKey(prefix, "app-" + i);
    }

    /** Returns the Deployments of an application, as {@code namespace/name}. */
    public List<String> deployments(int i) {
        return IntStream.range(0, components)
                .mapToObj(c -> prefix + "/" + deployment(i, c))
                .toList();
    }

    private String deployment(int i, int component) {
        return key(i).name() + "-c" + component;
    }

    @Override
    public Map<WatchedObjectKind, Integer> objectsPerApplication() {
        return Map.of(WatchedObjectKind.Deployment, components);
    }

    @Override
    public byte[] spec(int i) {
        return spec(i, 0);
    }

    /**
     * Returns an application's spec. Specs for different values of {@code revision} differ only in a field that affects
     * neither placement nor objects.
     */
    public byte[] spec(int i, int revision) {
        ObjectNode document = Json.mapper().createObjectNode();
        document.put("apiVersion", "qonnect.io/v1alpha1").put("kind", "Application");
        document.putObject("metadata").put("name", key(i).name()).put("namespace", prefix);
        ObjectNode spec = document.putObject("spec");
        var list = spec.putArray("components");
        IntStream.range(0, components).forEach(c -> list.add(component(i, c)));
        spec.putObject("qos").putObject("weights").put(WISHES.get(i / 3 % 3).name(), 1);
        spec.putObject("rescheduling").put("minImprovementPercent", 5 + revision % 50);
        return Json.bytes(document);
    }

    private ObjectNode component(int i, int c) {
        ObjectNode component = Json.mapper().createObjectNode();
        boolean anyTier = !affinity.clusterNames().isEmpty();
        component
                .put("name", "c" + c)
                .put("tier", anyTier ? "any" : TIERS.get((i + c) % 3).name());
        if (!affinity.equals(ClusterAffinity.ANY)) {
            ObjectNode where = component.putObject("placement").putObject("clusterAffinity");
            affinity.clusterNames().forEach(where.withArray("clusterNames")::add);
            affinity.exclude().forEach(where.withArray("exclude")::add);
        }
        ArrayNode manifests = component.putArray("manifests").add(manifest(deployment(i, c)));
        if (configured) {
            manifests.add(settings(deployment(i, c), hasSecret(i)));
        }
        return component;
    }

    private static ObjectNode settings(String name, boolean secret) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", secret ? "Secret" : "ConfigMap");
        object.putObject("metadata").put("name", name);
        object.putObject(secret ? "stringData" : "data").put("user", name).put("password", "x".repeat(32));
        return object;
    }

    private static ObjectNode manifest(String name) {
        ObjectNode deployment = Json.mapper().createObjectNode();
        deployment.put("apiVersion", "apps/v1").put("kind", "Deployment");
        deployment.putObject("metadata").put("name", name);
        ObjectNode spec = deployment.putObject("spec");
        spec.put("replicas", 1);
        spec.putObject("selector").putObject("matchLabels").put("app", name);
        ObjectNode template = spec.putObject("template");
        template.putObject("metadata").putObject("labels").put("app", name);
        ObjectNode container = template.putObject("spec").putArray("containers").addObject();
        container.put("name", "web").put("image", "registry.k8s.io/pause:3.10");
        container.putObject("resources").putObject("requests").put("cpu", "1m").put("memory", "1Mi");
        return deployment;
    }
}
