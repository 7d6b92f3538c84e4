package io.qonnect.gateway.vertx.login;

import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * Recognizes loopback host names and addresses without a DNS lookup, because an attacker could control the DNS
 * response.
 */
final class LoopbackHosts {
    private LoopbackHosts() {}

    /**
     * Whether a host is a loopback name or address.
     *
     * @param host as in a URL, with an IPv6 address in brackets
     */
    static boolean isLoopbackHost(String host) {
        return io.qonnect.kb.name.HostAndPort.isLoopback(host);
    }

    /**
     * Parses a URL, and accepts it only if it uses TLS or points to this machine, so that nobody else can read the
     * traffic.
     */
    static Optional<URI> protectedUrl(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> url.getHost() != null && url.getPort() <= 65_535)
                    .filter(url -> "https".equals(url.getScheme())
                            || ("http".equals(url.getScheme()) && isLoopbackHost(url.getHost())));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    /** Whether a request addresses the gateway by a loopback name. */
    static boolean hasLoopbackHost(RoutingContext request) {
        HostAndPort host = request.request().authority();
        return host != null && isLoopbackHost(host.host());
    }
}
