package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SecretSealer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Holds the values of a set of Secrets, in order to redact those values from texts that an admission webhook, a
 * container or a user wrote.
 */
public final class SecretValueRedactor {
    /** Marks where the middle of a long text was left out. The parts of a value that touch the mark are hidden too. */
    public static final String OMISSION = " ... ";

    /** Precedes what a message quotes from others. */
    private static final String QUOTATION = ": ";

    /** The text that replaces a value. */
    private static final String HIDDEN = "***";

    /** Values shorter than this are replaced only as whole words, since they also occur in other words by chance. */
    private static final int DISTINCT_LENGTH = 8;

    /**
     * The strings to redact, longest first: each Secret value as plain text, in one line, as base64 and JSON-escaped, and each line
     * of the value.
     */
    private final List<String> forms;

    private SecretValueRedactor(Set<String> forms) {
        this.forms = forms.stream()
                .filter(form -> !form.isBlank())
                .sorted(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Creates a redactor for the values of all Secrets among the objects, and of those that they have as templates. */
    public static SecretValueRedactor of(Collection<? extends JsonNode> objects) {
        Set<String> forms = new HashSet<>();
        for (JsonNode object : objects) {
            for (JsonNode secret : SecretSealer.secrets(object)) {
                secret.path("stringData").forEach(value -> add(forms, value.asText()));
                secret.path("data").forEach(value -> {
                    forms.add(value.asText());
                    add(forms, decoded(value.asText()));
                });
            }
        }
        return new SecretValueRedactor(forms);
    }

    private static void add(Set<String> forms, String value) {
        String quoted = Json.text(value);
        forms.add(quoted.substring(1, quoted.length() - 1));
        forms.add(value.strip());
        forms.add(value.strip().replaceAll("\\s+", " "));
        forms.add(Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)));
        value.lines()
                .map(String::strip)
                .filter(line -> line.length() >= DISTINCT_LENGTH)
                .forEach(forms::add);
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            return base64;
        }
    }

    /** Whether a text equals a Secret value or is a distinctive part of one, such as the password in a URL. */
    public boolean matchesSecret(String text) {
        return forms.stream()
                .anyMatch(form -> form.equals(text) || (text.length() >= DISTINCT_LENGTH / 2 && form.contains(text)));
    }

    /** Returns a text without colours, and with {@value #HIDDEN} in place of every value. */
    public String redact(String text) {
        // a logger may colour a part of a value
        String hidden = SafeText.withoutColours(text);
        for (String form : forms) {
            if (form.length() >= DISTINCT_LENGTH) {
                hidden = hidden.replace(form, HIDDEN);
            } else if (hidden.contains(form)) {
                hidden = hidden.replaceAll("(?<![\\p{Alnum}])" + Pattern.quote(form) + "(?![\\p{Alnum}])", HIDDEN);
            }
        }
        hidden = redactAtQuotations(hidden);
        return hidden.contains(OMISSION) ? redactAtOmissions(hidden) : hidden;
    }

    /** Returns a message with {@value #HIDDEN} in place of all that it quotes, for a caller that does not know which values to hide. */
    public static String withoutQuotations(String message) {
        int colon = message.indexOf(QUOTATION);
        return colon < 0 ? message : message.substring(0, colon) + QUOTATION + HIDDEN;
    }

    /** Hides the rest of a value with which a quotation begins. The kubelet keeps only the end of a long message. */
    private String redactAtQuotations(String text) {
        String hidden = text;
        for (int colon = hidden.indexOf(QUOTATION); colon >= 0; colon = hidden.indexOf(QUOTATION, colon + 1)) {
            int start = colon + QUOTATION.length();
            int omission = hidden.indexOf(OMISSION, start);
            String quoted = hidden.substring(start, omission < 0 ? hidden.length() : omission);
            boolean cutAtBothEnds = omission >= 0 && forms.stream().anyMatch(form -> form.contains(quoted));
            int length = cutAtBothEnds ? quoted.length() : longestFragment(quoted, SecretValueRedactor::beginsWithEnd);
            if (length >= DISTINCT_LENGTH) {
                hidden = hidden.substring(0, start) + HIDDEN + hidden.substring(start + length);
            }
        }
        return hidden;
    }

    private static boolean beginsWithEnd(String part, String form, int length) {
        return part.regionMatches(0, form, form.length() - length, length);
    }

    private String redactAtOmissions(String text) {
        String[] parts = text.split(Pattern.quote(OMISSION), -1);
        for (int i = 1; i < parts.length; i++) {
            int before = longestFragment(
                    parts[i - 1], (part, form, length) -> part.regionMatches(part.length() - length, form, 0, length));
            int after = longestFragment(parts[i], SecretValueRedactor::beginsWithEnd);
            parts[i - 1] =
                    before == 0 ? parts[i - 1] : parts[i - 1].substring(0, parts[i - 1].length() - before) + HIDDEN;
            parts[i] = after == 0 ? parts[i] : HIDDEN + parts[i].substring(after);
        }
        return String.join(OMISSION, parts);
    }

    /** Tests whether a part of a text shares so many characters with one end of a value. */
    private interface Overlap {
        boolean exists(String part, String form, int length);
    }

    /** Returns the length of the longest distinctive fragment of a value that overlaps a part; 0 = there is none. */
    private int longestFragment(String part, Overlap overlap) {
        return forms.stream()
                .flatMapToInt(form -> IntStream.rangeClosed(DISTINCT_LENGTH / 2, Math.min(part.length(), form.length()))
                        .filter(length -> overlap.exists(part, form, length)))
                .max()
                .orElse(0);
    }
}
