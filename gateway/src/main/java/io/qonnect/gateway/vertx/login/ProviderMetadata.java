package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.vertx.core.Future;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What an OpenID provider says about itself in its discovery document.
 *
 * @param issuer the name in the provider's tokens, which may end with a slash
 * @param userInfo null = the provider has no such endpoint with TLS
 * @param revocation null = the provider has no such endpoint with TLS
 * @param deviceAuthorization null = the provider has no such endpoint with TLS
 * @param takesSecretInForm whether the provider offers {@code client_secret_post}, but not {@code client_secret_basic}
 * @param knowsOfflineAccess whether the provider lists the scope {@code offline_access}, or lists no scopes
 */
record ProviderMetadata(
        String issuer,
        String authorization,
        String token,
        String keys,
        @Nullable String userInfo,
        @Nullable String revocation,
        @Nullable String deviceAuthorization,
        boolean takesSecretInForm,
        boolean knowsOfflineAccess) {
    private static final String PATH = "/.well-known/openid-configuration";

    static Future<ProviderMetadata> fetch(ProviderHttpClient http, URI configured) {
        String issuer = configured.toString().replaceFirst(Pattern.quote(PATH) + "$", "");
        return http.get(issuer + PATH, Map.of()).map(reply -> read(reply.expectJson(), issuer));
    }

    private static ProviderMetadata read(JsonNode document, String expectedIssuer) {
        String issuer = document.path("issuer").asText();
        if (!issuer.replaceFirst("/$", "").equals(expectedIssuer)) {
            throw new IllegalStateException("its configuration names another issuer, " + SafeText.plain(issuer, 200));
        }
        List<String> methods = texts(document, "token_endpoint_auth_methods_supported");
        List<String> scopes = texts(document, "scopes_supported");
        return new ProviderMetadata(
                issuer,
                requiredUrl(document, "authorization_endpoint"),
                requiredUrl(document, "token_endpoint"),
                requiredUrl(document, "jwks_uri"),
                url(document, "userinfo_endpoint").orElse(null),
                url(document, "revocation_endpoint").orElse(null),
                url(document, "device_authorization_endpoint").orElse(null),
                methods.contains("client_secret_post") && !methods.contains("client_secret_basic"),
                scopes.isEmpty() || scopes.contains("offline_access"));
    }

    private static List<String> texts(JsonNode document, String field) {
        return document.path(field).valueStream().map(JsonNode::asText).toList();
    }

    private static Optional<String> url(JsonNode document, String field) {
        return LoopbackHosts.protectedUrl(document.path(field).asText()).map(URI::toString);
    }

    private static String requiredUrl(JsonNode document, String field) {
        return url(document, field)
                .orElseThrow(() ->
                        new IllegalStateException("its configuration must have an address with https:// as " + field));
    }
}
