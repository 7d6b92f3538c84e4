package io.qonnect.gateway.vertx;

import io.qonnect.gateway.hub.AdmissionReviewHandler;
import io.qonnect.gateway.hub.AuthorWebhookHandler;
import io.qonnect.gateway.hub.HubSettings;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the validating and the mutating webhook by TLS. It has its own threads, so that a busy console does not hold up {@code kubectl apply}. */
public final class WebhookServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookServer.class);

    /** The maximum size of a request body. An AdmissionReview holds the old and the new object, of up to 3 MiB each. */
    private static final int MAX_BODY_BYTES = 7 * 1024 * 1024;

    /**
     * The limit on concurrent requests, so that their bodies cannot fill the heap. Further requests get 503, and the
     * API server then stores the resource unchecked.
     */
    private static final int MAX_REQUESTS = 16;

    private static final Duration CERTIFICATE_CHECK = Duration.ofMinutes(1);

    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setWorkerPoolSize(1)
            .setInternalBlockingPoolSize(1)
            .setFileSystemOptions(
                    new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    private final HubSettings.Webhook settings;
    private final AdmissionReviewHandler handler;

    /** The number of requests in progress. Accessed on the event loop only. */
    private int requests;

    public WebhookServer(HubSettings.Webhook settings, AdmissionReviewHandler handler) {
        this.handler = handler;
        this.settings = settings;
    }

    /** Opens the port. A renewed certificate is reloaded within a minute. */
    public void listen() throws IOException {
        Router router = Router.router(vertx);
        router.route().handler(this::limitRequests);
        Map.<String, Reviewer>of("/validate", handler::answer, "/author", AuthorWebhookHandler::answer)
                .forEach((path, reviewer) -> router.post(path)
                        .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES))
                        .blockingHandler(context -> review(context, reviewer), false));
        router.route()
                .failureHandler(context -> context.response()
                        .setStatusCode(Math.max(400, context.statusCode()))
                        .end());
        HttpServer server = vertx.createHttpServer(new HttpServerOptions()
                        .setSsl(true)
                        .setKeyCertOptions(certificate())
                        .setIdleTimeout((int) GatewayLimits.IDLE_TIMEOUT.toSeconds()))
                .requestHandler(router);
        try {
            server.listen(
                            settings.address().getPort(),
                            settings.address().getAddress().getHostAddress())
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        }
        vertx.setPeriodic(
                CERTIFICATE_CHECK.toMillis(),
                timer -> vertx.executeBlocking(this::certificate)
                        .compose(read -> server.updateSSLOptions(new ServerSSLOptions().setKeyCertOptions(read)))
                        .onFailure(failure -> LOG.warn(
                                "The webhook's certificate cannot be read again, so the old one stays. why={}",
                                failure.toString())));
    }

    private PemKeyCertOptions certificate() throws IOException {
        return new PemKeyCertOptions()
                .setCertValue(Buffer.buffer(Files.readAllBytes(settings.tls().resolve("tls.crt"))))
                .setKeyValue(Buffer.buffer(Files.readAllBytes(settings.tls().resolve("tls.key"))));
    }

    private void limitRequests(RoutingContext context) {
        if (requests >= MAX_REQUESTS) {
            context.fail(503);
            return;
        }
        requests++;
        context.addEndHandler(ended -> vertx.runOnContext(later -> requests--));
        context.next();
    }

    /** Answers the body of an AdmissionReview. */
    private interface Reviewer {
        byte[] answer(byte[] review) throws IOException;
    }

    private static void review(RoutingContext context, Reviewer reviewer) {
        Buffer body = context.body().buffer();
        try {
            byte[] reply = reviewer.answer(body == null ? new byte[0] : body.getBytes());
            context.response().putHeader("Content-Type", "application/json").end(Buffer.buffer(reply));
        } catch (IOException e) {
            context.response()
                    .setStatusCode(400)
                    .putHeader("Content-Type", "text/plain")
                    .end("The body is no AdmissionReview.\n");
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
