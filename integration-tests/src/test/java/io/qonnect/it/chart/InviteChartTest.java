package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.stores.MembershipStore;
import io.qonnect.kb.invite.InvitationToken;
import java.net.URI;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks what the agent's chart renders for an invitation. */
class InviteChartTest {
    private static final String TOKEN = token();

    private static String token() {
        return InvitationToken.generate("edge-7", Instant.EPOCH, URI.create("https://q.example.org"), new byte[300])
                .text();
    }

    private static List<JsonNode> render(String token, Map<String, String> more) {
        Map<String, String> values = new HashMap<>(more);
        values.putAll(Map.of("invite", token, "image.repository", "registry.example.org/qonnect-agent"));
        return Chart.AGENT.render("qonnect-agent", "qonnect-system", values);
    }

    private static JsonNode object(List<JsonNode> objects, String kind, String name) {
        return objects.stream()
                .filter(one -> one.path("kind").asText().equals(kind)
                        && one.at("/metadata/name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void keepsTheTokenInASecretAndLeavesTheRestToTheInvitation() {
        List<JsonNode> objects = render(
                TOKEN + "\n",
                Map.of(
                        "watchdog.enabled",
                        "true",
                        "networkPolicy.enabled",
                        "true",
                        "cluster",
                        "edge-7",
                        "kafka.secret",
                        "earlier",
                        "kafka.bootstrapServers",
                        "earlier:9092"));

        assertThat(Base64.getDecoder()
                        .decode(object(objects, "Secret", "qonnect-agent-invite")
                                .at("/data/token")
                                .asText()))
                .asString()
                .isEqualTo(TOKEN);
        assertThat(objects.toString()).doesNotContain(TOKEN, "earlier");
        assertThat(object(objects, "Deployment", "qonnect-agent").toString())
                .contains("QONNECT_INVITE")
                .doesNotContain("QONNECT_PROFILE", "QONNECT_SYSTEM_ID");
        assertThat(object(objects, "Deployment", "qonnect-watchdog")
                        .findValue("secretKeyRef")
                        .path("name")
                        .asText())
                .isEqualTo(MembershipStore.NAME);
        assertThat(object(objects, "NetworkPolicy", "qonnect-agent")
                        .at("/spec/policyTypes")
                        .toString())
                .as("the agent must reach the gateway")
                .doesNotContain("Egress");
    }

    @Test
    void restartsTheAgentOnlyForANewToken() {
        Map<String, String> own = Map.of("podAnnotations.team", "edge");
        List<JsonNode> pods = Stream.of(TOKEN, TOKEN, token())
                .map(token -> object(render(token, own), "Deployment", "qonnect-agent")
                        .at("/spec/template"))
                .toList();
        assertThat(pods.get(0)).isEqualTo(pods.get(1)).isNotEqualTo(pods.get(2));
        assertThat(pods.get(0).at("/metadata/annotations/team").asText()).isEqualTo("edge");
    }

    @Test
    void refusesATokenThatIsCutOffOrForAnotherClusterWithoutQuotingIt() {
        assertThatThrownBy(() -> render(TOKEN.substring(0, TOKEN.length() - 1), Map.of()))
                .hasMessageContaining("invite is cut off")
                .hasMessageNotContaining("qonnect-invite.");
        assertThatThrownBy(() -> render(TOKEN, Map.of("cluster", "edge-8")))
                .hasMessageContaining("an invitation for edge-7, and cluster is edge-8");
    }
}
