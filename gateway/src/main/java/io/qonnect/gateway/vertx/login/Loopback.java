package io.qonnect.gateway.vertx.login;

import java.util.regex.Pattern;

/** Recognizes the names of this machine without asking DNS, whose answer others control. */
final class Loopback {
    private static final Pattern NAME = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    private Loopback() {}

    /** @param host as in a URL, with an IPv6 address in brackets */
    static boolean isName(String host) {
        return NAME.matcher(host).matches();
    }
}
