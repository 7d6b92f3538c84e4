package io.qonnect.planner.connectivity.driver;

import java.util.regex.Pattern;

/** Checks IP addresses by their text, without asking DNS. */
public final class IpAddressCheck {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");
    private static final Pattern IPV6 = Pattern.compile("(?i)[0-9a-f]{1,4}(:[0-9a-f]{0,4}){2,7}");

    /** Unspecified, loopback and link-local addresses, which would lead to the caller's own machine. */
    private static final Pattern OWN = Pattern.compile("(?i)(0\\.|127\\.|169\\.254\\.|0+:|fe[89ab][0-9a-f]:).*");

    private IpAddressCheck() {}

    /** Whether the text is an IPv4 or IPv6 address other than an unspecified, loopback or link-local one. */
    public static boolean isUsable(String text) {
        return (IPV4.matcher(text).matches() || IPV6.matcher(text).matches())
                && !OWN.matcher(text).matches();
    }
}
