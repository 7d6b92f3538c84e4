package io.qonnect.kb.link;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A range of IP addresses.
 *
 * @param text as Kubernetes writes it, such as {@code 10.42.0.0/24}
 * @param bits the address family, followed by the common leading bits of the addresses as binary digits
 */
public record AddressRange(String text, String bits) {
    private static final int MAX_PREFIX_LENGTH = 128;
    private static final String BYTE = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";

    /** Matches a CIDR range with a literal IP address, so that the JDK parses the address without a DNS lookup. */
    private static final Pattern RANGE =
            Pattern.compile("(" + BYTE + "(?:\\." + BYTE + "){3}|\\p{XDigit}*:[\\p{XDigit}:]+)/(0|[1-9]\\d{0,2})");

    /** Parses a range; empty = the text is not a valid range. */
    public static Optional<AddressRange> parse(String text) {
        Matcher parts = RANGE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String type = Endpoint.family(parts.group(1));
        byte[] address;
        try {
            address = InetAddress.getByName(parts.group(1)).getAddress();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
        int width = address.length * Byte.SIZE;
        int length = Integer.parseInt(parts.group(2));
        String bits = new BigInteger(1, address).setBit(width).toString(2).substring(1);
        return length > width
                ? Optional.empty()
                : Optional.of(new AddressRange(text, type + bits.substring(0, length)));
    }

    public boolean overlaps(AddressRange other) {
        return bits.startsWith(other.bits) || other.bits.startsWith(bits);
    }

    /**
     * Returns the CIDR ranges of each IP family that the given ranges cover completely. For example, {@code 0.0.0.0/1}
     * and {@code 128.0.0.0/1} together cover all of IPv4, so as a source filter they would admit everybody.
     */
    public static List<String> coveringAFamily(Collection<String> texts) {
        return texts.stream()
                .flatMap(text -> parse(text).stream())
                .collect(Collectors.groupingBy(range -> range.text.contains(":")))
                .values()
                .stream()
                .filter(AddressRange::coverEverything)
                .flatMap(List::stream)
                .map(AddressRange::text)
                .toList();
    }

    private static boolean coverEverything(List<AddressRange> ofOneFamily) {
        BigInteger everything = BigInteger.ONE.shiftLeft(MAX_PREFIX_LENGTH);
        BigInteger covered = BigInteger.ZERO;
        AddressRange counted = null;
        // in this order, a range comes right before the ranges that it contains
        for (AddressRange range : ofOneFamily.stream()
                .sorted(Comparator.comparing(AddressRange::bits))
                .toList()) {
            if (counted == null || !counted.overlaps(range)) {
                counted = range;
                covered = covered.add(everything.shiftRight(range.prefixLength()));
            }
        }
        return covered.equals(everything);
    }

    private int prefixLength() {
        return Integer.parseInt(text.substring(text.indexOf('/') + 1));
    }
}
