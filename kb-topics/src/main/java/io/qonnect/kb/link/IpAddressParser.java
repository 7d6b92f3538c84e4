package io.qonnect.kb.link;

import inet.ipaddr.AddressStringParameters.RangeParameters;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import inet.ipaddr.IPAddressStringParameters;
import java.util.Optional;

/** Parses literal IP addresses in the forms that Kubernetes takes, without asking DNS. */
public final class IpAddressParser {
    private static final IPAddressStringParameters LITERAL = new IPAddressStringParameters.Builder()
            .allowEmpty(false)
            .allowAll(false)
            .allowSingleSegment(false)
            .allowPrefix(false)
            .allowPrefixOnly(false)
            .allowMask(false)
            .allow_inet_aton(false)
            .setRangeOptions(RangeParameters.NO_RANGE)
            .getIPv4AddressParametersBuilder()
            .allowLeadingZeros(false)
            .allowBinary(false)
            .getParentBuilder()
            .getIPv6AddressParametersBuilder()
            .allowZone(false)
            .allowBase85(false)
            .allowBinary(false)
            .getParentBuilder()
            .toParams();

    private IpAddressParser() {}

    /** Returns the address; empty = the text is no single IPv4 or IPv6 address. */
    static Optional<IPAddress> parse(String text) {
        return text.equals(text.strip())
                ? Optional.ofNullable(new IPAddressString(text, LITERAL).getAddress())
                : Optional.empty();
    }

    /**
     * Whether the text is an address at which another machine can be called: not an unspecified, loopback or link-local
     * one.
     */
    public static boolean isRemoteAddress(String text) {
        return parse(text)
                .filter(address -> !address.getSegment(0).isZero() && !address.isLoopback() && !address.isLinkLocal())
                .isPresent();
    }

    /** Returns the usual spelling of an address; empty = the text is no single address. */
    public static Optional<String> canonical(String text) {
        return parse(text).map(IPAddress::toCanonicalString);
    }
}
