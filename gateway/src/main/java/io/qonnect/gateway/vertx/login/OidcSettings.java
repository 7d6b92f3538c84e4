package io.qonnect.gateway.vertx.login;

import io.qonnect.gateway.access.Grants;
import io.qonnect.kb.reader.ReadResult;
import io.vertx.core.http.HttpClientOptions;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the login by OpenID Connect.
 *
 * @param url the address at which browsers reach the gateway
 * @param clientSecret null = the gateway is a public client, protected only by PKCE
 * @param audience the value that the bearer tokens of API clients must have in {@code aud}
 */
record OidcSettings(
        URI url,
        URI issuer,
        String clientId,
        @Nullable String clientSecret,
        String audience,
        List<String> scopes,
        String userClaim,
        String groupsClaim,
        HttpClientOptions client,
        Grants grants,
        CookieCipher seal) {
    static final String ISSUER = "QONNECT_GATEWAY_OIDC_ISSUER";
    static final String CLIENT_ID = "QONNECT_GATEWAY_OIDC_CLIENT_ID";
    static final String CLIENT_SECRET_FILE = "QONNECT_GATEWAY_OIDC_CLIENT_SECRET_FILE";
    static final String AUDIENCE = "QONNECT_GATEWAY_OIDC_AUDIENCE";
    static final String SCOPES = "QONNECT_GATEWAY_OIDC_SCOPES";
    static final String USER_CLAIM = "QONNECT_GATEWAY_OIDC_USER_CLAIM";
    static final String GROUPS_CLAIM = "QONNECT_GATEWAY_OIDC_GROUPS_CLAIM";
    static final String CA = "QONNECT_GATEWAY_OIDC_CA";
    static final String GRANTS_FILE = "QONNECT_GATEWAY_GRANTS_FILE";
    static final String COOKIE_KEY_FILE = "QONNECT_GATEWAY_COOKIE_KEY_FILE";

    static Optional<OidcSettings> read(LoginSettings settings, Optional<URI> url) {
        settings.required(
                LoginFactory.URL,
                "the address at which browsers reach the gateway, such as https://qonnect.example.org");
        Optional<URI> issuer =
                settings.required(ISSUER, "the address of the OpenID provider").flatMap(text -> settings.url(ISSUER));
        Optional<String> clientId = settings.required(CLIENT_ID, "the gateway's client ID at the OpenID provider");
        Optional<String> clientSecret = settings.fileText(CLIENT_SECRET_FILE);
        if (clientSecret.filter(String::isEmpty).isPresent()) {
            settings.addProblem(
                    CLIENT_SECRET_FILE + " names an empty file. For a public client, leave the variable out.");
        }
        Optional<Grants> grants = grants(settings);
        Optional<CookieCipher> seal = settings.secret(COOKIE_KEY_FILE).map(CookieCipher::new);
        HttpClientOptions client = settings.clientOptions(CA);
        if (url.isEmpty() || issuer.isEmpty() || clientId.isEmpty() || grants.isEmpty() || seal.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new OidcSettings(
                url.get(),
                issuer.get(),
                clientId.get(),
                clientSecret.orElse(null),
                settings.optional(AUDIENCE).orElse(clientId.get()),
                Arrays.stream(("openid " + settings.optional(SCOPES).orElse("profile email")).split("[\\s,]+", 0))
                        .distinct()
                        .toList(),
                settings.optional(USER_CLAIM).orElse("email"),
                settings.optional(GROUPS_CLAIM).orElse("groups"),
                client,
                grants.get(),
                seal.get()));
    }

    private static Optional<Grants> grants(LoginSettings settings) {
        Optional<ReadResult<Grants>> grants = settings.required(
                        GRANTS_FILE, "the path of a YAML file that says who may do what")
                .flatMap(file -> settings.fileText(GRANTS_FILE))
                .map(Grants::read);
        grants.ifPresent(
                read -> read.sentences().forEach(problem -> settings.addProblem(GRANTS_FILE + ": " + problem)));
        return grants.flatMap(ReadResult::value);
    }

    boolean https() {
        return url.getScheme().equals("https");
    }

    String callback() {
        return url + OidcLogin.CALLBACK;
    }

    @Override
    public String toString() {
        return "issuer " + issuer + ", client " + clientId;
    }
}
