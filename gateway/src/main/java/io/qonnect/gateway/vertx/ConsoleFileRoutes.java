package io.qonnect.gateway.vertx;

import io.qonnect.gateway.console.Asset;
import io.qonnect.gateway.console.ConsoleBundle;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.regex.Pattern;

/** Serves the console from memory. Its files hold no data of the federation, so they need no login. */
public final class ConsoleFileRoutes {
    private static final ConsoleBundle BUNDLE = ConsoleBundle.read();

    private static final Pattern NO_PAGE = Pattern.compile("/(api|auth)(/.*)?|/favicon\\.ico");
    private static final Pattern GZIP = Pattern.compile("\\bgzip\\b(?! *; *q=0(\\.0*)? *(,|$))");
    private static final String FOREVER = "public, max-age=31536000, immutable";
    private static final String REVALIDATE = "no-cache";

    private ConsoleFileRoutes() {}

    /**
     * Adds the routes for the console's files. Every other GET outside {@code /api/} and {@code /auth/} returns the
     * console's page.
     */
    public static void mount(Router router) {
        router.route().handler(ConsoleFileRoutes::serve);
    }

    private static void serve(RoutingContext request) {
        String path = request.normalizedPath();
        HttpMethod method = request.request().method();
        boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
        if (!reads || NO_PAGE.matcher(path).matches()) {
            request.next();
        } else if (!path.startsWith(ConsoleBundle.ASSETS)) {
            send(request, BUNDLE.page(), REVALIDATE);
        } else {
            // During an upgrade, a page served by one replica may request its files from a replica of another version.
            // Such a request gets this replica's file, which the browser must not cache.
            Optional<Asset> asset = BUNDLE.asset(path);
            String caching = path.startsWith(BUNDLE.prefix()) ? FOREVER : "no-store";
            asset.ifPresentOrElse(found -> send(request, found, caching), request::next);
        }
    }

    private static void send(RoutingContext request, Asset asset, String caching) {
        String encodings = request.request().getHeader(HttpHeaders.ACCEPT_ENCODING);
        boolean gzip = encodings != null && GZIP.matcher(encodings).find();
        String tag = "W/\"" + BUNDLE.version() + "\"";
        HttpServerResponse response = request.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, asset.type())
                .putHeader(HttpHeaders.CACHE_CONTROL, caching)
                .putHeader(HttpHeaders.VARY, "Accept-Encoding")
                .putHeader(HttpHeaders.ETAG, tag)
                .putHeader("Content-Security-Policy", BUNDLE.contentPolicy())
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Referrer-Policy", "no-referrer")
                .putHeader("Cross-Origin-Opener-Policy", "same-origin")
                .putHeader("Cross-Origin-Resource-Policy", "same-origin");
        if (tag.equals(request.request().getHeader(HttpHeaders.IF_NONE_MATCH))) {
            response.setStatusCode(304).end();
        } else if (gzip) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip").end(Buffer.buffer(asset.gzipped()));
        } else {
            response.end(asset.text());
        }
    }
}
