package io.qonnect.admission.document;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import java.util.Optional;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** Rejects YAML in manifests that kubectl (YAML 1.1) would parse differently. */
final class KubectlCompatibilityCheck {
    private static final int NEXT_LINE = 0x85;
    private static final int LINE_SEPARATOR = 0x2028;
    private static final int PARAGRAPH_SEPARATOR = 0x2029;

    private KubectlCompatibilityCheck() {}

    /** Rejects a field name that kubectl would change, such as {@code on}, which becomes {@code true}. */
    static void checkKey(DocumentTreeBuilder tree, String key, int line, int column) {
        Optional<String> name = YamlCoreSchema.isPlainText(key) ? Optional.of(key) : KubectlScalarResolver.key(key);
        if (name.filter(key::equals).isEmpty()) {
            tree.add(
                    ErrorCodes.YAML_KEY,
                    line,
                    column,
                    name.map(n -> "is a field that kubectl reads as "
                                    + tree.safeMessage(SafeText.quoted(n), "another name"))
                            .orElse("is a field that kubectl reads as no name at all"),
                    "names must be text for every reader",
                    tree.safeMessage("Write \"" + SafeText.plain(key) + "\" with its quotes", "Put it in quotes"));
        }
    }

    /**
     * Rejects a scalar in a manifest if kubectl would read it differently because of a trailing colon or a Unicode line
     * break.
     */
    static void checkScalar(DocumentTreeBuilder tree, ScalarEvent event, int line, int column) {
        Mark start = event.getStartMark().orElseThrow();
        int[] text = start.getBuffer();
        int from = start.getPointer();
        if (event.getValue().isEmpty() && event.isPlain() && isAfterTrailingColon(text, from) && tree.isInManifest()) {
            tree.add(
                    ErrorCodes.YAML_SYNTAX,
                    line,
                    column,
                    "ends with a colon right before " + SafeText.quoted(Character.toString(text[from])),
                    "kubectl takes that colon for a part of the word",
                    "Quote the word, or write a space behind the colon");
        }
        int length = event.getEndMark().orElseThrow().getIndex() - start.getIndex();
        int end = Math.min(text.length, from + length);
        int at = from;
        while (at < end && !isYaml11LineBreak(text, at)) {
            at++;
        }
        if (at < end && tree.isInManifest()) {
            tree.add(
                    ErrorCodes.ENCODING,
                    line,
                    column,
                    String.format("has a text with the character U+%04X", text[at]),
                    "kubectl takes it for a line break, and others do not",
                    YamlSyntaxErrorExplainer.escape(text[at]));
        }
    }

    /** Whether an empty value lies between a colon and the end of a flow collection item, as in {@code [fe80::]}. */
    private static boolean isAfterTrailingColon(int[] text, int at) {
        return isOneOf(":", text, at - 1) && isOneOf("],}", text, at);
    }

    /**
     * Whether this character is a line break only in YAML 1.1, so that kubectl would change the string. U+2028 and
     * U+2029 count only next to white space: kubectl keeps these two characters but drops the adjacent white space.
     */
    private static boolean isYaml11LineBreak(int[] text, int at) {
        boolean separator = text[at] == LINE_SEPARATOR || text[at] == PARAGRAPH_SEPARATOR;
        return text[at] == NEXT_LINE
                || (separator && (isOneOf(" \t\r\n", text, at - 1) || isOneOf(" \t\r\n", text, at + 1)));
    }

    private static boolean isOneOf(String characters, int[] text, int at) {
        return at >= 0 && at < text.length && characters.indexOf(text[at]) >= 0;
    }
}
