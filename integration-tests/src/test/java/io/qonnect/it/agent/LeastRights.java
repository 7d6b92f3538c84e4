package io.qonnect.it.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.testbed.kubernetes.ApiErrorResponseException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/** Grants an agent the rights that {@code qonnect rbac} prints, as an administrator would. */
public final class LeastRights {
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");

    private LeastRights() {}

    /**
     * Grants an agent exactly the rights that {@code qonnect rbac} prints.
     *
     * @param kubeconfig kubeconfig of the agent, whose token is replaced
     * @return the new content of the kubeconfig
     */
    public static String only(ClusterApiClient administrator, Path kubeconfig) throws IOException {
        for (LocatedValue object : StrictDocumentParser.readAll(
                        AgentRbacManifests.yaml().getBytes(StandardCharsets.UTF_8))
                .orElseThrow()) {
            create(administrator, object.value());
        }
        String token = await("the token is made")
                .atMost(Duration.ofSeconds(60))
                .until(
                        () -> administrator
                                .get(SECRETS, AgentRbacManifests.NAMESPACE, AgentRbacManifests.TOKEN)
                                .map(s -> s.at("/data/token").asText(""))
                                .filter(t -> !t.isEmpty()),
                        Optional::isPresent)
                .map(t -> new String(Base64.getDecoder().decode(t), StandardCharsets.UTF_8))
                .orElseThrow();
        return Files.readString(kubeconfig).replaceFirst("token: \"[^\"]+\"", "token: \"" + token + "\"");
    }

    private static void create(ClusterApiClient administrator, JsonNode object) {
        String kind = object.path("kind").asText();
        ApiResource resource = new ApiResource(object.path("apiVersion").asText(), kind.toLowerCase(Locale.ROOT) + "s");
        JsonNode namespace = object.at("/metadata/namespace");
        try {
            administrator.create(resource, namespace.isMissingNode() ? null : namespace.asText(), object);
        } catch (ApiErrorResponseException refused) {
            assertThat(refused.status()).as(refused.getMessage()).isEqualTo(409);
        }
    }
}
