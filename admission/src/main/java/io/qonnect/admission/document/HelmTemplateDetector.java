package io.qonnect.admission.document;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.SafeText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects Helm templates, which are not valid YAML, to report them as such. */
final class HelmTemplateDetector {
    private static final Pattern ACTION = Pattern.compile("\\{\\{-?\\s*([.$(]|/\\*|[a-zA-Z]+\\b)[^\\n]*");

    private HelmTemplateDetector() {}

    /**
     * Returns a problem that identifies the text as a Helm template, if a template action is on or just above a line
     * with a parse problem.
     */
    static Optional<Problem> detect(String text, ProblemCollector found) {
        int line = 0;
        for (String words : (Iterable<String>) text.lines()::iterator) {
            int number = ++line;
            Matcher action = ACTION.matcher(words);
            boolean isWrong = found.list().stream().anyMatch(p -> p.line() == number || p.line() == number + 1);
            if (isWrong && !words.stripLeading().startsWith("#") && action.find()) {
                return Optional.of(new Problem(
                        ErrorCodes.YAML_SYNTAX,
                        "",
                        line,
                        action.start() + 1,
                        "is a template of Helm, as "
                                + (SecretDetector.mayBeIn(text) ? "{{" : SafeText.plain(action.group(), 40)) + " shows",
                        "manifests are what Helm makes of it",
                        "Publish what `helm template` prints for its chart",
                        null));
            }
        }
        return Optional.empty();
    }
}
