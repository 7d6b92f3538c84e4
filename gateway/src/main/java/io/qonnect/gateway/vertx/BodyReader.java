package io.qonnect.gateway.vertx;

import io.qonnect.gateway.api.ApiError;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;

/**
 * Reads the body of a request as bytes, within the limits on size and time. The body handler of Vert.x is not used,
 * because it has no time limit. It would also decode YAML from {@code curl --data-binary} as a form, since curl sends a
 * form content type by default.
 */
final class BodyReader {
    private BodyReader() {}

    /** Reads a request that was paused when it arrived. */
    static Future<byte[]> read(Vertx vertx, HttpServerRequest request) {
        return read(vertx, request, GatewayLimits.BODY_BYTES);
    }

    static Future<byte[]> read(Vertx vertx, HttpServerRequest request, int maxBytes) {
        String length = Objects.requireNonNullElse(request.getHeader(HttpHeaders.CONTENT_LENGTH), "0");
        if (!length.matches("[0-9]{1,9}") || Integer.parseInt(length) > maxBytes) {
            return Future.failedFuture(tooLarge(maxBytes));
        }
        if (request.isEnded()) {
            return Future.succeededFuture(new byte[0]);
        }
        Promise<byte[]> read = Promise.promise();
        Buffer body = Buffer.buffer();
        long timer = vertx.setTimer(
                GatewayLimits.BODY_TIMEOUT.toMillis(),
                id -> read.tryFail(new ApiError(
                        408, "The body did not arrive within " + GatewayLimits.BODY_TIMEOUT.toSeconds() + " s.")));
        request.handler(chunk -> {
                    if (body.length() + chunk.length() > maxBytes) {
                        read.tryFail(tooLarge(maxBytes));
                    } else if (!read.future().isComplete()) {
                        body.appendBuffer(chunk);
                    }
                })
                .exceptionHandler(broken -> read.tryFail(new ApiError(400, "The body broke off.")))
                .endHandler(end -> read.tryComplete(body.getBytes()))
                .resume();
        if ("100-continue".equalsIgnoreCase(request.getHeader(HttpHeaders.EXPECT))) {
            request.response().writeContinue();
        }
        return read.future().andThen(done -> vertx.cancelTimer(timer));
    }

    private static ApiError tooLarge(int maxBytes) {
        return new ApiError(413, "The body has more than " + maxBytes + " bytes. Split the application into several.");
    }
}
