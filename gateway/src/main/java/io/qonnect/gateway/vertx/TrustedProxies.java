package io.qonnect.gateway.vertx;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The proxies whose header {@code X-Forwarded-For} is believed. Any other sender could write any address into it. */
public final class TrustedProxies {
    public static final TrustedProxies NONE = new TrustedProxies(List.of());
    public static final String FORM = "IP addresses or ranges such as 10.244.0.0/16, separated by commas";

    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(?:\\." + OCTET + "){3}");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]{1,43}");
    private static final Pattern RANGE = Pattern.compile("([^/]+)(?:/([0-9]{1,3}))?");
    /** Matches an address in brackets or with a port, as some load balancers write it. */
    private static final Pattern WITH_PORT = Pattern.compile("\\[(.+)](?::[0-9]+)?|([0-9.]+):[0-9]+");

    private record Range(InetAddress network, int prefixLength) {
        boolean contains(InetAddress address) {
            int bytes = network.getAddress().length;
            return address.getAddress().length == bytes
                    && new BigInteger(1, address.getAddress())
                                    .xor(new BigInteger(1, network.getAddress()))
                                    .bitLength()
                            <= 8 * bytes - prefixLength;
        }
    }

    private final List<Range> ranges;

    private TrustedProxies(List<Range> ranges) {
        this.ranges = ranges;
    }

    /** Parses a list in the {@link #FORM}; empty = an item is wrong. */
    public static Optional<TrustedProxies> parse(String text) {
        List<Optional<Range>> ranges =
                Stream.of(text.split("[\\s,]+", 0)).map(TrustedProxies::range).toList();
        return ranges.contains(Optional.<Range>empty())
                ? Optional.empty()
                : Optional.of(new TrustedProxies(
                        ranges.stream().flatMap(Optional::stream).toList()));
    }

    private static Optional<Range> range(String text) {
        Matcher parts = RANGE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return literal(parts.group(1)).flatMap(network -> {
            int bits = 8 * network.getAddress().length;
            int prefixLength = parts.group(2) == null ? bits : Integer.parseInt(parts.group(2));
            return prefixLength <= bits ? Optional.of(new Range(network, prefixLength)) : Optional.empty();
        });
    }

    /**
     * Returns the address of a request's client. Each proxy appends the address from which it got the request, so the
     * client is the last one that is no trusted proxy. Whatever stands before that is the client's own text.
     *
     * @param peer the address of the connection
     * @param forwardedFor the values of all headers {@code X-Forwarded-For}
     */
    String client(String peer, List<String> forwardedFor) {
        Optional<InetAddress> client = literal(peer);
        if (client.filter(this::isTrusted).isEmpty()) {
            return peer;
        }
        String[] hops = String.join(",", forwardedFor).split(",", -1);
        for (int hop = hops.length - 1; hop >= 0 && isTrusted(client.get()); hop--) {
            Optional<InetAddress> sender = literal(withoutPort(hops[hop].strip()));
            if (sender.isEmpty()) {
                break;
            }
            client = sender;
        }
        return client.get().getHostAddress();
    }

    private boolean isTrusted(InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    private static String withoutPort(String hop) {
        Matcher parts = WITH_PORT.matcher(hop);
        return parts.matches() ? Objects.requireNonNullElse(parts.group(1), parts.group(2)) : hop;
    }

    /** Parses an IP address. No text reaches DNS, because Java takes a text in brackets only for an IPv6 address. */
    private static Optional<InetAddress> literal(String text) {
        try {
            if (IPV4.matcher(text).matches()) {
                return Optional.of(InetAddress.getByName(text));
            }
            return IPV6.matcher(text).matches()
                    ? Optional.of(InetAddress.getByName("[" + text + "]"))
                    : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
