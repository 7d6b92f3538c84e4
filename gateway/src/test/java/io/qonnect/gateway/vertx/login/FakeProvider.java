package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/**
 * An OpenID provider with the replies and errors of Keycloak 26.5, set to accept each refresh token once. Tests change
 * its fields to give it the habits of other providers.
 */
final class FakeProvider {
    static final String CLIENT_SECRET = "a+b%c";
    /** A public client, which may use only device codes. */
    static final String DEVICE_CLIENT = "terminal";

    static final Duration LIFETIME = Duration.ofMinutes(4);

    final String issuer;
    final AtomicInteger renewals = new AtomicInteger();
    final AtomicInteger keyRequests = new AtomicInteger();
    final Set<String> refreshTokens = ConcurrentHashMap.newKeySet();
    volatile boolean down;
    volatile Consumer<JsonObject> changeClaims = claims -> {};
    volatile Consumer<JsonObject> changeTokens = tokens -> {};
    volatile int refreshTokenLength = 712;
    volatile Consumer<JsonObject> changeDiscovery = discovery -> {};
    /** Replaces the token endpoint; null = the endpoint works. */
    volatile @Nullable Consumer<RoutingContext> tokenEndpoint;
    /** The claims of the UserInfo endpoint besides the subject; null = the endpoint is away. */
    volatile @Nullable JsonObject userInfo = new JsonObject();

    volatile boolean takesSecretInForm;
    /** The parameters of the last login. */
    volatile Map<String, String> loginParameters = Map.of();

    /** The errors with which the token endpoint answers the next requests for a device code, before it gives tokens. */
    final Queue<String> deviceErrors = new ConcurrentLinkedQueue<>();

    private final LoginFixture fixture;
    private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();
    private volatile PublicJsonWebKey key = newKey();

    FakeProvider(LoginFixture fixture) {
        this.fixture = fixture;
        Router router = Router.router(fixture.vertx);
        router.route().handler(BodyHandler.create(false)).handler(request -> {
            if (down) {
                request.response().setStatusCode(503).end();
            } else {
                request.next();
            }
        });
        issuer = "http://127.0.0.1:" + fixture.serve(router) + "/realm";
        router.get("/realm/userinfo").handler(this::userInfo);
        router.get("/realm/.well-known/openid-configuration").handler(request -> {
            JsonObject discovery = JsonObject.of(
                    "issuer",
                    issuer,
                    "userinfo_endpoint",
                    issuer + "/userinfo",
                    "authorization_endpoint",
                    issuer + "/auth",
                    "token_endpoint",
                    issuer + "/token",
                    "revocation_endpoint",
                    issuer + "/revoke",
                    "device_authorization_endpoint",
                    issuer + "/device",
                    "jwks_uri",
                    issuer + "/certs",
                    "grant_types_supported",
                    JsonArray.of("authorization_code", "client_credentials", "implicit", "password", "refresh_token"));
            changeDiscovery.accept(discovery);
            request.json(discovery);
        });
        router.get("/realm/certs").handler(request -> {
            keyRequests.incrementAndGet();
            request.json(new JsonObject(new JsonWebKeySet(key).toJson()));
        });
        router.post("/realm/device").handler(this::deviceCode);
        router.post("/realm/token").handler(this::token);
        router.post("/realm/revoke").handler(request -> {
            refreshTokens.remove(request.request().getFormAttribute("token"));
            request.response().end();
        });
    }

