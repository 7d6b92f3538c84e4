package io.qonnect.client.rights;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.problem.SafeText;
import java.util.List;
import java.util.stream.Stream;

/** Finds the rights that an application gives its pods and that agents lack. Kubernetes lets an agent give only what it has. */
final class RoleGrants {
    static final String GROUP = "rbac.authorization.k8s.io";

    /** A rule of a Role, with Kubernetes' field names. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Grant(List<String> apiGroups, List<String> resources, List<String> resourceNames, List<String> verbs) {
        String describe() {
            return SafeText.plain(String.join("/", verbs) + " " + resources.get(0));
        }
    }

    private RoleGrants() {}

    static List<Grant> beyondAgent(List<JsonNode> objects) {
        return objects.stream()
                .flatMap(object -> switch (ObjectIds.kind(ObjectIds.of(object))) {
                    case "Role" -> object.path("rules").valueStream().flatMap(RoleGrants::ofRule);
                    case "RoleBinding" -> ofBinding(object.path("roleRef"), objects);
                    default -> Stream.<Grant>empty();
                })
                .distinct()
                .toList();
    }

    private static Stream<Grant> ofRule(JsonNode rule) {
        return texts(rule, "apiGroups")
                .flatMap(group -> texts(rule, "resources")
                        .map(resource -> new Grant(
                                List.of(group),
                                List.of(resource),
                                texts(rule, "resourceNames").toList(),
                                texts(rule, "verbs")
                                        .filter(verb -> !AgentRbacManifests.allows(group, resource, verb))
                                        .toList())))
                .filter(grant -> !grant.verbs().isEmpty());
    }

    /** Returns the right to bind a role that the application does not have, and whose rules are therefore unknown. */
    private static Stream<Grant> ofBinding(JsonNode role, List<JsonNode> objects) {
        String kind = role.path("kind").asText();
        String name = role.path("name").asText();
        boolean isOwn =
                kind.equals("Role") && objects.stream().map(ObjectIds::of).anyMatch(("Role/" + name)::equals);
        return isOwn
                ? Stream.empty()
                : Stream.of(new Grant(
                        List.of(GROUP),
                        List.of(kind.equals("Role") ? "roles" : "clusterroles"),
                        List.of(name),
                        List.of("bind")));
    }

    private static Stream<String> texts(JsonNode rule, String field) {
        return rule.path(field).valueStream().map(JsonNode::asText);
    }
}
