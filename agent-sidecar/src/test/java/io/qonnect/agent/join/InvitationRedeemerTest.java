package io.qonnect.agent.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.invite.Invitation;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.invite.InvitationRefused;
import io.qonnect.kb.invite.InvitationSealer;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.invite.JoinRequest;
import io.qonnect.kb.invite.Membership;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvitationRedeemerTest {
    private final Deque<Integer> statuses = new ConcurrentLinkedDeque<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Storage storage = new Storage();
    private final InvitationRedeemer redeemer = new InvitationRedeemer(storage, time -> {});
    private final HttpServer gateway;

    InvitationRedeemerTest() throws IOException {
        gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        gateway.createContext("/", this::serve);
        gateway.start();
    }

    @AfterEach
    void stop() {
        gateway.stop(0);
    }

    /** Answers with the next status, and then with the settings. A negative status comes from a proxy, without a detail. */
    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(exchange.getRequestURI().getPath());
            JoinRequest request = Json.read(exchange.getRequestBody().readAllBytes(), JoinRequest.class);
            InvitationToken token = InvitationToken.parse(request.token());
            int status = Objects.requireNonNullElse(statuses.poll(), 200);
            Invitation claimed = new Invitation(
                    token.cluster(),
                    token.hash(),
                    Instant.MAX,
                    new InvitationRecord.Offer(60, "kafka:9092", null),
                    PublicSealingKey.parse(request.publicKey()),
                    null);
            String answer = status == 200
                    ? InvitationSealer.answer(claimed, Optional.empty(), "fast", "qonnect")
                            .answer()
                    : null;
            byte[] body = Json.bytes(
                    status < 0
                            ? "<html>"
                            : status < 300
                                    ? new JoinRequest.Reply(token.cluster(), answer)
                                    : Map.of("detail", "Status " + status + " for " + request.token()));
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(Math.abs(status), body.length);
            exchange.getResponseBody().write(body);
        } catch (UnreadableRecordException | InvitationRefused | SealException unexpected) {
            throw new IOException(unexpected);
        }
    }

    private InvitationToken token(String cluster, byte... authorities) {
        return InvitationToken.generate(
                cluster,
                Instant.EPOCH,
                URI.create("http://127.0.0.1:" + gateway.getAddress().getPort()),
                authorities);
    }

    @Test
    void outlastsOutagesFollowsNoRedirectAndAsksNoMoreAfterARestart() throws Exception {
        storage.failures = 3;
        statuses.addAll(List.of(503, -403, -200, 307, 429, 404, 202, 202));
        InvitationToken token = token("edge-7");

        Membership joined = redeemer.redeem(token);

        assertThat(joined.profile()).isEqualTo("fast");
        assertThat(storage.stored).isEqualTo(joined);
        assertThat(redeemer.redeem(token)).isEqualTo(joined);
        assertThat(requests).hasSize(9).containsOnly(JoinRequest.PATH);
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 409, 410, 422})
    void endsAtTheFirstRefusalWithoutQuotingTheToken(int status) {
        statuses.add(status);
        assertThatThrownBy(() -> redeemer.redeem(token("edge-7")))
                .isInstanceOf(JoinFailed.class)
                .hasMessageEndingWith("Status " + status + " for ***");
        assertThat(requests).hasSize(1);
    }

    @Test
    void showsTheTokenOnlyOnceItsKeyIsStored() {
        storage.hasKey = false;
        assertThatThrownBy(() -> redeemer.redeem(token("edge-7"))).hasMessage("no key");
        assertThat(requests).isEmpty();
    }

    @Test
    void takesANewInvitationAndKeepsItsSettingsIfThatFails() throws Exception {
        InvitationToken first = token("edge-7");
        InvitationToken second = token("edge-7");
        redeemer.redeem(first);
        assertThat(redeemer.redeem(second).tokenHash()).isEqualTo(second.hash());

        statuses.add(410);
        assertThat(redeemer.redeem(first).tokenHash()).isEqualTo(second.hash());
        statuses.addAll(Collections.nCopies(50, 503));
        assertThat(redeemer.redeem(first).tokenHash()).isEqualTo(second.hash());
    }

    @Test
    void doesNotUseUpTheInvitationOfAnotherCluster() throws Exception {
        redeemer.redeem(token("edge-7"));
        assertThatThrownBy(() -> redeemer.redeem(token("edge-8")))
                .hasMessageContaining("is for edge-8, and this cluster has joined as edge-7");
        assertThat(requests).hasSize(1);
    }

    @Test
    void refusesATokenWithADamagedCertificate() {
        assertThatThrownBy(() -> redeemer.redeem(token("edge-7", (byte) 1)))
                .hasMessage(InvitationRefused.Reason.Malformed.sentence());
    }

    private static final class Storage implements MembershipStorage {
        private final SealingKey key = SealingKey.generate();
        boolean hasKey = true;
        int failures;

        @Nullable
        Membership stored;

        @Override
        public SealingKey key() throws JoinFailed {
            if (!hasKey) {
                throw new JoinFailed("no key");
            }
            return key;
        }

        @Override
        public Optional<Membership> load() {
            return Optional.ofNullable(stored);
        }

        @Override
        public void save(Membership membership) throws ApiFailure {
            if (failures-- > 0) {
                throw new ApiFailure(ApiFailure.NO_ANSWER, "NoAnswer", "the API server does not answer");
            }
            stored = membership;
        }
    }
}
