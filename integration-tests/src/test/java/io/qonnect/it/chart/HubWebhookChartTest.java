package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.hub.HubSettings;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HubWebhookChartTest {
    private static final String AUTHORITY = "-----BEGIN CERTIFICATE-----MIIB-----END CERTIFICATE-----";
    private static final Map<String, String> OWN = Map.of("hub.existingSecret", "mine", "hub.caBundle", AUTHORITY);

    private static List<JsonNode> render(Map<String, String> more) {
        Map<String, String> values = new HashMap<>(Map.of(
                "image.repository",
                "registry.example.org/control",
                "kafka.bootstrapServers",
                "kafka:9092",
                "etcd.endpoints",
                "http://etcd:2379",
                "gateway.login",
                "kubernetes",
                "hub.enabled",
                "true"));
        values.putAll(more);
        return Chart.CONTROL.render("q", "qonnect", values);
    }

    private static List<String> ofWebhooks(Map<String, String> values, String field) {
        return render(values).stream()
                .filter(object -> object.path("kind").asText().equals("ValidatingWebhookConfiguration"))
                .flatMap(object -> object.findValuesAsText(field).stream())
                .toList();
    }

    @Test
    void rendersTheSameEveryTimeWithAnExistingSecret() {
        List<JsonNode> objects = render(OWN);
        assertThat(objects)
                .isEqualTo(render(OWN))
                .extracting(object -> object.path("kind").asText())
                .doesNotContain("Secret", "Certificate");
        assertThat(objects.stream().flatMap(object -> object.findValuesAsText("secretName").stream()))
                .containsExactly("mine");
        String encoded = Base64.getEncoder().encodeToString(AUTHORITY.getBytes(StandardCharsets.UTF_8));
        assertThat(ofWebhooks(OWN, "caBundle")).containsExactly(encoded, encoded);
    }

    @Test
    void refusesACertificateThatTheApiServerCouldNotTrust() {
        assertThatThrownBy(() -> render(Map.of("hub.existingSecret", "mine")))
                .hasMessageContaining("needs hub.caBundle");
        assertThatThrownBy(() -> render(Map.of("hub.caBundle", AUTHORITY))).hasMessageContaining("Set both");
        assertThatThrownBy(() -> render(Map.of("hub.existingSecret", "mine", "hub.caBundle", "LS0tLS1CRUdJTg")))
                .hasMessageContaining("in PEM");
        assertThatThrownBy(() -> render(Map.of("hub.existingSecret", "mine", "hub.issuerRef.name", "internal")))
                .hasMessageContaining("only one");
    }

    @Test
    void ignoresAFailureUnlessToldOtherwise() {
        assertThat(ofWebhooks(Map.of("hub.failurePolicy", "null"), "failurePolicy"))
                .containsExactly("Ignore", "Ignore");
        assertThat(ofWebhooks(Map.of("hub.failurePolicy", "Fail"), "failurePolicy"))
                .containsExactly("Fail", "Fail");
        assertThatThrownBy(() -> render(Map.of("hub.failurePolicy", "fail"))).hasMessageContaining("failurePolicy");
    }

    @Test
    void trustsTheNamesOfUsersOnlyWhereAPolicyGuardsThem() {
        // without a cluster, Helm knows of no admission policies
        assertThat(render(Map.of()).toString()).doesNotContain(HubSettings.AUTHOR, "MutatingWebhookConfiguration");
    }
}
