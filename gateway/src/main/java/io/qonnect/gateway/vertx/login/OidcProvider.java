package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.kb.problem.SafeText;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/**
 * An OpenID provider whose endpoints are known. The futures fail with {@link LoginRefused} if the provider rejects a
 * request.
 */
final class OidcProvider {
    /** The parameters of the login page that the gateway sets itself, or that would replace those. */
    static final Set<String> OWN_PARAMETERS = Set.of(
            "response_type",
            "response_mode",
            "client_id",
            "redirect_uri",
            "scope",
            "state",
            "nonce",
            "code_challenge",
            "code_challenge_method",
            "request",
            "request_uri");

    /** The lifetime of a renewed session if the provider states none. */
    private static final int DEFAULT_LIFETIME_SECONDS = 300;

    private final OidcSettings settings;
    private final ProviderMetadata metadata;
    private final ProviderHttpClient http;
    private final TokenEndpoint endpoint;
    private final JwtVerifier verifier;
    private final LoginLog log;
    private final InstantSource clock;

    /** This provider as the client for device codes sees it; null = that is the gateway's own client. */
    private final @Nullable OidcProvider ofDeviceClient;

    OidcProvider(
            Vertx vertx,
            OidcSettings settings,
            ProviderHttpClient http,
            ProviderMetadata metadata,
            LoginLog log,
            InstantSource clock) {
        this.settings = settings;
        this.http = http;
        this.metadata = metadata;
        this.log = log;
        this.clock = clock;
        endpoint = new TokenEndpoint(http, metadata, settings, log);
        ofDeviceClient = settings.ofDeviceClient()
                .map(own -> new OidcProvider(vertx, own, http, metadata, log, clock))
                .orElse(null);
        verifier = new JwtVerifier(
                Stream.concat(Stream.of(metadata.issuer()), settings.extraIssuers().stream())
                        .toList(),
                new CachedResponse<>(vertx, clock, this::keys),
                clock);
    }

    private Future<JsonWebKeySet> keys() {
        return http.get(metadata.keys(), Map.of())
                .compose(reply -> {
                    try {
                        return Future.succeededFuture(
                                new JsonWebKeySet(reply.expectJson().toString()));
                    } catch (JoseException malformed) {
                        return Future.failedFuture(malformed);
                    }
                })
                .onFailure(failed -> log.warn(
                        "The keys of the OpenID provider cannot be read url=" + metadata.keys() + " cause=" + failed));
    }

    /** Returns the address of the provider's login page. */
    String loginPage(LoginAttempt attempt, String state) {
        Map<String, String> query = new TreeMap<>(settings.parameters());
        query.putAll(Map.of(
                "response_type",
                "code",
                "client_id",
                settings.clientId(),
                "redirect_uri",
                settings.callback(),
                "scope",
                String.join(" ", settings.scopes()),
                "state",
                state,
                "nonce",
                attempt.nonce(),
                "code_challenge",
                Digests.text(attempt.verifier()),
                "code_challenge_method",
                "S256"));
        return metadata.authorization()
                + (metadata.authorization().contains("?") ? "&" : "?")
                + FormEncoding.encode(query);
    }

    /** Exchanges the authorization code from the provider's redirect for a session. */
    Future<OidcSession> redeem(String code, LoginAttempt attempt) {
        return endpoint.redeem(code, attempt.verifier())
                .compose(tokens -> idClaims(tokens).compose(claims -> {
                    if (!attempt.nonce().equals(claims.path("nonce").asText())) {
                        throw new LoginRefused("The ID token belongs to another login.", null);
                    }
                    return firstSession(claims, tokens, attempt);
                }));
    }

    /** Returns this provider for the client that logs users in by device code, and renews their sessions. */
    OidcProvider forDevices() {
        return ofDeviceClient == null ? this : ofDeviceClient;
    }

    Future<JsonNode> beginDeviceLogin(LoginAttempt attempt) {
        return endpoint.beginDeviceLogin(attempt.verifier());
    }

    /** Exchanges a device code for a session. Fails with {@link LoginPending} until the user has logged in. */
    Future<OidcSession> redeemDeviceCode(String deviceCode, LoginAttempt attempt) {
        return endpoint.redeemDeviceCode(deviceCode, attempt.verifier())
                .compose(tokens -> idClaims(tokens).compose(claims -> firstSession(claims, tokens, attempt)));
    }

    private Future<OidcSession> firstSession(JsonNode claims, JsonNode tokens, LoginAttempt attempt) {
        String refreshToken = tokens.path("refresh_token").textValue();
        if (refreshToken == null) {
            warnOfMissingRefreshToken();
        }
        return completedSession(claims, tokens, false)
                .map(session -> session.withRefreshToken(refreshToken)
                        .withLogin(new OidcSession.Origin(attempt.state(), clock.instant())));
    }

    private void warnOfMissingRefreshToken() {
        String advice;
        if (!metadata.knowsOfflineAccess()) {
            advice = "The provider does not list the scope offline_access. For Google, set " + OidcSettings.PARAMETERS
                    + " to access_type=offline&prompt=consent";
        } else if (settings.scopes().contains("offline_access")) {
            advice = "Allow the client the grant refresh_token. Some providers also need prompt=consent in "
                    + OidcSettings.PARAMETERS;
        } else {
            advice = "Add offline_access to " + OidcSettings.SCOPES;
        }
        log.warn("The OpenID provider gave no refresh token, so users must log in again when their ID token expires. "
                + advice);
    }

