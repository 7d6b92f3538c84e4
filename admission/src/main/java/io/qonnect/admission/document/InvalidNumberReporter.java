package io.qonnect.admission.document;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports numbers that the parser rejects. */
final class InvalidNumberReporter {
    private static final Pattern LEADING_ZERO = Pattern.compile("[-+]?0[0-9]+");
    private static final Pattern OCTAL = Pattern.compile("0+([1-7][0-7]*)");

    private InvalidNumberReporter() {}

    static void refuse(DocumentTreeBuilder tree, String text, int line, int column) {
        boolean leadingZero = LEADING_ZERO.matcher(text).matches();
        Matcher octal = OCTAL.matcher(text);
        tree.add(
                ErrorCodes.NUMBER,
                line,
                column,
                tree.safeMessage("is " + SafeText.plain(text), "is a number that cannot be read"),
                leadingZero
                        ? "a number with a leading 0 is octal for some readers and decimal for others"
                        : "numbers must be finite and fit 64 bits",
                octal.matches()
                        ? tree.safeMessage(
                                "Write " + SafeText.plain(octal.group(1)) + ", or 0o" + SafeText.plain(octal.group(1))
                                        + " for octal, or quote it if it is text",
                                "Leave out the 0, or quote it if it is text")
                        : "Quote it if it is text");
    }
}
