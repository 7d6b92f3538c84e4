package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.api.OperationDispatcher;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.vertx.CommandHandler;
import io.qonnect.gateway.vertx.GatewayLimits;
import io.qonnect.gateway.vertx.GatewayServer;
import io.qonnect.gateway.vertx.Login;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.HttpException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs logins on loopback, each in front of the route {@code /user}, with a clock that tests move. */
abstract class LoginFixture {
    static final String SECRET = "0123456789abcdef0123456789abcdef";

    final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    final Map<String, String> environment = new HashMap<>();
    final HttpClient client = vertx.createHttpClient();
    final GatewayModels models = GatewayModels.empty(false);

    /** Answers the commands that the gateways get. */
    volatile CommandHandler commands = (request, user, rightsIn, out, err) -> {
        PrintWriter printer = new PrintWriter(out);
        printer.print(user.name() + ": " + text(user.rights()));
        return 0;
    };

    private final List<GatewayServer> gateways = new ArrayList<>();
    private final AtomicReference<Instant> now =
            new AtomicReference<>(Instant.now().truncatedTo(ChronoUnit.SECONDS));

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        gateways.forEach(GatewayServer::close);
        vertx.close().await();
    }

    Instant now() {
        return Objects.requireNonNull(now.get());
    }

    void pass(Duration time) {
        now.updateAndGet(before -> before.plus(time));
    }

    String file(String name, String text) {
        try {
            return Files.writeString(folder.resolve(name), text).toString();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    List<String> problems(boolean loopback) {
        List<String> problems = new ArrayList<>();
        LoginFactory.of(vertx, environment, loopback, problems);
        return problems;
    }

    /** Starts a replica with the present environment, and returns its port. */
    int replica() {
        List<String> problems = new ArrayList<>();
        Login login = LoginFactory.of(vertx, new LoginSettings(Map.copyOf(environment), problems), true, this::now);
        assertThat(problems).isEmpty();
        Router router = Router.router(vertx);
        login.mount(router);
        router.route("/user")
                .handler(request -> login.user(request, Set.of("shop", "bank"))
                        .onFailure(failed -> request.fail(503))
                        .onSuccess(user -> user.ifPresentOrElse(
                                found -> request.response().end(found.name() + ": " + text(found.rights())),
                                () -> request.fail(new HttpException(
                                        401, login.refusal(request).orElse(""))))));
        router.route()
                .failureHandler(request -> request.response()
                        .setStatusCode(request.statusCode())
                        .end(
                                request.failure() instanceof HttpException refusal
                                        ? refusal.getPayload()
                                        : String.valueOf(request.failure())));
        return serve(router);
    }

    /**
     * Starts a gateway of an empty federation with the present environment, and returns its port.
     *
     * @param port 0 = any
     */
    int gateway(int port, GatewayLimits limits) throws IOException {
        List<String> problems = new ArrayList<>();
        GatewayServer server = new GatewayServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                limits,
                own -> LoginFactory.of(own, new LoginSettings(Map.copyOf(environment), problems), true, this::now),
                this::now);
        gateways.add(server);
        assertThat(problems).isEmpty();

        models.present().caughtUp(now());
        UserChangeWriter noWriter = (UserChangeWriter) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {UserChangeWriter.class}, (proxy, method, arguments) -> {
                    throw new AssertionError("A login must not write: " + method);
                });
        return server.listen(
                models.present(),
                new OperationDispatcher(models, noWriter),
                (request, user, rightsIn, out, err) -> commands.run(request, user, rightsIn, out, err));
    }

    private static String text(Rights rights) {
        return "view " + text(rights.view()) + ", change " + text(rights.change())
                + (rights.operate() ? ", operate" : "");
    }

    private static String text(NamespaceSet namespaces) {
        return namespaces.all() ? "all" : new TreeSet<>(namespaces.names()).toString();
    }

    int serve(Router router) {
        return vertx.createHttpServer(new HttpServerOptions().setMaxHeaderSize(32 * 1024))
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }
}
