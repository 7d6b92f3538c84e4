package io.qonnect.admission.manifest;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the annotation {@link CrossAppServiceRef#CALLERS}, in which a misspelt entry would silently allow nobody. */
final class CallersAnnotationCheck {
    private CallersAnnotationCheck() {}

    static Optional<Problem> problem(LocatedValue annotation) {
        if (!annotation.value().isTextual()) {
            return Optional.empty();
        }
        return Stream.of(annotation.value().asText().split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty() && !isValid(entry))
                .findFirst()
                .map(entry -> annotation.problem(
                        ErrorCodes.NAME,
                        "has the entry " + SafeText.quoted(entry),
                        "an entry is NAME, NAMESPACE/NAME, NAMESPACE/* or *",
                        "Name the calling applications, separated by commas"));
    }

    private static boolean isValid(String entry) {
        String[] parts = entry.split("/", 2);
        String name = parts[parts.length - 1];
        return (name.equals("*") || DnsLabel.is(name)) && (parts.length == 1 || DnsLabel.is(parts[0]));
    }
}
