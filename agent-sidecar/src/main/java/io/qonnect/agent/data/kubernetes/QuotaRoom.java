package io.qonnect.agent.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.kb.application.LabelSelectorMatcher;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * What the ResourceQuotas of a namespace have left for a further pod. The use is summed from the pods, because a quota's
 * status still counts the Job or the pod that has just ended.
 */
record QuotaRoom(List<JsonNode> quotas, List<JsonNode> pods) {

    /** Returns what is left of an amount such as {@code limits.cpu} or {@code pods}; empty = no quota bounds it for this pod. */
    OptionalLong left(String amount, JsonNode pod) {
        List<String> names = List.of(amount, amount.replace("requests.", ""));
        return quotas.stream()
                .filter(quota -> covers(quota, pod))
                .flatMapToLong(quota -> names.stream()
                        .distinct()
                        .map(quota.at("/spec/hard")::path)
                        .filter(JsonNode::isValueNode)
                        .mapToLong(hard -> parse(amount, hard) - used(quota, amount)))
                .min();
    }

    private long used(JsonNode quota, String amount) {
        return pods.stream()
                .filter(pod -> !MoverJobs.hasEnded(pod) && covers(quota, pod))
                .mapToLong(pod -> of(amount, pod))
                .sum();
    }

    /** Returns how much of an amount a pod or a template takes. */
    static long of(String amount, JsonNode pod) {
        JsonNode counted = pod;
        if (amount.startsWith("limits.")) {
            // limits add up in the same way as requests
            counted = pod.<ObjectNode>deepCopy().retain("spec");
            for (JsonNode resources : counted.findValues("resources")) {
                if (resources instanceof ObjectNode object) {
                    object.set("requests", object.get("limits"));
                }
            }
        }
        Resources sum = PodRequestCalculator.of(counted);
        return amount.equals("pods") ? sum.pods() : amount.endsWith("cpu") ? sum.cpuMillis() : sum.memoryBytes();
    }

    /** Parses CPU to millicores, and other amounts to units. */
    static long parse(String amount, JsonNode quantity) {
        String text = quantity.asText();
        return (amount.endsWith("cpu") ? KubernetesQuantityParser.millis(text) : KubernetesQuantityParser.units(text))
                .value()
                .orElse(0L);
    }

    /** Whether a pod is within the scopes of a quota. A scope that is not evaluated counts as met, which errs towards less room. */
    private static boolean covers(JsonNode quota, JsonNode pod) {
        List<JsonNode> scopes = new ArrayList<>();
        quota.at("/spec/scopeSelector/matchExpressions").forEach(scopes::add);
        quota.at("/spec/scopes")
                .forEach(name -> scopes.add(Json.mapper()
                        .createObjectNode()
                        .put("operator", "Exists")
                        .set("scopeName", name)));
        JsonNode spec = pod.path("spec");
        return scopes.stream().allMatch(scope -> switch (scope.path("scopeName").asText()) {
            case "Terminating" -> spec.has("activeDeadlineSeconds");
            case "NotTerminating" -> !spec.has("activeDeadlineSeconds");
            case "PriorityClass" ->
                LabelSelectorMatcher.holds(scope.<ObjectNode>deepCopy().put("key", "priorityClassName"), spec);
            default -> true;
        });
    }
}
