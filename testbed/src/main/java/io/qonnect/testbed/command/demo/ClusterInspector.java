package io.qonnect.testbed.command.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads the Deployments of a namespace directly from each API server, independently of watches and topics. */
final class ClusterInspector {
    private final Map<String, ClusterApiClient> views = new TreeMap<>();
    private final String namespace;
    private final ComponentDeployments workloads;

    ClusterInspector(Map<String, Path> kubeconfigs, String namespace, ComponentDeployments workloads) {
        kubeconfigs.forEach((cluster, file) -> views.put(cluster, ClusterApiClient.of(file)));
        this.namespace = namespace;
        this.workloads = workloads;
    }

    /**
     * Result of one inspection.
     *
     * @param places cluster of each component that exists exactly once
     * @param problems deviations, such as missing, duplicate or unavailable Deployments
     */
    record Inspection(Map<String, String> places, List<String> problems) {}

    /**
     * Finds the cluster of each component's Deployment, and reports missing, duplicate or unavailable Deployments.
     *
     * @param lost clusters that the demonstration has killed; they are not queried
     */
    Inspection inspect(Set<String> lost) {
        Map<String, List<String>> where = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        workloads.deployments().keySet().forEach(c -> where.put(c, new ArrayList<>()));
        views.forEach((cluster, view) -> {
            if (!lost.contains(cluster)) {
                view.list(ApiResource.DEPLOYMENTS, namespace, null)
                        .forEach(d -> recordDeployment(cluster, d, where, problems));
            }
        });
        Map<String, String> places = new LinkedHashMap<>();
        where.forEach((component, clusters) -> {
            if (clusters.size() == 1) {
                places.put(component, clusters.get(0));
            } else {
                problems.add(
                        component + " is in " + (clusters.isEmpty() ? "no cluster" : String.join(" and ", clusters)));
            }
        });
        return new Inspection(places, problems);
    }

    private void recordDeployment(
            String cluster, JsonNode deployment, Map<String, List<String>> where, List<String> problems) {
        String name = namespace + "/" + deployment.at("/metadata/name").asText();
        workloads.deployments().forEach((component, object) -> {
            if (object.equals(name)) {
                where.computeIfAbsent(component, c -> new ArrayList<>()).add(cluster);
                if (!DeploymentAvailability.isAvailable(deployment)) {
                    problems.add(component + " on " + cluster + " is not available");
                }
            }
        });
        if (!workloads.contains(name)) {
            problems.add(name + " on " + cluster + " belongs to no component");
        }
        if (deployment.toString().contains("${")) {
            problems.add(name + " on " + cluster + " contains an unresolved placeholder");
        }
    }
}
