package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the proxy for a gateway by {@code HTTPS_PROXY} and {@code NO_PROXY}, as curl and kubectl do. Java ignores these variables. */
final class ProxySelection {
    private static final int DEFAULT_PORT = 80;

    private ProxySelection() {}

    static Proxy of(GatewayAddress gateway, Map<String, String> environment) {
        String proxy = variable("HTTPS_PROXY", environment);
        if (proxy.isEmpty() || gateway.isLoopback() || isExempt(gateway.url(), variable("NO_PROXY", environment))) {
            return Proxy.NO_PROXY;
        }
        Matcher parts = Pattern.compile("(?:http://)?([\\w.-]+|\\[[0-9a-fA-F:]+])(?::([0-9]{1,5}))?/?")
                .matcher(proxy);
        int port = !parts.matches() ? -1 : parts.group(2) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(2));
        if (port < 0 || port > 65_535) {
            throw RequestFailed.usage(
                    "$HTTPS_PROXY must be http://HOST:PORT, without a password. To go without the proxy, add "
                            + gateway.url().getHost() + " to $NO_PROXY.");
        }
        return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(parts.group(1), port));
    }

    private static boolean isExempt(URI url, String exempt) {
        return Arrays.stream(exempt.toLowerCase(Locale.ROOT).split("[\\s,]+", 0))
                .map(entry -> entry.replaceFirst("^\\*?\\.", ""))
                .anyMatch(entry -> entry.equals("*")
                        || ("." + url.getHost()).endsWith("." + entry)
                        || ("." + url.getRawAuthority()).endsWith("." + entry));
    }

    private static String variable(String name, Map<String, String> environment) {
        return environment
                .getOrDefault(name, environment.getOrDefault(name.toLowerCase(Locale.ROOT), ""))
                .strip();
    }
}
