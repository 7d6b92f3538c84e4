package io.qonnect.kb.name;

import java.util.regex.Pattern;

/** The syntax that Kubernetes demands of the keys and values of labels. */
public final class LabelSyntax {
    /** The rule for a value, and for a key without its domain, to follow the words "at most". */
    public static final String WORD_RULE = "63 of a-z, A-Z, 0-9, '-', '_' and '.', with a letter or digit at each end";

    private static final String WORD = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    public static final Pattern VALUE = Pattern.compile("(" + WORD + ")?");
    public static final Pattern KEY = Pattern.compile("([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?" + WORD);

    private LabelSyntax() {}

    public static boolean isKey(String text) {
        return KEY.matcher(text).matches();
    }

    public static boolean isValue(String text) {
        return VALUE.matcher(text).matches();
    }
}
