package io.qonnect.demand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.camel.CamelTraitEditor;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Assembles the parts of a Camel K pod that request something, from the traits and the pod template. */
final class IntegrationPodAssembler {
    /** Matches an amount in a task of the trait {@code init-containers}, such as {@code request-cpu=1}. */
    private static final Pattern TASK_AMOUNT =
            Pattern.compile("(?:^|;)\\s*(request|limit)-(cpu|memory)\\s*=\\s*([^;\\s]+)");

    private IntegrationPodAssembler() {}

    /** Returns the containers and volumes of the pod of an Integration or Pipe, as a pod spec. */
    static JsonNode podSpec(JsonNode integration) {
        ObjectNode pod = Json.mapper().createObjectNode();
        ArrayNode containers = pod.putArray("containers");
        ArrayNode initContainers = pod.putArray("initContainers");
        ArrayNode volumes = pod.putArray("volumes");
        JsonNode trait = CamelTraitEditor.of(integration, "container");
        ObjectNode requests = containers.addObject().putObject("resources").putObject("requests");
        // the annotation request-cpu is read as requestCpu, but the property is requestCPU
        ObjectNode properties = pod.objectNode();
        trait.forEachEntry((name, value) -> properties.set(name.replaceFirst("Cpu$", "CPU"), value));
        Resources main = PodRequestCalculator.ofTrait(properties);
        requests.put("cpu", main.cpuMillis() + "m").put("memory", main.memoryBytes());

        JsonNode tasks = CamelTraitEditor.of(integration, "init-containers");
        // the property is sideCarTasks in a spec, and sidecar-tasks in an annotation
        for (String property : List.of("sideCarTasks", "sidecarTasks")) {
            items(tasks.path(property))
                    .forEach(task -> addTask(initContainers, task).put("restartPolicy", "Always"));
        }
        items(tasks.path("initTasks")).forEach(task -> addTask(initContainers, task));

        // Camel K merges the template into its pod by the names of the containers
        String mainName = trait.path("name").asText("integration");
        for (String path : List.of("/spec/template/spec", "/spec/integration/template/spec")) {
            JsonNode template = integration.at(path);
            for (JsonNode container : template.path("containers")) {
                if (!container.path("name").asText().equals(mainName)) {
                    containers.add(container);
                } else if (container.at("/resources/requests") instanceof ObjectNode own) {
                    requests.setAll(own);
                }
            }
            template.path("initContainers").forEach(initContainers::add);
            template.path("volumes").forEach(volumes::add);
        }
        return pod;
    }

    /** Returns the sizes of the claims that the trait {@code mount} creates, from {@code name:path:size:mode}. */
    static List<String> claimSizes(JsonNode integration) {
        return items(CamelTraitEditor.of(integration, "mount").path("volumes")).stream()
                .map(volume -> volume.split(":", -1))
                .filter(parts -> parts.length >= 4)
                .map(parts -> parts[2])
                .toList();
    }

    private static ObjectNode addTask(ArrayNode containers, String task) {
        ObjectNode container = containers.addObject();
        ObjectNode resources = container.putObject("resources");
        for (Matcher amount = TASK_AMOUNT.matcher(task); amount.find(); ) {
            resources.withObjectProperty(amount.group(1) + "s").put(amount.group(2), amount.group(3));
        }
        return container;
    }

    /** Returns the items of a list property. An annotation has one item, or a JSON array as its text. */
    private static List<String> items(JsonNode property) {
        JsonNode list = property.isTextual()
                ? Json.tryRead(property.asText().getBytes(StandardCharsets.UTF_8), JsonNode.class)
                        .orElse(property)
                : property;
        return list.isTextual()
                ? List.of(list.asText())
                : list.valueStream().map(JsonNode::asText).toList();
    }
}
