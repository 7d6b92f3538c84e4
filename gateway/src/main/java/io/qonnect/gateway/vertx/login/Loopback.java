package io.qonnect.gateway.vertx.login;

import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes the names of this machine without asking DNS, whose answer others control. */
final class Loopback {
    private static final Pattern NAME = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    private Loopback() {}

    /** @param host as in a URL, with an IPv6 address in brackets */
    static boolean isName(String host) {
        return NAME.matcher(host).matches();
    }

    /** Parses an address whose traffic others cannot read: one with TLS, or one on this machine. */
    static Optional<URI> protectedUrl(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> url.getHost() != null && url.getPort() <= 65_535)
                    .filter(url -> "https".equals(url.getScheme())
                            || ("http".equals(url.getScheme()) && isName(url.getHost())));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    /** Whether the sender of a request has called the gateway by a name of this machine. */
    static boolean isHostOf(RoutingContext request) {
        HostAndPort host = request.request().authority();
        return host != null && isName(host.host());
    }
}
