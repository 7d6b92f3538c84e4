package io.qonnect.cli.console;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Suggests the matching QONNECT command when a user types kubectl arguments that QONNECT does not have. */
public final class KubectlHints {
    /**
     * One suggestion.
     *
     * @param tried regular expression for the arguments
     * @param here the command that does the same in QONNECT
     */
    private record Suggestion(String tried, String here) {}

    private static final List<Suggestion> ALL = List.of(
            new Suggestion("(create|replace|patch|edit|run|scale)\\b.*", "apply -f FILE"),
            new Suggestion("(status|ps|list)\\b.*", "get apps"),
            new Suggestion("get (ev|events?)\\b.*", "events"),
            new Suggestion("get (all|po|pods?|deploy|deployments?)\\b.*", "get components"),
            new Suggestion("(get|describe) (no|nodes?)\\b.*", "get clusters"),
            new Suggestion("drain .*--(ignore-|delete-|grace-|disable-|pod-|skip-).*", "drain NAME --wait"),
            new Suggestion("delete clusters?\\b.*", "remove NAME"),
            new Suggestion("delete (.* )?(-f|--filename).*", "delete app NAME"));

    private KubectlHints() {}

    /** Returns the suggested command without the program's name. */
    public static Optional<String> suggestionFor(String... args) {
        String tried = String.join(" ", Arrays.asList(args));
        return ALL.stream().filter(h -> tried.matches(h.tried)).findFirst().map(Suggestion::here);
    }
}
