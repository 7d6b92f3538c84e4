package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import java.util.Set;

/** Finds where KEDA's and External Secrets' objects use credentials that belong to the whole cluster. */
public final class SharedCredentialScanner {
    public static final String RISK = "its credentials may open the secrets of neighbours";

    private static final Set<String> CLUSTER_KINDS =
            Set.of("ClusterGenerator", "ClusterSecretStore", "ClusterTriggerAuthentication");

    private SharedCredentialScanner() {}

    public static void scan(JsonNode object, NeedCollector needs) {
        JsonNode spec = object.path("spec");
        for (JsonNode reference : spec.findParents("kind")) {
            String kind = reference.path("kind").asText();
            String name = reference.path("name").asText();
            if (CLUSTER_KINDS.contains(kind)) {
                needs.add(Need.of(
                        Allowance.Fields, kind + "/" + name, "uses the " + kind + " " + SafeText.quoted(name), RISK));
            }
        }
        JsonNode manifest = spec.at("/target/manifest");
        if (!manifest.isEmpty()) {
            needs.addField(
                    "externalSecret.manifest",
                    spec.path("target"),
                    "has a target.manifest",
                    "its operator would create an object that is not checked");
        }
    }
}
