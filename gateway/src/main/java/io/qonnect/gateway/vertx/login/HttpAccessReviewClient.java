package io.qonnect.gateway.vertx.login;

import io.qonnect.connections.LogThrottle;
import io.qonnect.gateway.kubernetes.AccessReviewClient;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends TokenReviews and SubjectAccessReviews to an API server, with the gateway's own service account. */
final class HttpAccessReviewClient implements AccessReviewClient {
    static final String URL = "QONNECT_GATEWAY_KUBERNETES_URL";
    static final String CA = "QONNECT_GATEWAY_KUBERNETES_CA";
    static final String TOKEN_FILE = "QONNECT_GATEWAY_KUBERNETES_TOKEN_FILE";
    static final String AUDIENCE = "QONNECT_GATEWAY_KUBERNETES_AUDIENCE";

    private static final Logger LOG = LoggerFactory.getLogger(HttpAccessReviewClient.class);
    private static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/";
    /**
     * How long the gateway's own service account token is cached. One minute is safe, because the kubelet renews a
     * pod's token several minutes before the token expires.
     */
    private static final Duration TOKEN_AGE = Duration.ofMinutes(1);

    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(20);
    private static final int CONNECTIONS = 8;

    private final URI server;
    private final HttpClient client;
    private final CachedResponse<String> ownToken;
    private final Optional<String> audience;
    private final LogThrottle warningThrottle = new LogThrottle();
    private final LoginLog refusals = new LoginLog();

    private HttpAccessReviewClient(
            URI server, HttpClient client, CachedResponse<String> ownToken, Optional<String> audience) {
        this.server = server;
        this.client = client;
        this.ownToken = ownToken;
        this.audience = audience;
    }

    static Optional<AccessReviewClient> connect(Vertx vertx, LoginSettings loginSettings, InstantSource clock) {
        LoginSettings settings = loginSettings.optional(URL).isPresent()
                ? loginSettings
                : loginSettings.withDefaults(inClusterDefaults(loginSettings));
        Optional<URI> server = settings.required(URL, "the address of the API server, since the gateway runs in no pod")
                .flatMap(text -> settings.url(URL));
        Optional<String> file = settings.required(
                        TOKEN_FILE,
                        "the path of a token with which the gateway may create TokenReviews and SubjectAccessReviews")
                .filter(path -> settings.fileText(TOKEN_FILE).isPresent());
        HttpClientOptions options = settings.clientOptions(CA);
        return server.flatMap(url -> file.map(path -> new HttpAccessReviewClient(
                url,
                vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(CONNECTIONS)),
                new CachedResponse<>(
                        vertx,
                        clock,
                        () -> vertx.fileSystem()
                                .readFile(path)
                                .map(text -> text.toString().strip())),
                settings.optional(AUDIENCE))));
    }

    /** Returns the settings that Kubernetes gives to every pod. */
    private static Map<String, String> inClusterDefaults(LoginSettings settings) {
        return settings.optional("KUBERNETES_SERVICE_HOST")
                .map(host -> Map.of(
                        URL,
                                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                                        + settings.optional("KUBERNETES_SERVICE_PORT")
                                                .orElse("443"),
                        CA, SERVICE_ACCOUNT + "ca.crt",
                        TOKEN_FILE, SERVICE_ACCOUNT + "token"))
                .orElse(Map.of());
    }

    @Override
    public CompletableFuture<Optional<Subject>> subjectOf(String token) {
        JsonObject spec = new JsonObject().put("token", token);
        audience.ifPresent(name -> spec.put("audiences", JsonArray.of(name)));
        return review("authentication.k8s.io/v1", "TokenReview", spec).thenApply(status -> {
            // Check the audience in the response: an authenticator that does not support audiences accepts a token for
            // any audience, and returns no audiences.
            boolean audienceMatches = audience.map(status.getJsonArray("audiences", new JsonArray())::contains)
                    .orElse(true);
            boolean authenticated = status.getBoolean("authenticated", false);
            if (authenticated && audienceMatches) {
                return Optional.of(subject(status.getJsonObject("user")));
            }
            String why = authenticated
                    ? "it lacks the audience " + audience.orElse("")
                    : status.getString("error", "the API server gives no reason");
            refusals.warn("A token was refused: " + why.replace(token, "***"));
            return Optional.empty();
        });
    }

    private static Subject subject(JsonObject user) {
        JsonObject extra = user.getJsonObject("extra", new JsonObject());
        return new Subject(
                user.getString("username"),
                user.getString("uid", ""),
                texts(user.getJsonArray("groups")),
                extra.fieldNames().stream()
                        .collect(Collectors.toMap(key -> key, key -> texts(extra.getJsonArray(key)))));
    }

    private static List<String> texts(@Nullable JsonArray array) {
        return array == null ? List.of() : array.stream().map(String::valueOf).toList();
    }

    @Override
    public CompletableFuture<Boolean> allows(Subject subject, Permission permission, String namespace) {
        JsonObject spec = new JsonObject()
                .put("user", subject.name())
                .put("uid", subject.uid())
                .put("groups", subject.groups())
                .put("extra", subject.extra())
                .put(
                        "resourceAttributes",
                        JsonObject.of(
                                "group",
                                Permission.GROUP,
                                "resource",
                                permission.resource(),
                                "verb",
                                permission.verb(),
                                "namespace",
                                namespace));
        return review("authorization.k8s.io/v1", "SubjectAccessReview", spec)
                .thenApply(status -> status.getBoolean("allowed", false));
    }

    /** Posts a TokenReview or SubjectAccessReview to the API server, and returns the {@code status} of the response. */
    private CompletableFuture<JsonObject> review(String apiVersion, String kind, JsonObject spec) {
        Buffer body = JsonObject.of("apiVersion", apiVersion, "kind", kind, "spec", spec)
                .toBuffer();
        return ownToken.get(TOKEN_AGE)
                .compose(token -> client.request(new RequestOptions()
                                .setMethod(HttpMethod.POST)
                                .setAbsoluteURI(
                                        server + "/apis/" + apiVersion + "/" + kind.toLowerCase(Locale.ROOT) + "s")
                                .setConnectTimeout(QUEUE_TIMEOUT.toMillis())
                                .putHeader("Authorization", "Bearer " + token)
                                .putHeader("Content-Type", "application/json"))
                        .compose(request -> request.send(body)
                                .compose(reply -> reply.body().map(text -> status(reply.statusCode(), text)))))
                .onFailure(this::warn)
                .toCompletionStage()
                .toCompletableFuture();
    }

    private synchronized void warn(Throwable failed) {
        if (warningThrottle.isDue(failed.getClass().getName(), System.nanoTime())) {
            LOG.warn(
                    "The API server makes no reviews, so users cannot log in url={} cause={}",
                    server,
                    failed.toString());
        }
    }

    private static JsonObject status(int code, Buffer reply) {
        if (code == 401 || code == 403) {
            throw new IllegalStateException("it refuses the gateway's own token with " + code
                    + ". Bind the gateway's service account to the ClusterRole system:auth-delegator");
        }
        if (code / 100 != 2) {
            throw new IllegalStateException("it answers with " + code);
        }
        return reply.toJsonObject().getJsonObject("status", new JsonObject());
    }
}
