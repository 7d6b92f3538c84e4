package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Finds unquoted words that are strings in YAML 1.2 but have another meaning in YAML 1.1, which kubectl uses. In a
 * string field QONNECT reads such a word as a string, which the author may not have intended.
 */
public final class AmbiguousScalarDetector {
    private static final int MAX_WARNINGS = 10;

    private static final Map<String, Pattern> MEANINGS = Map.of(
            "a truth value", Pattern.compile("y|Y|yes|Yes|YES|n|N|no|No|NO|on|On|ON|off|Off|OFF"),
            "a number", Pattern.compile("[-+]?[0-9][0-9_]*(:[0-5]?[0-9])+|[-+]?(0x|0b)?[0-9]+(_[0-9]+)+"),
            "a date", Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}([Tt ].*)?"));

    private AmbiguousScalarDetector() {}

    /** Whether both {@link StrictDocumentParser} and YAML 1.1 read a word as a string when it is unquoted. */
    public static boolean isSafeUnquoted(String word) {
        return !word.equals("<<")
                && YamlCoreSchema.resolve(word).filter(JsonNode::isTextual).isPresent()
                && KubectlScalarResolver.resolve(word)
                        .filter(JsonNode::isTextual)
                        .isPresent()
                && MEANINGS.values().stream()
                        .noneMatch(form -> form.matcher(word).matches());
    }

    /**
     * Returns a warning for each ambiguous unquoted word, at most {@value #MAX_WARNINGS}. Returns none if the text cannot be
     * parsed, which the strict reader reports.
     *
     * @param file the file name to use in the warnings
     */
    public static List<String> warnings(byte[] bytes, String file) {
        List<String> all = new ArrayList<>();
        if (bytes.length > StrictDocumentParser.LIMIT) {
            return all;
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean secret = SecretDetector.mayBeIn(text);
        try {
            for (Event event : YamlDocumentParser.events(text)) {
                if (event instanceof ScalarEvent scalar && scalar.isPlain()) {
                    warnIfAmbiguous(scalar, file, secret, all);
                }
                if (all.size() == MAX_WARNINGS) {
                    break;
                }
            }
        } catch (YamlEngineException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return List.of(); // the strict reader reports the error and its position
        }
        return all;
    }

    private static void warnIfAmbiguous(ScalarEvent scalar, String file, boolean secret, List<String> all) {
        String word = scalar.getValue();
        if (!YamlCoreSchema.isPlainText(word)
                && KubectlScalarResolver.inManifest(word).orElse(null) instanceof AmbiguousScalar unquoted
                && unquoted.isText()) {
            int line = scalar.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
            String meaning = secret
                    ? "a word is " + (unquoted.kubectlValue().isBoolean() ? "a truth value" : "a number")
                    : word + " is " + unquoted.kubectlValue();
            all.add(SafeText.file(file) + ", line " + line + ": " + meaning
                    + ", as for kubectl, except where Kubernetes wants text. Put it in quotes if you mean the text.");
        }
    }
}
