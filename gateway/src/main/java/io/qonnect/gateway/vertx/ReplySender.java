package io.qonnect.gateway.vertx;

import io.qonnect.gateway.api.ApiDescription;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.api.ApiReply;
import io.qonnect.kb.problem.SafeText;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends HTTP responses, and turns every failure into an RFC 9457 problem details response. */
final class ReplySender {
    private static final Logger LOG = LoggerFactory.getLogger(ReplySender.class);

    private ReplySender() {}

    static void send(RoutingContext context, ApiReply reply) {
        HttpServerResponse response = context.response();
        if (response.closed() || response.headWritten()) {
            return;
        }
        reply.headers().forEach(response::putHeader);
        response.setStatusCode(reply.status())
                .putHeader(HttpHeaders.CONTENT_TYPE, reply.mediaType())
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .end(reply.body());
        dropUnreadBody(context);
    }

    /** Sets the headers of a reply that is sent in pieces, which neither this server nor a proxy may hold back to compress or buffer them. */
    static void beginStream(HttpServerResponse response, String mediaType) {
        response.setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, mediaType)
                .putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store, no-transform")
                .putHeader("X-Accel-Buffering", "no");
    }

    /** Discards the rest of a refused request body, so that the client can finish sending and then read the error. */
    private static void dropUnreadBody(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (!request.isEnded()) {
            long timer = context.vertx()
                    .setTimer(
                            GatewayLimits.BODY_TIMEOUT.toMillis(),
                            id -> request.connection().close());
            request.handler(dropped -> {})
                    .endHandler(end -> context.vertx().cancelTimer(timer))
                    .resume();
        }
    }

    /** Answers a request that a handler or the router has failed. */
    static void fail(RoutingContext context) {
        send(context, error(context).reply());
    }

    /** Answers a request that matches no route. */
    static void unrouted(RoutingContext context, int status) {
        send(context, unknownRequest(status).reply());
    }

    private static ApiError unknownRequest(int status) {
        return new ApiError(
                status, "The request is not one of this API; " + ApiDescription.ROOT + "/openapi.yaml lists them.");
    }

    private static ApiError error(RoutingContext context) {
        Throwable failure = context.failure();
        if (failure instanceof ApiError error) {
            return error;
        }
        if (failure instanceof HttpException refused && refused.getPayload() != null) {
            return new ApiError(refused.getStatusCode(), refused.getPayload());
        }
        int status = context.statusCode();
        if (status >= 400 && status < 500) {
            return unknownRequest(status);
        }
        LOG.error(
                "A request failed. method={} path={}",
                context.request().method(),
                SafeText.quoted(String.valueOf(context.request().path())),
                failure);
        return new ApiError(500, "The gateway failed, which is a bug. Its log has the details.");
    }
}
