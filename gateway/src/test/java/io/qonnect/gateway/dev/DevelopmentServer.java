package io.qonnect.gateway.dev;

import io.qonnect.gateway.console.ConsoleBundle;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.Scene;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Serves the console on recorded data, for people who work on it. {@code gateway/dev} starts this server with the
 * console's sources on the class path. The first label of the host name selects a {@link Scene}.
 */
public final class DevelopmentServer implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String SCRIPT = "/dev/reload.js";

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(100));
    private final Map<Scene, RecordedGateway> gateways = new ConcurrentHashMap<>();
    private final Supplier<ConsoleBundle> sources;
    private final int port;

    /** The files of the page that was served last. */
    private volatile ConsoleBundle bundle;

    /**
     * Starts the server.
     *
     * @param port 0 = any free port
     * @param sources reads the console's files anew
     */
    DevelopmentServer(int port, Supplier<ConsoleBundle> sources) {
        this.sources = sources;
        bundle = sources.get();
        Router router = Router.router(vertx);
        router.route("/api/*").handler(this::forward);
        router.get(SCRIPT).blockingHandler(request -> send(request, "text/javascript", reloadScript()));
        router.get("/dev/version")
                .blockingHandler(
                        request -> send(request, "text/plain", sources.get().version()));
        router.get(ConsoleBundle.ASSETS + "*").handler(this::serveAsset);
        router.get().blockingHandler(this::servePage);
        router.route()
                .failureHandler(request -> request.response()
                        .setStatusCode(500)
                        .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain")
                        .end(String.valueOf(request.failure())));
        this.port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(port, LOOPBACK)
                .await()
                .actualPort();
    }

    /** Starts the server on the port that the only argument names, or on a free one, and prints its addresses. */
    public static void main(String[] args) {
        int port = new DevelopmentServer(args.length == 0 ? 0 : Integer.parseInt(args[0]), ConsoleBundle::read).port();
        for (Scene scene : Scene.values()) {
            System.out.printf("%-42s %s%n", "http://" + scene.label() + ".localhost:" + port, scene.description());
        }
        System.out.println("A page reloads when you save a file of the console. Press Ctrl-C to stop.");
    }

    int port() {
        return port;
    }

    private RecordedGateway gatewayFor(HttpServerRequest request) {
        Scene scene = Arrays.stream(Scene.values())
                .filter(candidate -> request.authority().host().startsWith(candidate.label() + "."))
                .findFirst()
                .orElse(Scene.REST);
        return gateways.computeIfAbsent(scene, Scene::start);
    }

    /** Passes a request of the API on to the scene's gateway, as a user with all rights. */
    private void forward(RoutingContext context) {
        HttpServerRequest request = context.request().pause();
        vertx.executeBlocking(() -> gatewayFor(request).port())
                .compose(gateway -> client.request(request.method(), gateway, LOOPBACK, request.uri()))
                .compose(forwarded -> {
                    forwarded.headers().setAll(request.headers()).set(HttpHeaders.AUTHORIZATION, "Bearer admin");
                    context.response()
                            .closeHandler(closed -> forwarded.connection().close());
                    return request.resume().body().compose(forwarded::send);
                })
                .compose(reply -> {
                    context.response()
                            .setStatusCode(reply.statusCode())
                            .headers()
                            .setAll(reply.headers());
                    return context.response().send(reply);
                })
                .onFailure(failure -> {
                    if (!context.response().headWritten()) {
                        context.fail(failure);
                    }
                });
    }

    private void servePage(RoutingContext request) {
        bundle = sources.get();
        String script = "<script src=\"%s\" data-version=\"%s\" data-now=\"%d\"></script>\n"
                .formatted(
                        SCRIPT,
                        bundle.version(),
                        gatewayFor(request.request()).now().toEpochMilli());
        request.response().putHeader("Content-Security-Policy", bundle.contentPolicy());
        send(request, bundle.page().type(), bundle.page().text().replace("</head>", script + "</head>"));
    }

    private void serveAsset(RoutingContext request) {
        bundle.asset(request.normalizedPath())
                .ifPresentOrElse(
                        asset -> send(request, asset.type(), asset.text()),
                        () -> request.response().setStatusCode(404).end());
    }

    private static void send(RoutingContext request, String type, String text) {
        request.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, type)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(text);
    }

    private static String reloadScript() {
        try (InputStream in = Objects.requireNonNull(DevelopmentServer.class.getResourceAsStream(SCRIPT))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        vertx.close().await();
        gateways.values().forEach(RecordedGateway::close);
    }
}
