package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves plain scalars as kubectl does. The rules are those of YAML 1.1, except that dates and base 60 numbers stay
 * strings and {@code 0o17} is an octal number. A whole number is an integer in any notation: {@code 3.0} is 3, and
 * {@code 1e3} is 1000.
 */
final class KubectlScalarResolver {
    private static final Pattern INT =
            Pattern.compile("([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9][0-9]*))");
    private static final int[] RADIX = {0, 0, 16, 2, 8, 10};
    private static final Pattern FLOAT = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final Pattern DIGITS = Pattern.compile("[-+]?[0-9]+");
    private static final double WHOLE = 1L << 62;

    private KubectlScalarResolver() {}

    /**
     * Returns the value of a plain scalar; empty if the scalar is a number that is not finite or does not fit into 64
     * bits.
     */
    static Optional<JsonNode> resolve(String text) {
        return switch (text) {
            case "", "~", "null", "Null", "NULL" -> Optional.of(NullNode.getInstance());
            case "y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON" ->
                Optional.of(BooleanNode.TRUE);
            case "n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF" ->
                Optional.of(BooleanNode.FALSE);
            case ".nan", ".NaN", ".NAN", ".inf", ".Inf", ".INF" -> Optional.empty();
            case "+.inf", "+.Inf", "+.INF", "-.inf", "-.Inf", "-.INF" -> Optional.empty();
            default -> YamlCoreSchema.startsLikeANumber(text.charAt(0)) ? number(text) : text(text);
        };
    }

    private static Optional<JsonNode> number(String text) {
        String plain = text.startsWith(".") ? text : text.replace("_", "");
        Matcher whole = INT.matcher(plain);
        if (whole.matches()) {
            for (int group = 2; group < RADIX.length; group++) {
                if (whole.group(group) != null) {
                    return YamlCoreSchema.integer(whole.group(1) + whole.group(group), RADIX[group]);
                }
            }
        }
        if (!FLOAT.matcher(plain).matches()) {
            return text(text);
        }
        double value = plain.length() > 400 ? Double.NaN : Double.parseDouble(plain);
        if (!Double.isFinite(value)) {
            return DIGITS.matcher(plain).matches() ? Optional.empty() : text(text);
        }
        if (value == Math.rint(value) && Math.abs(value) < WHOLE) {
            return Optional.of(integerNode((long) value));
        }
        return DIGITS.matcher(plain).matches() ? Optional.empty() : Optional.of(DoubleNode.valueOf(value));
    }

    static JsonNode integerNode(long value) {
        return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
    }

    private static Optional<JsonNode> text(String text) {
        return Optional.of(TextNode.valueOf(text));
    }

    /**
     * Resolves an unquoted scalar like {@link #resolve}, but returns an {@link AmbiguousScalar} for words such as
     * {@code yes} and {@code 0400}, which YAML 1.2 reads differently. The type of the field later decides their
     * meaning.
     */
    static Optional<JsonNode> inManifest(String word) {
        Optional<JsonNode> value = resolve(word);
        Optional<JsonNode> core = YamlCoreSchema.resolve(word);
        boolean isText = core.filter(JsonNode::isTextual).isPresent();
        boolean differs = value.filter(v -> !v.isTextual()).isPresent() && (isText || core.isEmpty());
        return differs ? value.map(older -> new AmbiguousScalar(word, older, isText)) : value;
    }

    /** Returns the name that kubectl reads for a field name without quotes; empty when kubectl refuses the name. */
    static Optional<String> key(String text) {
        return resolve(text)
                .filter(key -> !key.isNull())
                .map(key -> key.isDouble() ? Float.toString(key.floatValue()) : key.asText());
    }
}
