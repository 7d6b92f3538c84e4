package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;

/** Finds the rights with which a tenant's pods could create what its manifests may not contain. */
public final class RoleScanner {
    private static final String RISK = "its pods could create what is refused here";
    private static final Set<String> READING = Set.of("get", "list", "watch");

    /** Resources that a tenant's pods may write, because they neither route traffic nor start pods. */
    private static final Set<String> WRITABLE = Set.of("configmaps", "secrets", "events", "leases");

    private RoleScanner() {}

    public static void scanRole(JsonNode role, NeedCollector needs) {
        for (JsonNode rule : role.path("rules")) {
            if (!hasOnly(rule.path("verbs"), READING) && !hasOnly(rule.path("resources"), WRITABLE)) {
                needs.add(Need.refused(
                                "role.rules",
                                "allows writing to more than ConfigMaps, Secrets, Events and Leases",
                                RISK)
                        .withValue(rule)
                        .inEveryRelease(true));
            }
        }
    }

    public static void scanBinding(JsonNode binding, NeedCollector needs) {
        if (!binding.at("/roleRef/kind").asText().equals("Role")) {
            needs.add(Need.refused("roleBinding.roleRef", "binds a ClusterRole", RISK)
                    .withValue(binding.at("/roleRef/name"))
                    .inEveryRelease(true));
        }
    }

    private static boolean hasOnly(JsonNode names, Set<String> allowed) {
        return names.valueStream().map(JsonNode::asText).allMatch(allowed::contains);
    }
}
