package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.process.Program;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks a cluster before anything is written to it. */
public record ClusterPreflight(KubeContext cluster) {
    private static final List<String> CLUSTER_WIDE = List.of(
            "namespaces", "clusterroles.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io");
    private static final List<String> NAMESPACED =
            List.of("secrets", "services", "serviceaccounts", "deployments.apps", "roles.rbac.authorization.k8s.io");

    /** Checks Helm and the user's rights, and returns the uid of {@code kube-system}, which identifies the cluster. */
    public String identify() {
        String helm = Program.HELM
                .run("version", "--short")
                .orFail("Helm does not run:")
                .strip();
        if (helm.matches("v3\\.([0-9]|1[0-3])\\..*")) {
            throw RequestFailed.notAccepted(
                    "Your Helm is " + helm + "; 3.14 or later is needed: " + Program.HELM.guide());
        }
        cluster.kubectl()
                .run("get", "--raw=/version")
                .orFail("The cluster " + cluster.name()
                        + " does not answer, or does not know you. Check your network and login:");
        List<String> resources =
                Stream.concat(CLUSTER_WIDE.stream(), NAMESPACED.stream()).toList();
        String reviews = resources.stream().map(ClusterPreflight::review).collect(Collectors.joining());
        List<String> allowed = cluster.kubectl()
                .run(
                        reviews.getBytes(StandardCharsets.UTF_8),
                        List.of(
                                "create",
                                "--validate=false",
                                "--filename=-",
                                "--output=jsonpath={.status.allowed}{'\\n'}"))
                .orFail("kubectl cannot check your rights in " + cluster.name() + ":")
                .lines()
                .toList();
        List<String> denied = IntStream.range(0, resources.size())
                .filter(i -> !allowed.get(i).equals("true"))
                .mapToObj(resources::get)
                .toList();
        if (!denied.isEmpty()) {
            throw RequestFailed.notAccepted("You may not create " + String.join(", ", denied) + " in " + cluster.name()
                    + ". Use a context with the role cluster-admin.");
        }
        return cluster.get("namespace/kube-system").at("/metadata/uid").asText();
    }

    private static String review(String resource) {
        String[] parts = resource.split("\\.", 2);
        return Json.text(Map.of(
                "apiVersion",
                "authorization.k8s.io/v1",
                "kind",
                "SelfSubjectAccessReview",
                "spec",
                Map.of(
                        "resourceAttributes",
                        Map.of(
                                "verb",
                                "create",
                                "resource",
                                parts[0],
                                "group",
                                parts.length > 1 ? parts[1] : "",
                                "namespace",
                                NAMESPACED.contains(resource) ? KubeContext.NAMESPACE : ""))));
    }

    /** Fails if a new StatefulSet among the rendered objects would get no volume. */
    void requireStorage(List<JsonNode> objects) {
        List<String> wanted = objects.stream()
                .filter(object -> object.path("spec").has("volumeClaimTemplates")
                        && cluster.get(ObjectIds.of(object)).isMissingNode())
                .map(set -> set.at("/spec/volumeClaimTemplates/0/spec/storageClassName")
                        .asText())
                .toList();
        Set<String> classes = ClusterClasses.byName(cluster.list("storageclasses", ""), "/provisioner")
                .keySet();
        List<String> named = classes.stream().filter(name -> !name.isEmpty()).toList();
        for (String name : wanted) {
            if (!classes.contains(name)) {
                throw RequestFailed.notAccepted("Kafka and etcd need volumes, and " + cluster.name() + " has no "
                        + (name.isEmpty() ? "default storage class" : "storage class " + SafeText.quoted(name)) + ". "
                        + (named.isEmpty()
                                ? "Install a storage driver, and name its class with --storage-class."
                                : "Add --storage-class with one of: " + String.join(", ", named) + "."));
            }
        }
    }
}
