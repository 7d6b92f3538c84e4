package io.qonnect.kb.application;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An address outside the application that a component should be close to, such as that of its broker.
 *
 * @param address {@code HOST:PORT} in lower case, with an IPv6 address in brackets. No cluster has such a name
 * @param maxLatency limit for the round trip from the component's cluster; null = none
 */
public record CalledAddress(String address, Edge.@Nullable Limit maxLatency) {
    private static final Pattern FORM =
            Pattern.compile("([a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?|\\[[0-9a-f:.]{2,45}]):([1-9][0-9]{0,4})");

    private static final int MAX_PORT = 65535;

    public static boolean isValid(String address) {
        return FORM.matcher(address).matches() && port(address) <= MAX_PORT;
    }

    public static String host(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    public static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
