package io.qonnect.admission.allow;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the forms of host names. */
public final class HostNames {
    private static final int MAX_LENGTH = 254;
    private static final String LABEL = "[A-Za-z0-9_][-A-Za-z0-9_]{0,62}+";
    private static final Pattern PLAIN = Pattern.compile("(\\*\\.)?" + LABEL + "(\\." + LABEL + ")*\\.?");
    private static final Pattern SERVICE = Pattern.compile(".+\\.([^.]+)\\.svc(\\.cluster\\.local\\.?)?");

    private HostNames() {}

    /**
     * Whether a text is a DNS name, with or without a wildcard as its first label. Controllers read other text as a
     * regular expression or as several names, so its end says nothing about the names that it matches.
     */
    public static boolean isPlain(String host) {
        return host.length() <= MAX_LENGTH && PLAIN.matcher(host).matches();
    }

    /** Returns the namespace in a name such as {@code db.bank.svc} or {@code db.bank.svc.cluster.local}. */
    public static Optional<String> namespaceOfService(String host) {
        return Optional.of(host)
                .filter(HostNames::isPlain)
                .map(name -> SERVICE.matcher(name.toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(service -> service.group(1));
    }
}
