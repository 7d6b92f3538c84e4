package io.qonnect.admission.document;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns errors of the YAML parser into problems, and names likely causes that are hard to see in an editor. */
final class YamlSyntaxErrorExplainer {
    private static final String ALLOWED = "YAML 1.2 or JSON is read";

    private static final Pattern WITHOUT_INPUT = Pattern.compile(
            "(mapping (keys|values)|sequence entries) are not allowed here"
                    + "|could not find expected ':'|expected (<block end>|the node content|',' or '.')"
                    + "|found (unexpected (end of stream|document separator)|unknown escape character)|the parser gave up");

    private YamlSyntaxErrorExplainer() {}

    /** Describes an error at a place; line 0 = the place is not known. */
    static Problem at(String text, int line, int column, String error) {
        // the parser often stops one line after the cause
        List<String> lines = text.lines()
                .skip(Math.max(0, line - 2))
                .limit(Math.min(2, line))
                .toList();
        String own = lines.isEmpty() ? "" : lines.getLast();
        String found = SafeText.plain(error.lines().findFirst().orElse(""));
        if (SecretDetector.mayBeIn(text)) {
            found = withoutInput(error);
        }
        String fix =
                SafeText.lookalikeSpaceFix(String.join(" ", lines)).orElse("Correct the text there or just before");
        if (error.startsWith("found character '\\t")) {
            found = "a tab indents the line";
            fix = "Indent with spaces";
        } else if (own.startsWith("```")) {
            found = "the line is a code fence of Markdown";
            fix = "Remove the lines with ```";
        }
        return new Problem(ErrorCodes.YAML_SYNTAX, "", line, column, "is not YAML here: " + found, ALLOWED, fix, null);
    }

    /** Returns the part of a parser's message that is known to contain no input text. */
    private static String withoutInput(String error) {
        Matcher known = WITHOUT_INPUT.matcher(error);
        if (known.lookingAt()) {
            return known.group();
        }
        return "a character cannot stand here (a value with special characters needs single quotes)";
    }

    /** Describes a character that YAML does not allow; its first occurrence is the one that the parser refused. */
    static Problem ofCharacter(String text, int codePoint) {
        String before = text.substring(0, Math.max(0, text.indexOf(codePoint)));
        return new Problem(
                ErrorCodes.YAML_SYNTAX,
                "",
                (int) before.chars().filter(c -> c == '\n').count() + 1,
                before.length() - before.lastIndexOf('\n'),
                String.format("is not YAML here: it has the control character U+%04X", codePoint),
                ALLOWED,
                escape(codePoint),
                null);
    }

    /** Returns the suggested fix for a character that must be removed or escaped. */
    static String escape(int codePoint) {
        return String.format("Remove it, or write it as \\u%04X in double quotes", codePoint);
    }
}
