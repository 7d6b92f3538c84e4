package io.qonnect.gateway.vertx.login;

import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value that a browser stores for the gateway, and that scripts cannot read. Browsers drop a cookie of more than
 * 4,096 bytes, so a long value is split over several cookies.
 */
final class BrowserCookie {
    private static final int PART_LENGTH = 3800;
    private static final int PARTS = 3;
    static final int MAX_VALUE_LENGTH = PART_LENGTH * PARTS;

    private final String name;
    private final boolean https;
    private final @Nullable Duration lifetime;

    /**
     * Creates a cookie with the given name.
     *
     * @param https whether to mark the cookie Secure for loopback hosts too; for all other hosts it is always Secure
     * @param lifetime null = until the browser is closed
     */
    BrowserCookie(String name, boolean https, @Nullable Duration lifetime) {
        this.name = name;
        this.https = https;
        this.lifetime = lifetime;
    }

    static BrowserCookie session(boolean https) {
        return new BrowserCookie("qonnect", https, null);
    }

    Optional<String> read(RoutingContext request) {
        StringBuilder value = new StringBuilder();
        for (int part = 0; part < PARTS; part++) {
            Cookie cookie = request.request().getCookie(name(request, part));
            if (cookie != null) {
                value.append(cookie.getValue());
            }
        }
        return Optional.of(value.toString()).filter(text -> !text.isEmpty());
    }

    /** Replaces the value. The reply's headers must not have been sent. */
    void write(RoutingContext request, String value) {
        if (value.length() > MAX_VALUE_LENGTH) {
            throw new IllegalArgumentException(
                    "A cookie of " + value.length() + " characters is more than browsers keep");
        }
        for (int part = 0; part < PARTS; part++) {
            int from = Math.min(value.length(), part * PART_LENGTH);
            String text = value.substring(from, Math.min(value.length(), from + PART_LENGTH));
            if (text.isEmpty() && request.request().getCookie(name(request, part)) == null) {
                continue;
            }
            // SameSite is Lax and not Strict, because the browser must send the cookie when the OpenID provider
            // redirects the user back to the gateway.
            Cookie cookie = Cookie.cookie(name(request, part), text)
                    .setPath("/")
                    .setHttpOnly(true)
                    .setSecure(isSecure(request))
                    .setSameSite(CookieSameSite.LAX);
            if (text.isEmpty()) {
                cookie.setMaxAge(0);
            } else if (lifetime != null) {
                cookie.setMaxAge(lifetime.toSeconds());
            }
            request.response().addCookie(cookie);
        }
    }

    void remove(RoutingContext request) {
        write(request, "");
    }

    private boolean isSecure(RoutingContext request) {
        return https || !LoopbackHosts.hasLoopbackHost(request);
    }

    /**
     * Returns the name of one part of the cookie. Browsers send a cookie to every port of a host, so a port in the name
     * distinguishes the gateways on one machine.
     */
    private String name(RoutingContext request, int part) {
        HostAndPort host = request.request().authority();
        String port = host == null || host.port() < 0 ? "" : "-" + host.port();
        // The __Host- prefix makes browsers reject this cookie if another subdomain or a page without TLS tries to set
        // it.
        return (isSecure(request) ? "__Host-" + name : name + port) + (part == 0 ? "" : "." + part);
    }
}
