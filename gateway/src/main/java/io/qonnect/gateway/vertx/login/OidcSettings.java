package io.qonnect.gateway.vertx.login;

import io.qonnect.gateway.access.Grants;
import io.qonnect.gateway.access.Rights;
import io.qonnect.kb.problem.ReadResult;
import io.vertx.core.http.HttpClientOptions;
import java.net.URI;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the login by OpenID Connect.
 *
 * @param url the address at which browsers reach the gateway
 * @param clientSecret null = the gateway is a public client, protected only by PKCE
 * @param deviceClientId the public client for logins by device code; null = the gateway's own client
 * @param audiences the values of which the bearer tokens of API clients must have one in {@code aud}
 * @param extraIssuers further names under which the provider signs tokens with its keys
 * @param parameters further parameters of the provider's login page
 */
record OidcSettings(
        URI url,
        URI issuer,
        String clientId,
        @Nullable String clientSecret,
        @Nullable String deviceClientId,
        List<String> audiences,
        List<String> extraIssuers,
        List<String> scopes,
        Map<String, String> parameters,
        ClaimSettings claims,
        SessionLimits sessions,
        HttpClientOptions client,
        Grants grants,
        CookieCipher seal) {
    static final String ISSUER = "QONNECT_GATEWAY_OIDC_ISSUER";
    static final String CLIENT_ID = "QONNECT_GATEWAY_OIDC_CLIENT_ID";
    static final String CLIENT_SECRET_FILE = "QONNECT_GATEWAY_OIDC_CLIENT_SECRET_FILE";
    static final String DEVICE_CLIENT_ID = "QONNECT_GATEWAY_OIDC_DEVICE_CLIENT_ID";
    static final String AUDIENCE = "QONNECT_GATEWAY_OIDC_AUDIENCE";
    static final String SCOPES = "QONNECT_GATEWAY_OIDC_SCOPES";
    static final String USER_CLAIM = "QONNECT_GATEWAY_OIDC_USER_CLAIM";
    static final String GROUPS_CLAIM = "QONNECT_GATEWAY_OIDC_GROUPS_CLAIM";
    static final String EXTRA_AUDIENCES = "QONNECT_GATEWAY_OIDC_EXTRA_AUDIENCES";
    static final String EXTRA_ISSUERS = "QONNECT_GATEWAY_OIDC_EXTRA_ISSUERS";
    static final String PARAMETERS = "QONNECT_GATEWAY_OIDC_PARAMETERS";
    static final String REQUIRE_VERIFIED_EMAIL = "QONNECT_GATEWAY_OIDC_REQUIRE_VERIFIED_EMAIL";
    static final String RENEW_AFTER = "QONNECT_GATEWAY_OIDC_RENEW_AFTER";
    static final String MAX_SESSION = "QONNECT_GATEWAY_OIDC_MAX_SESSION";
    static final String PROXY = "QONNECT_GATEWAY_OIDC_PROXY";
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
        settings.proxy(PROXY).ifPresent(client::setProxyOptions);
        Map<String, String> parameters = parameters(settings);
        ClaimSettings claims = new ClaimSettings(
                settings.optional(USER_CLAIM).orElse(UserClaims.EMAIL),
                settings.optional(GROUPS_CLAIM).orElse("groups"),
                settings.flag(REQUIRE_VERIFIED_EMAIL));
        SessionLimits sessions = new SessionLimits(
                settings.duration(RENEW_AFTER).orElse(null),
                settings.duration(MAX_SESSION).orElse(null));
        if (url.isEmpty() || issuer.isEmpty() || clientId.isEmpty() || grants.isEmpty() || seal.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new OidcSettings(
                url.get(),
                issuer.get(),
                clientId.get(),
                clientSecret.orElse(null),
                settings.optional(DEVICE_CLIENT_ID).orElse(null),
                Stream.concat(
                                Stream.of(settings.optional(AUDIENCE).orElse(clientId.get())),
                                words(settings.optional(EXTRA_AUDIENCES).orElse("")).stream())
                        .toList(),
                words(settings.optional(EXTRA_ISSUERS).orElse("")),
                words("openid " + settings.optional(SCOPES).orElse("profile email")),
                parameters,
                claims,
                sessions,
                client,
                grants.get(),
                seal.get()));
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split("[\\s,]+", 0))
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    private static Map<String, String> parameters(LoginSettings settings) {
        return settings.parse(
                        PARAMETERS,
                        "a query such as access_type=offline&prompt=consent, without "
                                + String.join(", ", new TreeSet<>(OidcProvider.OWN_PARAMETERS)),
                        text -> FormEncoding.decode(text)
                                .filter(query -> Collections.disjoint(query.keySet(), OidcProvider.OWN_PARAMETERS)))
                .orElse(Map.of());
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

    /** Returns a user's rights. A grant may name the user or the subject, and the case of an address does not count. */
    Rights rightsOf(String subject, String name, List<String> groups) {
        boolean isAddress =
                claims.namesUsersByEmail() && name.contains("@") && !name.startsWith(UserClaims.SUBJECT_PREFIX);
        return grants.of(
                granted -> granted.equals(name)
                        || granted.equals(UserClaims.SUBJECT_PREFIX + subject)
                        || (isAddress
                                && !granted.startsWith(UserClaims.SUBJECT_PREFIX)
                                && lowerAscii(granted).equals(lowerAscii(name))),
                groups);
    }

    /** Lowers only the letters A to Z. Unicode's rules would turn the Kelvin sign of another address into a k. */
    private static String lowerAscii(String text) {
        StringBuilder lower = new StringBuilder();
        text.chars()
                .forEach(letter ->
                        lower.append((char) (letter >= 'A' && letter <= 'Z' ? Character.toLowerCase(letter) : letter)));
        return lower.toString();
    }

    /** Returns the settings of the client for logins by device code; empty = that is the gateway's own client. */
    Optional<OidcSettings> ofDeviceClient() {
        return Optional.ofNullable(deviceClientId)
                .map(id -> new OidcSettings(
                        url,
                        issuer,
                        id,
                        null,
                        null,
                        audiences,
                        extraIssuers,
                        scopes,
                        parameters,
                        claims,
                        sessions,
                        client,
                        grants,
                        seal));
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
