package io.qonnect.admission.document;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Decides which input may be quoted in messages. In a malformed document it is unknown where a Secret begins and ends,
 * so the whole text is searched for keywords that indicate a Secret.
 */
public final class SecretDetector {
    /** Placeholder in paths for a key that may contain part of a secret value. */
    static final String HIDDEN_KEY = "(hidden)";

    private static final Pattern SECRET = Pattern.compile("(?i)kind\\W{1,8}secret|string_?data");
    private static final Pattern DATA = Pattern.compile("(?i)\\bdata[\\\\\"']{0,2}\\s{0,8}:");
    private static final Pattern CONFIG_MAP = Pattern.compile("kind\\W{1,8}ConfigMap\\b");
    private static final Pattern KEY = Pattern.compile("[-._a-zA-Z0-9]*|[-.a-z0-9]+/[-._a-zA-Z0-9]+");

    /** Limit for searched input. A search takes several times as much memory, and a compressed record can be huge. */
    private static final int MAX_SEARCHED_BYTES = 2 * StrictDocumentParser.LIMIT;

    private SecretDetector() {}

    /**
     * Whether a text may contain a Secret. That is assumed if the text mentions the kind Secret or {@code stringData},
     * or has more {@code data} keys than it has ConfigMaps.
     */
    public static boolean mayBeIn(String text) {
        return SECRET.matcher(text).find()
                || DATA.matcher(text).results().count()
                        > CONFIG_MAP.matcher(text).results().count();
    }

    /**
     * Whether encoded text may contain a Secret, by the rules of {@link #mayBeIn(String)}. The bytes may be UTF-8,
     * UTF-16 or UTF-32, and need not be valid. Input that is too large to search is assumed to contain a Secret.
     */
    public static boolean mayBeIn(byte[] bytes) {
        return bytes.length > MAX_SEARCHED_BYTES
                || mayBeIn(new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", ""));
    }

    /** Whether a key is {@code data} or {@code stringData}, which hold the values of a Secret. */
    static boolean holdsValues(String key) {
        return key.equalsIgnoreCase("data") || key.equalsIgnoreCase("stringData");
    }

    /**
     * Whether a key is well-formed, and therefore safe to quote in a message. A malformed key may contain a secret:
     * YAML reads {@code {password:hunter2}} as a single key, because no space follows the colon.
     */
    static boolean isKey(String key) {
        return KEY.matcher(key).matches();
    }

    /**
     * Returns the path of a field in or near a Secret. A key that may be part of a secret value is replaced by a
     * placeholder.
     *
     * @param inValue whether the field is nested in a place where a secret value was expected
     */
    static String child(String path, String key, boolean inValue) {
        if (isKey(key) && !inValue) {
            return LocatedValue.child(path, key);
        }
        return path.isEmpty() ? HIDDEN_KEY : path + "." + HIDDEN_KEY;
    }
}
