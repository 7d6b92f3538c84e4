package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds text that could be read as syntax where an ingress controller pastes it into its rules. Every check applies to every
 * object, because a component may move to a cluster with another controller.
 */
final class ControllerTextScanner {
    static final String RISK = "the text could configure the ingress controller of all namespaces";

    /** Text that ends a directive of nginx or a string of Traefik, opens a string, or escapes the character after the value. */
    private static final Pattern SYNTAX = Pattern.compile("[;{}\"#`\\r\\n]|(^|\\s)'|\\\\$");

    private static final Pattern QUANTIFIER = Pattern.compile("\\{[0-9]++(,[0-9]*+)?}");
    private static final Pattern SEPARATOR = Pattern.compile("[\\s\\p{Cntrl}]");

    /** Traefik puts the names and values of a route's matches between backticks. */
    private static final Pattern MATCH_SYNTAX = Pattern.compile("[`\\r\\n]");

    /** The prefixes of entries in the list {@code fields}, by the domain of a controller's annotations. */
    private static final Map<String, String> CONTROLLERS = Map.of(
            "ingress.kubernetes.io", "ingress",
            "konghq.com", "kong",
            "traefik.ingress.kubernetes.io", "traefik");

    /** Settings that are pasted without quotes: as a function of a rule, and as the beginning of a backend's URL. */
    private static final Map<String, List<String>> CHOICES = Map.of(
            "traefik.router.pathmatcher", List.of("Path", "PathPrefix", "PathRegexp"),
            "traefik.service.serversscheme", List.of("http", "https", "h2c"));

    private ControllerTextScanner() {}

    static boolean hasSyntax(String value) {
        return SYNTAX.matcher(value).find();
    }

    /** Scans the value of a built-in annotation. The form of one that an operator has added is not known. */
    static void scanAnnotation(String name, String value, NeedCollector needs) {
        String[] domainAndSetting = name.split("/", 2);
        String controller = CONTROLLERS.get(domainAndSetting[0]);
        if (controller == null
                || value.isEmpty()
                || !Allowance.matches(BuiltInLists.entries(Allowance.Annotations.field()), name)) {
            return;
        }
        String entry = controller + "." + domainAndSetting[1];
        List<String> choices = CHOICES.get(entry);
        if (choices == null ? hasSyntax(value) : choices.stream().noneMatch(value::equalsIgnoreCase)) {
            String what = choices == null ? "a controller's syntax" : "none of " + String.join(", ", choices);
            add(entry, value, "has " + what + " in the annotation " + SafeText.quoted(name), needs);
        }
    }

    /** Scans a path, which may be a regular expression. */
    static void scanPath(String entry, String path, NeedCollector needs) {
        if (hasSyntax(QUANTIFIER.matcher(path).replaceAll("*"))
                || SEPARATOR.matcher(path).find()) {
            add(entry, path, "has a controller's syntax in the path " + SafeText.quoted(path), needs);
        }
    }

    /** Scans one match of an HTTPRoute or GRPCRoute. */
    static void scanMatch(JsonNode match, NeedCollector needs) {
        for (Map.Entry<String, JsonNode> condition : match.properties()) {
            if (condition.getKey().equals("path")) {
                scanPath("route.path", condition.getValue().path("value").asText(), needs);
            } else {
                scanCondition(condition.getValue(), needs);
            }
        }
    }

    private static void scanCondition(JsonNode condition, NeedCollector needs) {
        String text = condition.asText();
        if (MATCH_SYNTAX.matcher(text).find()) {
            add("route.matches", text, "has a controller's syntax in the match " + SafeText.quoted(text), needs);
        }
        condition.forEach(part -> scanCondition(part, needs));
    }

    private static void add(String entry, String value, String found, NeedCollector needs) {
        needs.add(Need.of(Allowance.Fields, entry, found, RISK).withValue(value));
    }
}
