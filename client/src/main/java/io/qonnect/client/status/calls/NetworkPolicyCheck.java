package io.qonnect.client.status.calls;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.LabelSelectorMatcher;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds the NetworkPolicies of an application that drop calls between clusters. A pod or namespace selector matches
 * only in its own cluster, so calls between clusters need a rule that has an {@code ipBlock} or has no peers. The
 * addresses and ports in a rule are not checked.
 */
final class NetworkPolicyCheck {
    /** A direction of traffic, with the names that a policy uses for it. */
    enum Direction {
        Ingress("ingress", "from"),
        Egress("egress", "to");

        private final String rules;
        private final String peers;

        Direction(String rules, String peers) {
            this.rules = rules;
            this.peers = peers;
        }
    }

    private NetworkPolicyCheck() {}

    /**
     * Returns the name of a policy that cuts the pods of a component off from other clusters; empty = there is no such
     * policy.
     *
     * @param objects all objects of the application in the same cluster
     */
    static Optional<String> isolating(ComponentSpec component, Collection<JsonNode> objects, Direction direction) {
        List<JsonNode> policies = objects.stream()
                .filter(object -> object.path("kind").asText().equals("NetworkPolicy")
                        && restricts(object.path("spec"), direction))
                .toList();
        return component.manifests().stream()
                .map(object -> object.at("/spec/template/metadata/labels"))
                .filter(JsonNode::isObject)
                .map(labels -> policies.stream()
                        .filter(policy -> LabelSelectorMatcher.matches(policy.at("/spec/podSelector"), labels))
                        .toList())
                .filter(selecting ->
                        selecting.stream().noneMatch(policy -> admitsAddresses(policy.path("spec"), direction)))
                .flatMap(List::stream)
                .map(policy -> policy.at("/metadata/name").asText())
                .findFirst();
    }

    private static boolean restricts(JsonNode spec, Direction direction) {
        JsonNode types = spec.path("policyTypes");
        return types.isEmpty()
                ? direction == Direction.Ingress || !spec.path(direction.rules).isEmpty()
                : types.valueStream().anyMatch(type -> type.asText().equals(direction.name()));
    }

    private static boolean admitsAddresses(JsonNode spec, Direction direction) {
        return spec.path(direction.rules)
                .valueStream()
                .map(rule -> rule.path(direction.peers))
                .anyMatch(peers -> peers.isEmpty() || peers.valueStream().anyMatch(peer -> peer.has("ipBlock")));
    }
}
