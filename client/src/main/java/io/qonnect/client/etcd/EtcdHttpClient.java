package io.qonnect.client.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.connections.etcd.EtcdConnectionSettings;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Reads and writes keys of etcd through its JSON gateway, which exists since version 3.4. */
public final class EtcdHttpClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String endpoint;
    private final HttpClient http;
    private final Optional<EtcdConnectionSettings.Login> login;
    private final boolean hasClientCertificate;

    /** The authentication token, requested before the first call when a login is configured. */
    private @Nullable String token;

    /**
     * Creates a client for an etcd without authentication.
     *
     * @param endpoint such as {@code http://127.0.0.1:2379}
     */
    public EtcdHttpClient(String endpoint) {
        this(EtcdConnectionSettings.open(List.of(endpoint)));
    }

    /** Creates a client for the first of the configured endpoints. */
    private EtcdHttpClient(EtcdConnectionSettings access) {
        String first = access.endpoints().get(0);
        endpoint = first.endsWith("/") ? first.substring(0, first.length() - 1) : first;
        hasClientCertificate = access.certificate() != null;
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
        try {
            if (access.isSecured()) {
                client.sslContext(access.tls());
            }
            login = access.login();
        } catch (IOException | GeneralSecurityException e) {
            throw RequestFailed.refused(
                    "Certificates, key or password for etcd cannot be read: " + e.getMessage() + ".");
        }
        http = client.build();
    }

    /** Creates a client that uses the certificates and the login from the environment, as the lead process does. */
    public static EtcdHttpClient of(Map<String, String> environment, String endpoint) {
        List<String> problems = new ArrayList<>();
        EtcdConnectionSettings access = EtcdConnectionSettings.of(environment, List.of(endpoint), problems);
        if (!problems.isEmpty()) {
            throw RequestFailed.refused(problems);
        }
        return new EtcdHttpClient(access);
    }

    String endpoint() {
        return endpoint;
    }

    /** Returns the value of a key as text. */
    public Optional<String> get(String key) {
        return entry(key).map(EtcdHttpClient::text);
    }

    /** Returns the values of all keys with a prefix that ends in a slash, by the rest of the key. */
    public Map<String, String> children(String prefix) {
        String end = prefix.substring(0, prefix.length() - 1) + (char) ('/' + 1);
        ObjectNode request =
                Json.mapper().createObjectNode().put("key", base64(prefix)).put("range_end", base64(end));
        Map<String, String> values = new TreeMap<>();
        for (JsonNode entry : call("/v3/kv/range", request, false).path("kvs")) {
            values.put(decode(entry.path("key")).substring(prefix.length()), text(entry));
        }
        return values;
    }

    /** Writes a value. */
    public void put(String key, String value) {
        ObjectNode request =
                Json.mapper().createObjectNode().put("key", base64(key)).put("value", base64(value));
        call("/v3/kv/put", request, true);
    }

    /** Revokes the lease to which a key is bound, if the key exists. */
    public void revokeLeaseOf(String key) {
        entry(key)
                .map(found -> found.path("lease").asText("0"))
                .filter(lease -> !lease.equals("0"))
                .ifPresent(lease -> call(
                        "/v3/kv/lease/revoke", Json.mapper().createObjectNode().put("ID", lease), true));
    }

    /** Returns a member's version, revision and size, with the field names of {@code /v3/maintenance/status}. */
    public JsonNode status() {
        return call("/v3/maintenance/status", Json.mapper().createObjectNode(), false);
    }

    /** Returns the active alarms, with the field names of {@code /v3/maintenance/alarm}. */
    public JsonNode alarms() {
        ObjectNode request = Json.mapper()
                .createObjectNode()
                .put("action", "GET")
                .put("memberID", "0")
                .put("alarm", "NONE");
        return call("/v3/maintenance/alarm", request, false);
    }

    /** Returns a key with its revisions, with the field names of {@code /v3/kv/range}; empty when it does not exist. */
    public Optional<JsonNode> entry(String key) {
        JsonNode entry = range(key).at("/kvs/0");
        return entry.isMissingNode() ? Optional.empty() : Optional.of(entry);
    }

    /** Returns the whole answer of {@code /v3/kv/range}, which includes the revision of the store. */
    JsonNode range(String key) {
        return call("/v3/kv/range", Json.mapper().createObjectNode().put("key", base64(key)), false);
    }

    /** Decodes the value of a key-value pair that etcd returned. */
    public static String text(JsonNode entry) {
        return decode(entry.path("value"));
    }

    private static String decode(JsonNode base64) {
        return new String(Base64.getDecoder().decode(base64.asText()), StandardCharsets.UTF_8);
    }

    private JsonNode call(String path, ObjectNode body, boolean writes) {
        if (login.isPresent() && token == null) {
            EtcdConnectionSettings.Login credentials = login.get();
            token = ""; // the call to authenticate is made without a token
            ObjectNode user = Json.mapper().createObjectNode().put("name", credentials.user());
            token = call("/v3/auth/authenticate", user.put("password", credentials.password()), false)
                    .path("token")
                    .asText();
        }
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(endpoint + path))
                    .timeout(TIMEOUT)
                    .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body)));
            if (token != null && !token.isEmpty()) {
                request.header("Authorization", token);
            }
            HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() == 200) {
                return Json.mapper().readTree(response.body());
            }
            String answer = "answers " + response.statusCode() + " to " + path;
            throw RequestFailed.notAccepted("etcd at " + endpoint + " " + answer + ".")
                    .because(answer);
        } catch (IOException | IllegalArgumentException e) {
            String sentence = "etcd at " + endpoint + " does not answer: " + reason(e) + ".";
            throw writes
                    ? RequestFailed.unknown(sentence + " Whether it was written is not known; run the same again.")
                    : RequestFailed.notAccepted(sentence + " Check --etcd.").because(reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RequestFailed.unknown("Interrupted while etcd was asked.");
        }
    }

    /**
     * Describes a failed request for the user. If an HTTPS connection was cut off and no client certificate is
     * configured, the text suggests one: with TLS 1.3, a server that requires a certificate may close the connection
     * before its alert can be read.
     */
    private String reason(Exception e) {
        String message = e.getMessage();
        String text = message != null
                ? message
                : e instanceof ConnectException ? "no connection" : e.getClass().getSimpleName();
        // exclude handshake failures, whose message already names the faulty certificate
        boolean cutOff = e instanceof IOException
                && !(e instanceof ConnectException
                        || e instanceof HttpTimeoutException
                        || e instanceof SSLHandshakeException);
        return cutOff && !hasClientCertificate && endpoint.startsWith("https:")
                ? text + "; it may want a certificate, which QONNECT_ETCD_CERT and QONNECT_ETCD_KEY name"
                : text;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
