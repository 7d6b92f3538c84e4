package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gets and revokes tokens at an OpenID provider, and tells the provider's refusals from its outages. */
final class TokenEndpoint {
    static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,40}");

    /** The only error codes with which a provider says that the same request may succeed later. */
    private static final Set<String> OUTAGES = Set.of("server_error", "temporarily_unavailable");

    /**
     * The refusals after which a browser keeps its cookie. With the first two, another replica may just have used the
     * refresh token and sent a new cookie. The third ends when an operator mends the client's secret.
     */
    private static final Set<String> PASSING_REFUSALS = Set.of("invalid_grant", "invalid_request", "invalid_client");

    /** The fields of a request that a provider's description of an error must not bring into the log. */
    private static final List<String> SECRET_FIELDS = List.of("code", "code_verifier", "device_code", "refresh_token");

    private final ProviderHttpClient http;
    private final ProviderMetadata metadata;
    private final OidcSettings settings;
    private final LoginLog log;

    TokenEndpoint(ProviderHttpClient http, ProviderMetadata metadata, OidcSettings settings, LoginLog log) {
        this.http = http;
        this.metadata = metadata;
        this.settings = settings;
        this.log = log;
    }

    Future<JsonNode> redeem(String code, String verifier) {
        return tokens(Map.of(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "redirect_uri",
                settings.callback(),
                "code_verifier",
                verifier));
    }

    /**
     * Begins a login by device code (RFC 8628). PKCE is no part of that standard, but Keycloak demands it here too if the client demands it for browsers.
     */
    Future<JsonNode> beginDeviceLogin(String verifier) {
        String url = metadata.deviceAuthorization();
        if (url == null) {
            return Future.failedFuture(new LoginRefused("The OpenID provider offers no login by device code.", null));
        }
        Map<String, String> form = Map.of(
                "client_id",
                settings.clientId(),
                "scope",
                String.join(" ", settings.scopes()),
                "code_challenge",
                Digests.text(verifier),
                "code_challenge_method",
                "S256");
        return post(url, form).map(reply -> {
            if (reply.status() / 100 == 4 && reply.status() != 429) {
                log.warn("The OpenID provider refuses a login by device code status=" + reply.status() + " description="
                        + description(reply.body(), form));
                throw new LoginRefused(
                        "The OpenID provider does not allow the client " + settings.clientId()
                                + " a login by device code. An operator must allow that grant, or name another client in "
                                + OidcSettings.DEVICE_CLIENT_ID + ".",
                        null);
            }
            return reply.expectJson();
        });
    }

    /** Returns the tokens for a device code. Fails with {@link LoginPending} until the user has logged in. */
    Future<JsonNode> redeemDeviceCode(String deviceCode, String verifier) {
        return tokens(Map.of(
                "grant_type",
                "urn:ietf:params:oauth:grant-type:device_code",
                "device_code",
                deviceCode,
                "code_verifier",
                verifier));
    }

    Future<JsonNode> refresh(String refreshToken) {
        return tokens(Map.of("grant_type", "refresh_token", "refresh_token", refreshToken));
    }

    /** Revokes a refresh token, if the provider supports revocation. */
    Future<Void> revoke(String refreshToken) {
        String url = metadata.revocation();
        return url == null
                ? Future.succeededFuture()
                : post(url, Map.of("token", refreshToken, "token_type_hint", "refresh_token"))
                        .compose(reply -> reply.status() / 100 == 2
                                ? Future.succeededFuture()
                                : Future.failedFuture("it answers with status " + reply.status()));
    }

    private Future<JsonNode> tokens(Map<String, String> form) {
        return post(metadata.token(), form).map(reply -> read(reply, form)).onFailure(failed -> {
            if (!(failed instanceof LoginRefused || failed instanceof LoginPending)) {
                log.warn("The OpenID provider gives no tokens url=" + metadata.token() + " cause=" + failed);
            }
        });
    }

    /**
     * Returns the tokens of a reply. An error code counts for more than the status, because Dex refuses a user whom its
     * directory no longer knows with status 500 and {@code invalid_request}.
     */
    private JsonNode read(ProviderHttpClient.Reply reply, Map<String, String> form) {
        String error = reply.body().path("error").asText("");
        if (form.containsKey("device_code") && (error.equals("authorization_pending") || error.equals("slow_down"))) {
            throw new LoginPending(error.equals("slow_down"));
        }
        boolean hasCode = ERROR_CODE.matcher(error).matches();
        boolean refused = hasCode
                ? !OUTAGES.contains(error) && reply.status() != 429 && reply.status() <= 500
                : Set.of(400, 401, 403).contains(reply.status());
        String answer = hasCode ? error : "status " + reply.status();
        if (refused) {
            log.warn("The OpenID provider refuses to give tokens grant=" + form.get("grant_type") + " error=" + answer
                    + " description=" + description(reply.body(), form));
            String message = "The OpenID provider says " + answer + "."
                    + (reply.status() == 401 || error.equals("invalid_client")
                            ? " An operator must check the gateway's client ID and secret."
                            : "");
            throw hasCode && reply.status() != 401 && !PASSING_REFUSALS.contains(error)
                    ? LoginRefused.untilNextLogin(message)
                    : new LoginRefused(message, null);
        }
        if (!reply.body().hasNonNull("access_token") && !reply.body().hasNonNull("id_token")) {
            throw new IllegalStateException("it answers with " + answer + " and no tokens");
        }
        return reply.expectJson();
    }

    private String description(JsonNode error, Map<String, String> form) {
        String text =
                error.path("error_description").asText("").lines().findFirst().orElse("");
        for (String secret : Stream.concat(SECRET_FIELDS.stream().map(form::get), Stream.of(settings.clientSecret()))
                .filter(Objects::nonNull)
                .toList()) {
            text = text.replace(secret, "***");
        }
        return SafeText.plain(text, 300);
    }

    private Future<ProviderHttpClient.Reply> post(String url, Map<String, String> fields) {
        String secret = settings.clientSecret();
        if (secret != null && !metadata.takesSecretInForm()) {
            // RFC 6749, section 2.3.1, has both parts URL-encoded. Of the ID, only a colon would be misread without
            // that.
            String credentials = settings.clientId().replace(":", "%3A") + ":" + FormEncoding.encode(secret);
            return http.post(
                    url,
                    Map.of(
                            "Authorization",
                            "Basic "
                                    + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8))),
                    fields);
        }
        Map<String, String> form = new HashMap<>(fields);
        form.put("client_id", settings.clientId());
        if (secret != null) {
            form.put("client_secret", secret);
        }
        return http.post(url, Map.of(), form);
    }
}
