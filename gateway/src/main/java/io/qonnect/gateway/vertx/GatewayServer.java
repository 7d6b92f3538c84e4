package io.qonnect.gateway.vertx;

import io.qonnect.gateway.api.OperationDispatcher;
import io.qonnect.gateway.model.FederationModel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The HTTP server of the API and the console. One event loop serves all connections; operations run on worker threads. */
public final class GatewayServer implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setWorkerPoolSize(4)
            .setInternalBlockingPoolSize(1)
            .setFileSystemOptions(
                    new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    private final Login login;
    private final InetSocketAddress address;
    private final GatewayLimits limits;
    private final InstantSource clock;

    /** The number of open connections. Accessed on the event loop only. */
    private int connections;

    /** Creates a server that does not listen yet. */
    public GatewayServer(
            InetSocketAddress address, GatewayLimits limits, Function<Vertx, Login> logins, InstantSource clock) {
        this.address = address;
        this.limits = limits;
        this.clock = clock;
        login = logins.apply(vertx);
    }

    /** Opens the port, and returns its number. */
    public int listen(FederationModel model, OperationDispatcher operations, CommandHandler commands)
            throws IOException {
        return listen(model, operations, commands, null);
    }

    /**
     * Opens the port, and returns its number.
     *
     * @param example the sentence by which sessions say that the federation is made up; null = it is not
     */
    public int listen(
            FederationModel model, OperationDispatcher operations, CommandHandler commands, @Nullable String example)
            throws IOException {
        CompletableFuture<Integer> port = new CompletableFuture<>();
        vertx.runOnContext(started -> Future.succeededFuture()
                .compose(none -> vertx.createHttpServer(options())
                        .connectionHandler(this::limitConnections)
                        .requestHandler(router(model, operations, commands, example))
                        .listen(address.getPort(), address.getAddress().getHostAddress()))
                .onComplete(server -> port.complete(server.actualPort()), port::completeExceptionally));
        try {
            return port.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException failed ? failed : new IOException(e.getCause());
        }
    }

    private static HttpServerOptions options() {
        return new HttpServerOptions()
                .setCompressionSupported(true)
                .setCompressionLevel(1)
                .setCompressionContentSizeThreshold(1024)
                .setHttp2ClearTextEnabled(false)
                .setMaxHeaderSize(GatewayLimits.HEADER_BYTES)
                .setIdleTimeout((int) GatewayLimits.IDLE_TIMEOUT.toSeconds());
    }

    private Router router(
            FederationModel model, OperationDispatcher operations, CommandHandler commands, @Nullable String example) {
        Router router = Router.router(vertx);
        new ApiRoutes(vertx, model, operations, commands, login, limits, clock, example).mount(router);
        ConsoleFileRoutes.mount(router);
        router.route().failureHandler(ReplySender::fail);
        List.of(400, 404)
                .forEach(status -> router.errorHandler(status, context -> ReplySender.unrouted(context, status)));
        return router;
    }

    private void limitConnections(HttpConnection connection) {
        connection.closeHandler(closed -> connections--);
        if (++connections > limits.connections()) {
            connection.close();
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