    static PublicJsonWebKey newKey() {
        try {
            PublicJsonWebKey created = EcJwkGenerator.generateJwk(EllipticCurves.P256);
            created.setKeyId(UUID.randomUUID().toString());
            return created;
        } catch (JoseException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /** Withdraws the key, and signs with a new one from now on. */
    void rotateKey() {
        key = newKey();
    }

    /** Logs the user in at the page that the gateway has sent a browser to, and returns the path of the callback. */
    String logIn(String page) {
        assertThat(page).startsWith(issuer + "/auth?");
        Map<String, String> query = Arrays.stream(URI.create(page).getRawQuery().split("&", 0))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
        assertThat(query)
                .containsEntry("code_challenge_method", "S256")
                .containsEntry("response_type", "code")
                .containsEntry("client_id", "qonnect")
                .containsEntry("scope", "openid profile email");
        loginParameters = query;
        String code = UUID.randomUUID().toString();
        codes.put(code, query);
        return URI.create(query.getOrDefault("redirect_uri", "")).getPath() + "?state=" + query.get("state") + "&code="
                + code;
    }

    private void deviceCode(RoutingContext request) {
        MultiMap form = request.request().formAttributes();
        if (!DEVICE_CLIENT.equals(form.get("client_id"))) {
            refuse(request, 400, "unauthorized_client", "The flow is disabled for the client.");
            return;
        }
        String code = UUID.randomUUID().toString();
        codes.put(code, Map.of("code_challenge", form.get("code_challenge")));
        request.json(JsonObject.of(
                "device_code",
                code,
                "user_code",
                "WDJB-MJHT",
                "verification_uri",
                issuer + "/activate",
                "expires_in",
                600,
                "interval",
                1));
    }

    private void tokenOfDeviceClient(RoutingContext request, MultiMap form) {
        String error = deviceErrors.poll();
        boolean isValid = form.contains("refresh_token")
                ? refreshTokens.remove(form.get("refresh_token"))
                : Map.of("code_challenge", Digests.text(form.get("code_verifier")))
                        .equals(codes.get(form.get("device_code")));
        if (error != null || !isValid) {
            refuse(request, 400, error == null ? "invalid_grant" : error, "");
        } else {
            issue(request, claims().put("aud", DEVICE_CLIENT).put("azp", DEVICE_CLIENT));
        }
    }

    private void userInfo(RoutingContext request) {
        JsonObject claims = userInfo;
        if (claims == null || !"Bearer opaque".equals(request.request().getHeader("Authorization"))) {
            request.response().setStatusCode(claims == null ? 503 : 401).end();
        } else {
            request.json(JsonObject.of("sub", "53b4c738").mergeIn(claims));
        }
    }

    private void token(RoutingContext request) {
        Consumer<RoutingContext> replacement = tokenEndpoint;
        if (replacement != null) {
            replacement.accept(request);
            return;
        }
        MultiMap form = request.request().formAttributes();
        String basic = Base64.getEncoder().encodeToString("qonnect:a%2Bb%25c".getBytes(StandardCharsets.UTF_8));
        String header = request.request().getHeader("Authorization");
        boolean isClient = takesSecretInForm
                ? header == null
                        && "qonnect".equals(form.get("client_id"))
                        && CLIENT_SECRET.equals(form.get("client_secret"))
                : ("Basic " + basic).equals(header) && !form.contains("client_secret");
        if (header == null && DEVICE_CLIENT.equals(form.get("client_id"))) {
            tokenOfDeviceClient(request, form);
        } else if (!isClient) {
            refuse(request, 401, "unauthorized_client", "Invalid client or Invalid client credentials");
        } else if (form.get("grant_type").equals("refresh_token")) {
            renewals.incrementAndGet();
            if (refreshTokens.remove(form.get("refresh_token"))) {
                issue(request, claims());
            } else {
                refuse(request, 400, "invalid_grant", "Maximum allowed refresh token reuse exceeded");
            }
        } else {
            Map<String, String> login = codes.remove(form.get("code"));
            if (login != null
                    && Digests.text(form.get("code_verifier")).equals(login.get("code_challenge"))
                    && form.get("redirect_uri").equals(login.get("redirect_uri"))) {
                issue(request, claims().put("nonce", login.get("nonce")));
            } else {
                refuse(request, 400, "invalid_grant", "Code not valid");
            }
        }
    }

    static void refuse(RoutingContext request, int status, String error, String description) {
        request.response().setStatusCode(status);
        request.json(JsonObject.of("error", error, "error_description", description));
    }

    private void issue(RoutingContext request, JsonObject claims) {
        changeClaims.accept(claims);
        String refreshToken = UUID.randomUUID() + "x".repeat(refreshTokenLength - 36);
        refreshTokens.add(refreshToken);
        JsonObject tokens = JsonObject.of(
                "access_token",
                "opaque",
                "expires_in",
                LIFETIME.toSeconds(),
                "refresh_token",
                refreshToken,
                "token_type",
                "Bearer",
                "id_token",
                sign(claims));
        changeTokens.accept(tokens);
        request.json(tokens);
    }

    JsonObject claims() {
        long now = fixture.now().getEpochSecond();
        return JsonObject.of(
                "iss",
                issuer,
                "aud",
                "qonnect",
                "azp",
                "qonnect",
                "sub",
                "53b4c738",
                "iat",
                now,
                "exp",
                now + LIFETIME.toSeconds(),
                "email",
                "developer@example.org",
                "email_verified",
                true,
                "groups",
                JsonArray.of("shop", "canteen"));
    }

    String sign(JsonObject claims) {
        return sign(claims, key);
    }

    /** Signs claims with the given key, but puts the id of the provider's key in the header. */
    String sign(JsonObject claims, PublicJsonWebKey signer) {
        JsonWebSignature token = new JsonWebSignature();
        token.setPayload(claims.encode());
        token.setAlgorithmHeaderValue("ES256");
        token.setKeyIdHeaderValue(key.getKeyId());
        token.setKey(signer.getPrivateKey());
        try {
            return token.getCompactSerialization();
        } catch (JoseException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
