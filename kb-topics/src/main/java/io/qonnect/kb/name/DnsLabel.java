package io.qonnect.kb.name;

/** Checks names. Every name must be an RFC 1123 label: 1 to 63 of a-z, 0-9 and '-', no '-' at either end. */
public final class DnsLabel {
    static final int MAX_LENGTH = 63;

    private DnsLabel() {}

    /** Whether a text is a valid label. Called for each name in each record, hence without a regular expression. */
    public static boolean is(String text) {
        int length = text.length();
        if (length == 0 || length > MAX_LENGTH || text.charAt(0) == '-' || text.charAt(length - 1) == '-') {
            return false;
        }
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            if ((c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-') {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the text if it is a valid label. Otherwise throws an {@link IllegalArgumentException} whose message names
     * {@code what}.
     */
    public static String require(String what, String text) {
        if (!is(text)) {
            String shown = text.length() > 80 ? text.substring(0, 80) + "..." : text;
            throw new IllegalArgumentException(what + " is \"" + shown
                    + "\"; it must be a DNS label: 1 to 63 of a-z, 0-9 and '-', not starting or ending with '-'");
        }
        return text;
    }
}
