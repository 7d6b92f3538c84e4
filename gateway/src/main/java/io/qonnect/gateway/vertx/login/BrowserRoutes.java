package io.qonnect.gateway.vertx.login;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.HttpException;
import java.util.function.Function;

/** The routes and checks for browsers that all logins share. */
final class BrowserRoutes {
    /**
     * The header that protects against cross-site request forgery. A page of another origin cannot send this header,
     * because the gateway answers no CORS preflight.
     */
    static final String REQUEST_HEADER = "X-Qonnect-Request";

    private static final int MAX_BODY_BYTES = 16 * 1024;

    private BrowserRoutes() {}

    /** Adds the guard against cross-site request forgery, and the logout route. */
    static void mount(Router router, BrowserCookie cookie) {
        mount(router, cookie, request -> Future.succeededFuture());
    }

    /**
     * Adds the guard against cross-site request forgery, and a logout route that runs {@code beforeLogout} first.
     *
     * @param beforeLogout ends the session outside the gateway; the cookie is removed even if this step fails
     */
    static void mount(Router router, BrowserCookie cookie, Function<RoutingContext, Future<Void>> beforeLogout) {
        router.route().handler(request -> {
            HttpMethod method = request.request().method();
            boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
            boolean logsIn = request.normalizedPath().startsWith("/auth/");
            if (logsIn) {
                request.response().putHeader("Cache-Control", "no-store");
            }
            if (reads
                    || request.request().headers().contains(REQUEST_HEADER)
                    || (!logsIn && cookie.read(request).isEmpty())) {
                request.next();
            } else {
                request.fail(new HttpException(
                        403, "The request may come from another site. Send the header " + REQUEST_HEADER + ": 1."));
            }
        });
        router.post("/auth/logout").handler(request -> {
            beforeLogout.apply(request).onComplete(done -> {
                cookie.remove(request);
                request.response().setStatusCode(204).end();
            });
        });
    }

    /** Adds the route at which a browser trades a token for a cookie. */
    static void mountToken(Router router, BrowserCookie cookie, Function<String, Future<Boolean>> isValid) {
        router.post("/auth/token")
                .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES))
                .handler(request -> {
                    String origin = request.request().getHeader("Origin");
                    if (origin != null && LoopbackHosts.protectedUrl(origin).isEmpty()) {
                        throw new HttpException(
                                400,
                                "The browser keeps a login only with TLS or on loopback. Open the console with https://.");
                    }
                    String token = token(request);
                    boolean fits = BearerToken.isWellFormed(token) && token.length() <= BrowserCookie.MAX_VALUE_LENGTH;
                    (fits ? isValid.apply(token) : Future.succeededFuture(false))
                            .onFailure(failed -> request.fail(unavailable(failed)))
                            .onSuccess(valid -> {
                                if (valid) {
                                    cookie.write(request, token);
                                    request.response().setStatusCode(204).end();
                                } else {
                                    request.fail(new HttpException(401, "The token is wrong or has expired."));
                                }
                            });
                });
    }

    /** Returns the error for a login that failed because the identity service did not answer. */
    static HttpException unavailable(Throwable cause) {
        return new HttpException(
                503,
                "The service that checks logins does not answer. Try again; the gateway's log has the cause.",
                cause);
    }

    private static String token(RoutingContext request) {
        String expected = "The body must be JSON like {\"token\": \"...\"}.";
        Buffer body = request.body().buffer();
        try {
            if (body != null
                    && Json.decodeValue(body) instanceof JsonObject json
                    && json.getValue("token") instanceof String token) {
                return token.strip();
            }
        } catch (DecodeException malformed) {
            // the cause is omitted, because its message quotes the body
            throw new HttpException(400, expected);
        }
        throw new HttpException(400, expected);
    }
}
