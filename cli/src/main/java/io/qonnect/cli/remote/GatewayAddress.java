package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.name.HostAndPort;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;

/**
 * The address of a gateway, to which a token may be sent: it has TLS, or is on this machine.
 *
 * @param url scheme, host and port
 */
public record GatewayAddress(URI url) {
    private static final int MAX_LENGTH = 2_000;

    /**
     * Parses an address, in which {@code https://} may be left out. A refusal does not quote the text, which may hold a token.
     *
     * @param source names the text in a refusal
     */
    public static GatewayAddress parse(String text, String source) {
        URI url = syntax(text.strip())
                .orElseThrow(() -> RequestFailed.usage(
                        source + " is no address of a gateway. Write one such as https://qonnect.example.org."));
        if (url.getRawUserInfo() != null
                || url.getRawQuery() != null
                || !url.getRawPath().matches("/?")) {
            throw RequestFailed.usage(
                    source
                            + " has a user, a path or a query. Give only the gateway's host and port, such as https://qonnect.example.org.");
        }
        GatewayAddress address = new GatewayAddress(
                URI.create((url.getScheme() + "://" + url.getRawAuthority()).toLowerCase(Locale.ROOT)));
        if (!address.hasTls() && !address.isLoopback()) {
            throw RequestFailed.usage(
                    source
                            + " begins with http://, so others could read your token. Use https://, or reach the gateway at 127.0.0.1 with `kubectl port-forward`.");
        }
        return address;
    }

    private static Optional<URI> syntax(String text) {
        try {
            return text.length() > MAX_LENGTH
                    ? Optional.empty()
                    : Optional.of(new URI(text.contains("://") ? text : "https://" + text))
                            .filter(url -> url.getHost() != null
                                    && url.getPort() <= 65_535
                                    && url.getScheme().matches("(?i)https?"));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    boolean hasTls() {
        return url.getScheme().equals("https");
    }

    boolean isLoopback() {
        return HostAndPort.isLoopback(url.getHost());
    }

    /** Returns the name of the context that a login gets unless the user names one. */
    public String contextName() {
        return url.getRawAuthority().replaceAll("[^a-z0-9.-]+", "-").replaceFirst("^-+", "");
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
