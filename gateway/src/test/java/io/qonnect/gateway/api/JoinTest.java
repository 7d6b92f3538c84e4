package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.TestLimits;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.invite.Invitation;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.invite.InvitationSealer;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.invite.JoinRequest;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.topic.Topics;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinTest {
    private static final String CLUSTER = "fog-energy";

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final SealingKey agent = SealingKey.generate();

    private InvitationToken token(String cluster) {
        return InvitationToken.generate(
                cluster, gateway.now().plusSeconds(600), URI.create("https://q.example.org"), new byte[0]);
    }

    private InvitationToken invite(String cluster) {
        InvitationToken token = token(cluster);
        gateway.add(
                Topics.INVITATIONS,
                cluster,
                InvitationRecord.offer(token, new InvitationRecord.Offer(600, "kafka:9092", null)));
        return token;
    }

    private ApiClient.Reply join(String token, String key) {
        ApiClient.Reply reply = gateway.as("nobody").send("POST", "/join", Json.text(new JoinRequest(token, key)));
        assertThat(reply.text()).doesNotContain(token.substring(token.length() - 20));
        return reply;
    }

    private ApiClient.Reply join(InvitationToken token) {
        return join(token.text(), agent.publicKey().text());
    }

    private void answer() throws SealException {
        Invitation claimed = gateway.read(state -> state.invitations().unanswered(gateway.now()))
                .get(0);
        gateway.add(
                Topics.INVITATIONS, CLUSTER, InvitationSealer.answer(claimed, Optional.empty(), "default", "qonnect"));
    }

    @Test
    void claimsOnceAndPassesOnTheAnswerWithoutALogin() throws SealException {
        InvitationToken token = invite(CLUSTER);
        join(token).is(202);
        join(token).is(202);
        answer();
        String sealed = join(token).is(200).json().path("membership").asText();

        assertThat(InvitationSealer.openAnswer(token, sealed, agent).bootstrapServers())
                .isEqualTo("kafka:9092");
        assertThat(join(token.text(), SealingKey.generate().publicKey().text())
                        .is(409)
                        .text())
                .contains("used already");
        assertThat(gateway.written()).hasSize(1);
    }

    @Test
    void writesNothingForARequestThatItRefuses() {
        InvitationToken token = invite(CLUSTER);
        assertThat(join(token(CLUSTER)).is(403).text()).contains("does not know the invitation");
        assertThat(join(invite("removed")).is(403).text()).contains("removed or revoked");
        assertThat(join(token.text().substring(1), agent.publicKey().text())
                        .is(422)
                        .text())
                .contains("cut off");
        join("x".repeat(100_000), agent.publicKey().text()).is(413);
        assertThat(join(token.text(), "short").is(422).text()).contains("publicKey");
        assertThat(join(token.text(), "A".repeat(43)).is(422).text())
                .as("a key that X25519 forbids")
                .contains("publicKey");
        List.of("", "null", "[]", "{}", "{\"token\": {}}", token.text())
                .forEach(body -> assertThat(gateway.as("nobody")
                                .send("POST", "/join", body)
                                .is(422)
                                .text())
                        .doesNotContain("qonnect-invite"));
        gateway.pass(Duration.ofMinutes(10));
        join(token).is(503);
        gateway.catchUp();
        assertThat(join(token).is(410).text()).contains("expired");
        assertThat(gateway.written()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withholdsTheAnswerFromAClusterThatWasRevokedOrForgottenMeanwhile(boolean revoked) throws SealException {
        InvitationToken token = invite(CLUSTER);
        join(token).is(202);
        answer();
        ClusterRegistration member = gateway.read(state -> ClusterRegistrationEditor.find(state.view(), CLUSTER));
        gateway.add(Topics.CLUSTERS, CLUSTER, revoked ? member.asRevoked() : member.asForgotten());
        join(token).is(403);
    }

    @Test
    void limitsTheRequestsOfAnAddress() {
        try (RecordedGateway narrow = new RecordedGateway(TestLimits.limits(1, 1, 1))) {
            assertThat(IntStream.range(0, 100)
                            .map(i -> narrow.as("nobody")
                                    .send("POST", "/join", "{}")
                                    .status()))
                    .contains(429);
        }
    }
}
