package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the needs of annotations: their names, and the host names, namespaces and URLs in their values. */
public final class AnnotationScanner {
    private static final String NGINX = "nginx.ingress.kubernetes.io/";

    /** Annotations that give an object further host names, separated by commas. */
    private static final Pattern HOSTS = Pattern.compile("external-dns.*/(internal-)?hostname|.*/server-alias");

    private static final Set<String> CERTIFIED_HOSTS =
            Set.of("cert-manager.io/alt-names", "cert-manager.io/common-name");

    /** Annotations such as nginx's {@code server-snippet}, which are configuration for a shared ingress controller. */
    private static final Pattern SNIPPET = Pattern.compile("[^/]*+/.*-snippets?");

    /** Annotations of nginx that name a Secret or ConfigMap as {@code NAMESPACE/NAME}. */
    private static final Pattern REFERENCE =
            Pattern.compile(".*-(secret|configmap)|auth-proxy-set-headers|custom-headers");

    /** A URL whose host cannot be disguised by a user name or by one of nginx's variables. */
    private static final Pattern URL =
            Pattern.compile("https?://(?<host>\\$host|[-.A-Za-z0-9]++)(:[0-9]++)?(/\\S*+|\\$request_uri)?");

    /**
     * Annotations that need an entry on every object: those that give a pod an address, a network or a cloud's role,
     * and those that copy a Secret or ConfigMap between namespaces.
     */
    public static final List<String> LISTED_EVERYWHERE = List.of(
            "cni.projectcalico.org/*",
            "iam.amazonaws.com/*",
            "k8s.v1.cni.cncf.io/*",
            "kubed.appscode.com/*",
            "ovn.kubernetes.io/*",
            "reflector.v1.k8s.emberstack.com/*",
            "replicator.v1.mittwald.de/*",
            "v1.multus-cni.io/*");

    private AnnotationScanner() {}

    /** Scans a Service, an entry or a claim, on which every annotation that a controller may act on needs an entry. */
    public static void scanByList(JsonNode object, NeedCollector needs) {
        scan(object, name -> !isPrivate(name) && !name.equals(VolumeScanner.CLASS_ANNOTATION), needs);
    }

    /** Scans an object whose annotations are free, except for those that are known to reach beyond its namespace. */
    public static void scanAnyObject(JsonNode object, NeedCollector needs) {
        scan(object, name -> Allowance.matches(LISTED_EVERYWHERE, name), needs);
    }

    private static void scan(JsonNode object, Predicate<String> needsEntry, NeedCollector needs) {
        // the first release read the annotations of objects, and not those of templates
        boolean isObject = object.has("apiVersion") && object.path("metadata").has("namespace");
        for (Map.Entry<String, JsonNode> annotation :
                object.at("/metadata/annotations").properties()) {
            String name = annotation.getKey();
            String value = annotation.getValue().asText().strip();
            boolean isSnippet = SNIPPET.matcher(name).matches();
            if (isSnippet || needsEntry.test(name)) {
                needs.add(Need.of(
                                Allowance.Annotations,
                                name,
                                "has the annotation " + SafeText.quoted(name),
                                "a controller that all namespaces share may act on it")
                        .withValue(value)
                        .inEveryRelease(isSnippet && isObject));
            }
            boolean namesHosts = HOSTS.matcher(name).matches();
            if (namesHosts || CERTIFIED_HOSTS.contains(name)) {
                Stream.of(value.split(","))
                        .map(String::strip)
                        .filter(host -> !host.isEmpty())
                        .forEach(host -> needs.add(Need.host(host).inEveryRelease(namesHosts && isObject)));
            } else if (name.startsWith(NGINX) && !isSnippet) {
                scanNginxValue(name.substring(NGINX.length()), value, needs);
            } else {
                ControllerTextScanner.scanAnnotation(name, value, needs);
            }
        }
    }

    /** Whether a name has no domain. Kubernetes requires one of the annotations that controllers use. */
    private static boolean isPrivate(String name) {
        return !name.split("/", 2)[0].contains(".");
    }

    private static void scanNginxValue(String setting, String value, NeedCollector needs) {
        if (ControllerTextScanner.hasSyntax(value)) {
            needs.add(Need.of(
                            Allowance.Fields,
                            "nginx." + setting,
                            "has syntax of nginx in the annotation " + SafeText.quoted(NGINX + setting),
                            ControllerTextScanner.RISK)
                    .withValue(value));
        } else if (setting.equals("auth-url") || setting.equals("mirror-target")) {
            scanUrl(value, needs);
        } else if (setting.equals("upstream-vhost")) {
            // a mesh routes by this header, whichever backend the Ingress names
            needs.addDestination(value.replaceFirst(":[0-9]+$", ""));
        } else if (REFERENCE.matcher(setting).matches() && value.contains("/")) {
            needs.addNamespace(
                    value.split("/", 2)[0], setting + " " + value, "reads its " + SafeText.plain(setting) + " from");
        }
    }

    /** Scans a URL that a shared controller calls. {@code $host} is the host name of the Ingress itself. */
    static void scanUrl(String url, NeedCollector needs) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            needs.add(Need.of(
                            Allowance.Destinations,
                            Need.ALL,
                            "leads to a URL without a plain host name",
                            "the host may be a neighbour's Service")
                    .withValue(url));
        } else if (!parts.group("host").equals("$host")) {
            needs.addDestination(parts.group("host"));
        }
    }
}
