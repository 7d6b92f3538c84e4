package io.qonnect.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.LoadBalancerSettings;
import io.qonnect.kb.link.ServiceExposureMode;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class InviteOptionsTest {
    private static InviteOptions options(String... arguments) {
        return CommandLine.populateCommand(new InviteOptions(), arguments);
    }

    private static InvitationToken token(String... arguments) {
        InviteOptions options = options(arguments);
        options.check(false);
        return options.token("edge-7", new ConnectionOptions());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--admin-config a | Add --invite",
                "--renew | Add --invite",
                "--invite --admin-config a --agent-config b | Give one of the two",
                "--invite --agent-bootstrap-servers kafka:9093,kafka | must be HOST:PORT",
                "--invite --valid-for 61m | from 1s to 1h",
                "--invite --valid-for 0s | from 1s to 1h",
                "--invite --gateway-url http://q.example.org | http:// only for localhost",
                "--invite --gateway-url https://q.example.org --gateway-ca missing.crt | must be a file that can be read",
                "--invite --gateway-url https://q.example.org --gateway-ca pom.xml | certificate of one authority"
            })
    void refusesWrongOptions(String arguments, String message) {
        assertThatThrownBy(() -> token(arguments.split(" ")))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining(message);
    }

    @Test
    void printsALineWithTheConnectivityOfTheRegistration() {
        InvitationToken token = token("--invite", "--gateway-url", "https://q.example.org/");
        LoadBalancerSettings balancer = new LoadBalancerSettings(
                Map.of("example.com/note", "it's, internal"), "example.com/lb", List.of("203.0.113.0/24"));

        assertThat(token.gateway()).isEqualTo(URI.create("https://q.example.org"));
        assertThat(AgentInstallLine.of(
                        token,
                        "my charts/agent.tgz",
                        new Connectivity(null, null, ServiceExposureMode.LOAD_BALANCER, Map.of(), balancer)))
                .isEqualTo(
                        "echo " + token.text()
                                + " | helm upgrade --install qonnect-agent 'my charts/agent.tgz' --namespace qonnect-system --create-namespace"
                                + " --reset-then-reuse-values --set-file invite=- --set connectivity.driver=service --set connectivity.expose=load-balancer"
                                + " --set-json 'connectivity.loadBalancer={\"annotations\":{\"example.com/note\":\"it'\\''s, internal\"},\"class\":\"example.com/lb\",\"sourceRanges\":[\"203.0.113.0/24\"]}'");
    }
}
