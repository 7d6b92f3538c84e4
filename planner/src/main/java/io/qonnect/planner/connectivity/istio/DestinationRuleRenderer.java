package io.qonnect.planner.connectivity.istio;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.List;

/** Renders the DestinationRules of a caller's cluster. Proxies follow only the rules of their own cluster. */
final class DestinationRuleRenderer {
    private DestinationRuleRenderer() {}

    /**
     * Returns duplicates of the DestinationRules that the Service's component defines for it, with their subsets. If
     * there are none, returns a default rule with outlier detection.
     */
    static List<ObjectNode> of(ProvidedService service) {
        List<ObjectNode> rules = new ArrayList<>();
        for (JsonNode own : service.component().manifests()) {
            if (own.path("kind").asText().equals(LinkObjectKind.DESTINATION_RULE.kind())
                    && isHostOf(service, own.at("/spec/host").asText())) {
                String name = service.linkName() + (rules.isEmpty() ? "" : "-" + rules.size());
                rules.add(service.object(LinkObjectKind.DESTINATION_RULE, name).set("spec", own.path("spec")));
            }
        }
        return rules.isEmpty() ? List.of(outlierDetection(service)) : rules;
    }

    private static boolean isHostOf(ProvidedService service, String host) {
        return host.equals(service.name()) || (host + ".").startsWith(service.name() + "." + service.namespace() + ".");
    }

    /** Returns the rule by which proxies avoid a failing endpoint before QONNECT has removed it. */
    private static ObjectNode outlierDetection(ProvidedService service) {
        ObjectNode rule = service.object(LinkObjectKind.DESTINATION_RULE, service.linkName());
        rule.putObject("spec")
                .put("host", service.name())
                .putObject("trafficPolicy")
                .putObject("outlierDetection")
                .put("consecutive5xxErrors", 5)
                .put("interval", "2s")
                .put("baseEjectionTime", "10s")
                .put("maxEjectionPercent", 50);
        return rule;
    }
}
