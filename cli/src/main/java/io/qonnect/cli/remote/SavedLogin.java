package io.qonnect.cli.remote;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A login at a gateway, as its context keeps it.
 *
 * @param user the name under which the gateway knew the user at the login
 * @param token null = the gateway has no login
 * @param refreshToken renews the token of a login by OpenID Connect
 * @param tokenCommand prints a new token
 * @param caCertificates in PEM; null = Java's
 */
public record SavedLogin(
        GatewayAddress gateway,
        String user,
        @Nullable String token,
        @Nullable String refreshToken,
        @Nullable String tokenCommand,
        @Nullable String caCertificates) {
    SavedLogin withTokens(String newToken, @Nullable String newRefreshToken) {
        return new SavedLogin(gateway, user, newToken, newRefreshToken, tokenCommand, caCertificates);
    }

    /** Whether the gateway made the token after a login by OpenID Connect. */
    public boolean isSession() {
        return token != null && token.startsWith("qonnect.");
    }

    public GatewayHttpClient httpClient(Map<String, String> environment) {
        return new GatewayHttpClient(gateway, caCertificates, environment);
    }

    byte[] toJson() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("gateway", gateway.toString());
        fields.put("user", user);
        Optional.ofNullable(token).ifPresent(value -> fields.put("token", value));
        Optional.ofNullable(refreshToken).ifPresent(value -> fields.put("refreshToken", value));
        Optional.ofNullable(tokenCommand).ifPresent(value -> fields.put("tokenCommand", value));
        Optional.ofNullable(caCertificates).ifPresent(value -> fields.put("caCertificates", value));
        return FlatJson.write(fields);
    }

    /** Reads a saved login; empty = the bytes are not one. */
    static Optional<SavedLogin> fromJson(byte[] json, String source) {
        Map<String, String> fields = FlatJson.read(json).orElse(Map.of());
        String gateway = fields.get("gateway");
        String token = fields.get("token");
        return gateway == null
                ? Optional.empty()
                : Optional.of(new SavedLogin(
                        GatewayAddress.parse(gateway, source),
                        fields.getOrDefault("user", ""),
                        token == null ? null : CredentialReader.token(token, source),
                        fields.get("refreshToken"),
                        fields.get("tokenCommand"),
                        fields.get("caCertificates")));
    }

    @Override
    public String toString() {
        return user + " at " + gateway;
    }
}
