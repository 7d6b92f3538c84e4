package io.qonnect.kb.name;

import java.util.regex.Pattern;

/**
 * Parses addresses of the form {@code HOST:PORT}, in lower case and with an IPv6 address in brackets. Such an address
 * can never be mistaken for the name of a cluster or component.
 */
public final class HostAndPort {
    private static final Pattern FORM =
            Pattern.compile("([a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?|\\[[0-9a-f:.]{2,45}]):([1-9][0-9]{0,4})");

    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    private static final int MAX_PORT = 65535;

    private HostAndPort() {}

    public static boolean is(String address) {
        return FORM.matcher(address).matches() && port(address) <= MAX_PORT;
    }

    /**
     * Whether a host is this machine. No DNS lookup is made, because somebody else could control its answer.
     *
     * @param host as in a URL, with an IPv6 address in brackets
     */
    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    public static String host(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    public static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
