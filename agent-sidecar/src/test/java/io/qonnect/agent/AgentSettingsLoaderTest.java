package io.qonnect.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.invite.InvitationToken;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentSettingsLoaderTest {
    private static final String TOKEN = InvitationToken.generate(
                    "edge-7", Instant.EPOCH, URI.create("http://127.0.0.1:9"), new byte[0])
            .text();

    private static String problems(Map<String, String> environment) throws InterruptedException {
        AgentSettings.ParseResult read = AgentSettingsLoader.load(environment);
        assertThat(read.settings()).isNull();
        assertThat(read.problems().toString()).doesNotContain("qonnect-invite.");
        return String.join("\n", read.problems());
    }

    @Test
    void refusesAWrongTokenBeforeItAsksAnybody() throws InterruptedException {
        assertThat(problems(Map.of(AgentSettingsLoader.INVITE, TOKEN.substring(0, 60))))
                .contains("QONNECT_INVITE", "cut off")
                .hasLineCount(1);
        assertThat(problems(Map.of(AgentSettingsLoader.INVITE, TOKEN.repeat(1000))))
                .contains("longer than 8192 characters");
        assertThat(problems(Map.of(AgentSettingsLoader.INVITE, TOKEN, AgentSettings.CLUSTER, "edge-8")))
                .contains("an invitation for edge-7");
        assertThat(problems(Map.of(AgentSettingsLoader.INVITE, TOKEN, "QONNECT_KUBECONFIG", "missing")))
                .contains("QONNECT_KUBECONFIG");
    }

    @Test
    void namesTheMissingVariablesWithoutAnInvitation() throws InterruptedException {
        Map<String, String> environment = Map.of("QONNECT_KUBECONFIG", "pom.xml");
        assertThat(problems(environment))
                .isEqualTo(String.join("\n", AgentSettings.of(environment).problems()))
                .contains("QONNECT_CLUSTER is not set");
    }
}
