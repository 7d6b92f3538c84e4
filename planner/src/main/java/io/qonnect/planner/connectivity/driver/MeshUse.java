package io.qonnect.planner.connectivity.driver;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.TrafficRule;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Describes how the calls to one Service depend on Istio, as far as the application's manifests show.
 *
 * @param rules the application's routes and destination rules for the Service
 * @param policies the policies for the Service's pods, if these are meant to have proxies
 * @param onlyProxies whether all pods and entries of the application ask for Istio, so that no call needs a plain path
 * @param inForce whether the objects surely take effect: the Service's pods ask for the proxy, and the objects go with them
 */
public record MeshUse(List<TrafficRule> rules, List<JsonNode> policies, boolean onlyProxies, boolean inForce) {

    public static final MeshUse NONE = new MeshUse(List.of(), List.of(), false, false);

    /** Matches the fields and conditions of an AuthorizationPolicy that need the caller's certificate. */
    private static final Pattern IDENTITY = Pattern.compile(
            "(?i)\"(not)?(principals|namespaces|serviceAccounts|trustDomains)\":|\"source\\.(principal|namespace|serviceAccount)\"");

    /**
     * Names the object because of which calls outside the mesh would get other answers; empty = there is none.
     *
     * @param strictByDefault whether the called cluster refuses plain text unless the application allows it
     */
    public Optional<String> whyNeedsMesh(boolean strictByDefault) {
        Optional<String> bySubset = rules.stream()
                .filter(rule -> rule.spec().findValue("subset") != null)
                .findFirst()
                .map(rule -> EntryObjectFinder.title(rule.manifest()) + " routes by subsets");
        if (bySubset.isPresent()
                || rules.stream()
                        .anyMatch(rule -> rule.spec()
                                .at("/trafficPolicy/tls/mode")
                                .asText()
                                .equals("ISTIO_MUTUAL"))) {
            return bySubset;
        }
        return whyStrict(strictByDefault)
                .or(() -> policies.stream()
                        .filter(policy -> IDENTITY.matcher(
                                        policy.at("/spec/rules").toString())
                                .find())
                        .findFirst()
                        .map(policy -> EntryObjectFinder.title(policy) + " needs the caller's identity"));
    }

    /** Names what refuses plain text. A policy with a selector goes before the namespace's, and an open port counts for all. */
    private Optional<String> whyStrict(boolean strictByDefault) {
        Optional<JsonNode> nearest = policies.stream()
                .filter(policy -> policy.path("kind").asText().equals("PeerAuthentication")
                        && !modes(policy).isEmpty())
                .min(Comparator.comparing(
                        policy -> policy.at("/spec/selector/matchLabels").isEmpty()));
        if (nearest.isEmpty()) {
            return strictByDefault ? Optional.of("the mesh requires mutual TLS") : Optional.empty();
        }
        return nearest.filter(policy -> modes(policy).stream().allMatch("STRICT"::equals))
                .map(policy -> EntryObjectFinder.title(policy) + " requires mutual TLS");
    }

    private static List<String> modes(JsonNode policy) {
        return policy.path("spec").findValuesAsText("mode").stream()
                .filter(mode -> !mode.equals("UNSET"))
                .toList();
    }
}
