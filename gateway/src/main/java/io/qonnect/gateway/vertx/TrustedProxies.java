package io.qonnect.gateway.vertx;

import io.qonnect.kb.link.AddressRange;
import io.qonnect.kb.link.IpAddressParser;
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

    /** Matches an address in brackets or with a port, as some load balancers write it. */
    private static final Pattern WITH_PORT = Pattern.compile("\\[(.+)](?::[0-9]+)?|([0-9.]+):[0-9]+");

    private final List<AddressRange> ranges;

    private TrustedProxies(List<AddressRange> ranges) {
        this.ranges = ranges;
    }

    /** Parses a list in the {@link #FORM}; empty = an item is wrong. */
    public static Optional<TrustedProxies> parse(String text) {
        List<Optional<AddressRange>> ranges = Stream.of(text.split("[\\s,]+", 0))
                .map(AddressRange::parseRangeOrAddress)
                .toList();
        return ranges.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : Optional.of(new TrustedProxies(
                        ranges.stream().flatMap(Optional::stream).toList()));
    }

    /**
     * Returns the address of a request's client. Each proxy appends the address from which it got the request, so the
     * client is the last one that is no trusted proxy. Whatever stands before that is the client's own text.
     *
     * @param peer the address of the connection
     * @param forwardedFor the values of all headers {@code X-Forwarded-For}
     */
    String client(String peer, List<String> forwardedFor) {
        String client = peer;
        String[] hops = String.join(",", forwardedFor).split(",", -1);
        for (int hop = hops.length - 1; hop >= 0 && isTrusted(client); hop--) {
            Optional<String> sender = IpAddressParser.canonical(withoutPort(hops[hop].strip()));
            if (sender.isEmpty()) {
                break;
            }
            client = sender.get();
        }
        return client;
    }

    private boolean isTrusted(String address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    private static String withoutPort(String hop) {
        Matcher parts = WITH_PORT.matcher(hop);
        return parts.matches() ? Objects.requireNonNullElse(parts.group(1), parts.group(2)) : hop;
    }
}
