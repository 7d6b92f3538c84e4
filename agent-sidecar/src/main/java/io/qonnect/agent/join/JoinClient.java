package io.qonnect.agent.join;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.connections.PemLoader;
import io.qonnect.kb.invite.InvitationRefused;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.invite.JoinRequest;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.PublicSealingKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Shows a token to the gateway that the token names. Redirects are not followed, so the token goes nowhere else. The
 * JDK's plain connection is used, because it leaves no threads behind in an agent that never calls the gateway again.
 */
final class JoinClient {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MAX_REPLY_BYTES = 1024 * 1024;
    private static final int MAX_DETAIL_LENGTH = 300;

    private final InvitationToken token;
    private final @Nullable SSLSocketFactory tls;

    JoinClient(InvitationToken token) throws JoinFailed {
        this.token = token;
        this.tls = token.authorities().length == 0 ? null : trusting(token.authorities());
    }

    private static SSLSocketFactory trusting(byte[] authorities) throws JoinFailed {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, PemLoader.trust(authorities).getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (IOException | GeneralSecurityException damaged) {
            throw new JoinFailed(InvitationRefused.Reason.Malformed.sentence());
        }
    }

    /**
     * Asks once, and returns the sealed settings; empty = no lead has answered yet.
     *
     * @throws IOException if the gateway cannot answer now
     * @throws JoinFailed if the gateway refuses the token
     */
    Optional<String> ask(PublicSealingKey key) throws IOException, JoinFailed {
        HttpURLConnection connection = (HttpURLConnection)
                token.gateway().resolve(JoinRequest.PATH).toURL().openConnection();
        try {
            send(connection, Json.bytes(new JoinRequest(token.text(), key.text())));
            int status = connection.getResponseCode();
            byte[] body = body(
                    status < HttpURLConnection.HTTP_BAD_REQUEST
                            ? connection.getInputStream()
                            : connection.getErrorStream());
            if (status == HttpURLConnection.HTTP_OK || status == HttpURLConnection.HTTP_ACCEPTED) {
                return Optional.ofNullable(Json.tryRead(body, JoinRequest.Reply.class)
                        .orElseThrow(() -> new IOException("the answer is not that of a gateway of QONNECT"))
                        .membership());
            }
            String detail = detail(body);
            // a proxy in front of the gateway may answer with the same statuses, but without a detail
            if (InvitationRefused.isRefusal(status) && !detail.isEmpty()) {
                throw new JoinFailed("The gateway at " + token.gateway() + " refuses. " + detail);
            }
            throw new IOException(("it answers with status " + status + " " + detail).strip());
        } catch (SSLException untrusted) {
            throw new IOException(
                    "TLS fails (" + untrusted.getMessage()
                            + "); if a private authority signed the gateway's certificate, invite again with --gateway-ca",
                    untrusted);
        } finally {
            connection.disconnect();
        }
    }

    private void send(HttpURLConnection connection, byte[] request) throws IOException {
        if (tls != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
        }
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setRequestProperty("Accept", "application/json, application/problem+json");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(request);
        }
    }

    private static byte[] body(@Nullable InputStream reply) throws IOException {
        try (InputStream in = reply) {
            return in == null ? new byte[0] : in.readNBytes(MAX_REPLY_BYTES);
        }
    }

    private String detail(byte[] problem) {
        String detail = Json.tryRead(problem, JsonNode.class)
                .map(json -> json.path("detail").asText(""))
                .orElse("");
        return SafeText.plain(detail.replace(token.text(), "***"), MAX_DETAIL_LENGTH);
    }
}
