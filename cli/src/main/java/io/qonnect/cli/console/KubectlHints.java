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

    /** A command that destroys is suggested only to somebody who has typed one. */
    private static final List<Suggestion> ALL = List.of(
            new Suggestion("(label|annotate|taint) (no|nodes?|clusters?)\\b.*", "set cluster NAME"),
            new Suggestion(
                    "(create|replace|patch|edit|run|scale|autoscale|expose|label|annotate|set (image|env|resources)|rollout restart)\\b.*",
                    "apply -f FILE"),
            new Suggestion("(status|ps|list|ls)\\b.*", "get apps"),
            new Suggestion("wait\\b.*", "rollout status APP"),
            new Suggestion("rollout pause\\b.*", "pause APP"),
            new Suggestion("rollout resume\\b.*", "unpause APP"),
            new Suggestion("(exec|attach|port-forward|cp|debug)\\b.*", "get pods"),
            new Suggestion(
                    "logs (.* )?(-c|--container|-p|--previous|--since|--all-containers|--timestamps)\\b.*", "logs APP"),
            new Suggestion("cluster-info\\b.*", "doctor"),
            new Suggestion("config get-contexts\\b.*", "context --list"),
            new Suggestion("config use-context\\b.*", "context --use NAME"),
            new Suggestion("(config|auth|whoami)\\b.*", "context"),
            new Suggestion("api-resources\\b.*", "help get"),
            new Suggestion(
                    "get (all|deploy|deployments?|sts|statefulsets?|ds|daemonsets?|jobs?|cronjobs?)\\b.*",
                    "get components"),
            new Suggestion("(get|describe) (svc|services?|ing|ingress(es)?)\\b.*", "describe app APP"),
            new Suggestion("describe (po|pods?|components?|deploy|deployments?)\\b.*", "describe app APP"),
            new Suggestion(
                    "(get|describe) (ns|namespaces?|quota|resourcequotas?)\\b.*|describe tenants?\\b.*", "get tenants"),
            new Suggestion("(get|describe) (no|nodes?)\\b.*", "get clusters"),
            new Suggestion("get .*--field-selector\\b.*", "get apps -l SELECTOR"),
            new Suggestion("top (no|nodes?)\\b.*", "top clusters"),
            new Suggestion("top (po|pods?|components?)\\b.*", "top apps"),
            new Suggestion("(cordon|uncordon|drain) (.* )?(-l|--selector).*", "get clusters -l SELECTOR -o name"),
            new Suggestion("delete (.* )?(-l|--selector|--all|-A).*", "get apps -l SELECTOR -o name"),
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
