package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the needs of a custom resource whose schema is not known. Operators mostly name their fields as Kubernetes does,
 * so the scanner looks for those names at any depth.
 */
public final class CustomResourceScanner {
    private CustomResourceScanner() {}

    public static void scan(JsonNode resource, NeedCollector needs) {
        String kind = resource.path("kind").asText();
        if (kind.endsWith("Route") || kind.equals("Gateway")) {
            AnnotationScanner.scanByList(resource, needs);
            Stream.concat(resource.at("/spec/hostnames").valueStream(), Stream.of(resource.at("/spec/host")))
                    .filter(SpecFieldTable::isSet)
                    .forEach(host -> needs.add(Need.host(host.asText())));
        } else {
            AnnotationScanner.scanAnyObject(resource, needs);
        }
        scanValue(resource.path("spec"), needs);
    }

    private static void scanValue(JsonNode value, NeedCollector needs) {
        if (value.isArray()) {
            value.forEach(item -> scanValue(item, needs));
        }
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            if (SpecFieldTable.isSet(field.getValue())) {
                scanField(field.getKey(), field.getValue(), needs);
            }
        }
    }

    private static void scanField(String name, JsonNode value, NeedCollector needs) {
        if (value.at("/spec/containers").isArray()) {
            PodScanner.scanWithSecurity(withKnownFields(value), needs);
            return;
        }
        switch (name) {
            case "priorityClassName" -> PodScanner.scanPriorityClass(value, needs);
            case "runtimeClassName" -> PodScanner.scanRuntimeClass(value, needs);
            case "tolerations" -> PodScanner.scanTolerations(value, needs);
            case "affinity" -> {
                PodScanner.scanAffinity(value, needs);
                PodScanner.scanTolerations(value.path("tolerations"), needs);
            }
            case "storageClass", "storageClassName" -> VolumeScanner.scanClass(value, needs);
            case "volumeClaimTemplate" -> VolumeScanner.scanClaim(value, needs);
            case "volumeClaimTemplates" -> value.forEach(claim -> VolumeScanner.scanClaim(claim, needs));
            case "namespace" -> needs.addNamespace(value.asText(), "reference", "refers to");
            case "namespaceSelector" -> MonitorScanner.scanSelector(value, needs);
            default -> scanValue(value, needs);
        }
    }

    /** Returns a pod template without the fields that the operator adds to those of Kubernetes. */
    private static JsonNode withKnownFields(JsonNode template) {
        ObjectNode copy = template.deepCopy();
        copy.withObjectProperty("spec").retain(PodScanner.FIELDS.classes().keySet());
        return copy;
    }
}