    /**
     * Renews a session with the user's present claims. If the session depends on UserInfo and that does not answer, the
     * result is the old session with the new refresh token, because the provider may no longer accept the old one.
     */
    Future<OidcSession> renew(OidcSession session, String refreshToken) {
        return endpoint.refresh(refreshToken)
                .compose(tokens -> (tokens.hasNonNull("id_token")
                                ? renewByIdToken(session, tokens)
                                : renewByUserInfo(session, tokens))
                        .recover(failed -> {
                            if (failed instanceof LoginRefused) {
                                return Future.failedFuture(failed);
                            }
                            log.warn("A session is not renewed, because the user's present claims are not known cause="
                                    + failed);
                            return Future.succeededFuture(session);
                        })
                        .map(renewed -> renewed.withRefreshToken(
                                        tokens.path("refresh_token").asText(refreshToken))
                                .withLogin(session.login())));
    }

    private Future<OidcSession> renewByIdToken(OidcSession session, JsonNode tokens) {
        return idClaims(tokens).compose(claims -> {
            if (!session.subject().equals(claims.path("sub").asText())) {
                throw new LoginRefused("The renewed ID token names another user.", null);
            }
            return completedSession(claims, tokens, session.dependsOnUserInfo());
        });
    }

    /**
     * Renews a session from a reply without ID token, which OpenID Connect Core allows in section 12.2. Only UserInfo can
     * then confirm the groups, and a session whose groups are not confirmed ends.
     */
    private Future<OidcSession> renewByUserInfo(OidcSession session, JsonNode tokens) {
        return userInfo(session.subject(), tokens, !session.groups().isEmpty()).map(userInfo -> {
            Instant now = clock.instant();
            Instant expires = now.plusSeconds(tokens.path("expires_in").asInt(DEFAULT_LIFETIME_SECONDS));
            UserClaims present = new UserClaims(userInfo, settings.claims());
            if (!present.hasGroups() && session.groups().isEmpty()) {
                return session.withValidity(now, expires);
            }
            if (!present.hasGroups()) {
                throw LoginRefused.untilNextLogin(
                        "The OpenID provider renews the session without an ID token, and does not name the groups at UserInfo.");
            }
            return session.withGroupsOf(present, settings).withValidity(now, expires);
        });
    }

    /**
     * Returns the session for the claims of an ID token, and asks UserInfo for those that the token lacks.
     *
     * @param needsUserInfo whether to fail if UserInfo does not answer
     */
    private Future<OidcSession> completedSession(JsonNode idToken, JsonNode tokens, boolean needsUserInfo) {
        UserClaims own = new UserClaims(idToken, settings.claims());
        if (!own.isIncomplete(settings.grants().mentionsGroups())) {
            return Future.succeededFuture(session(own, idToken));
        }
        return userInfo(own.subject(), tokens, needsUserInfo).map(userInfo -> {
            UserClaims all = own.completedBy(userInfo);
            OidcSession session = session(all, idToken);
            return all.name().equals(own.name()) && all.groups().equals(own.groups())
                    ? session
                    : session.withUserInfoNeeded();
        });
    }

    /**
     * Returns the claims of UserInfo, or a missing node if the provider gives none.
     *
     * @param needed whether to fail if the endpoint does not answer. Otherwise its outage must not stop a login, because
     *     the endpoint may be on a host that the gateway cannot reach, as Microsoft Graph is for Entra ID
     */
    private Future<JsonNode> userInfo(String subject, JsonNode tokens, boolean needed) {
        String url = metadata.userInfo();
        String accessToken = tokens.path("access_token").asText("");
        if (url == null || !BearerToken.isWellFormed(accessToken)) {
            return Future.succeededFuture(MissingNode.getInstance());
        }
        return http.get(url, Map.of("Authorization", "Bearer " + accessToken))
                .map(reply -> {
                    if (reply.status() == 401 || reply.status() == 403) {
                        throw new LoginRefused("The OpenID provider refuses its own access token at UserInfo.", null);
                    }
                    if (!subject.equals(reply.expectJson().path("sub").asText())) {
                        throw new LoginRefused("The UserInfo of the OpenID provider names another user.", null);
                    }
                    return reply.body();
                })
                .recover(failed -> {
                    log.warn("The UserInfo of the OpenID provider cannot be used url=" + url + " cause=" + failed);
                    return needed ? Future.failedFuture(failed) : Future.succeededFuture(MissingNode.getInstance());
                });
    }

    /** Identifies an API client by its token. */
    Future<OidcSession> bearer(String token) {
        return verifier.claims(token, settings.audiences())
                .map(claims -> session(new UserClaims(claims, settings.claims()), claims));
    }

    private OidcSession session(UserClaims claims, JsonNode token) {
        OidcSession session = OidcSession.of(
                claims,
                settings,
                clock.instant(),
                Instant.ofEpochSecond(token.path("exp").asLong()));
        if (claims.lacksVerification() && !settings.claims().requireVerifiedEmail()) {
            log.warn(
                    "An address without email_verified is trusted as a user's name, so whoever can enter another's address at the provider gets that user's rights. Set "
                            + OidcSettings.REQUIRE_VERIFIED_EMAIL + " to true");
        }
        if (session.arrived() != null) {
            log.warn("No grant applies to the user " + SafeText.quoted(session.name()) + ", who is told: "
                    + session.arrived());
        } else if (claims.hasGroupOverage()) {
            log.warn(
                    "No group counts for the user " + SafeText.quoted(session.name()) + ". " + claims.describeGroups());
        }
        return session;
    }

    Future<Void> revoke(String refreshToken) {
        return endpoint.revoke(refreshToken);
    }

    private Future<JsonNode> idClaims(JsonNode tokens) {
        return verifier.claims(tokens.path("id_token").asText(""), List.of(settings.clientId()))
                .map(claims -> {
                    if (!claims.path("azp").asText(settings.clientId()).equals(settings.clientId())) {
                        throw new LoginRefused("The ID token was issued to another client.", null);
                    }
                    return claims;
                });
    }
}
